import { error, fail, succeed, type Finding, type Result } from './finding.ts';
import { TOKEN_SCOPES, type TokenScope } from './token-scopes.ts';

/** The permissions of a group of the identity provider. */
export interface GroupMapping {
  readonly group: string;
  readonly scopes: readonly TokenScope[];
  /** The only customer that they can see; null for all. */
  readonly customerId: string | null;
}

export interface Granted {
  readonly scopes: readonly TokenScope[];
  readonly customerId: string | null;
}

const MOST_NAMED = 20;

/** Anybody with an account at the provider can read this, so it names neither customers' groups nor people's addresses. */
const noGroup = (groups: readonly string[], mapping: readonly GroupMapping[]): Finding => {
  const arrived = groups.slice(0, MOST_NAMED).map((group) => group.slice(0, 100));
  const harmless = mapping.filter(({ group, customerId }) => customerId === null && !group.includes('@'));
  const mapped = harmless.slice(0, MOST_NAMED).map(({ group }) => group);
  return error('oidc_no_group', 'groups', {
    arrived,
    mapped,
    detail: { arrived: groups.length, mapped: mapping.length },
  });
};

/**
 * The permissions of a user with these groups: the scopes of all groups together. All groups must be mapped to the same customer, or all to
 * every customer.
 * @param plain turns two spellings of a group into the same text
 * @returns `oidc_no_group` if no group is mapped, `oidc_ambiguous` if they are mapped to different customers
 */
export const grantedBy = (
  claim: unknown,
  mapping: readonly GroupMapping[],
  plain = (group: string): string => group,
): Result<Granted> => {
  const groups = [claim].flat().filter((group) => typeof group === 'string');
  const own = new Set(groups.map((group) => plain(group)));
  const mapped = mapping.filter(({ group }) => own.has(plain(group)));
  const [first] = mapped;
  if (!first) return fail(noGroup(groups, mapping));
  if (mapped.some(({ customerId }) => customerId !== first.customerId)) return fail(error('oidc_ambiguous', 'groups'));
  const scopes = TOKEN_SCOPES.filter((scope) => mapped.some((each) => each.scopes.includes(scope)));
  return succeed({ scopes, customerId: first.customerId });
};
