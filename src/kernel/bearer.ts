/** The id of the first admin token, even after it was rotated. It initially creates all other tokens. */
export const FIRST_ADMIN_TOKEN = 'boot';

/** The first admin token is named `boot`, which means nothing to a reader. */
export const tokenLabel = <Name extends string | null | undefined>(tokenName: Name): Name | string =>
  tokenName === FIRST_ADMIN_TOKEN ? 'first admin token' : tokenName;

/** The owner of a token, as needed to decide whether two requests come from two people. */
export interface Bearer {
  /** The id of the token, or of the subject of an OIDC token; or `FIRST_ADMIN_TOKEN`. */
  readonly id: string;
  /** Everyone who has seen its secret: the bearers that created or rotated it, those that did so with theirs, and so on. */
  readonly lineage: readonly string[];
}

/** The lineage of a token whose secret is shown to this bearer. */
export const shownTo = ({ id, lineage }: Bearer, before: readonly string[] = []): readonly string[] => [
  ...new Set([id, ...lineage, ...before]),
];

/**
 * Whether two bearers count as two people: neither has seen the secret of the other, and only the owner of the first admin token has seen
 * both.
 */
export const areTwoPeople = (one: Bearer, other: Bearer): boolean => {
  const others = shownTo(other);
  const shared = shownTo(one).filter((id) => others.includes(id));
  return shared.every((id) => id === FIRST_ADMIN_TOKEN && one.id !== id && other.id !== id);
};
