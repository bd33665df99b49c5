/** A line that `ssh-keygen -l` printed. */
export interface PrintedKey {
  readonly fingerprint: string;
  /** From the key's comment, if it has one. */
  readonly host: string;
  readonly type: string;
}

const FINGERPRINT = /SHA256:[A-Za-z0-9+/]{43}(?![A-Za-z0-9+/])/;
/** The rest of the line is only looked at, so that it cannot swallow another fingerprint. */
const LINE = new RegExp(
  String.raw`(${FINGERPRINT.source})(?=(?:[ \t]+(?:[^\s@]*@)?([^\s(]+))?(?:[^\n(]{0,200}\((\w+)\))?)`,
  'g',
);

/** Every fingerprint in what somebody pasted, whatever else is in it. */
export const printedKeysIn = (text: string): PrintedKey[] =>
  [...text.matchAll(LINE)].map(([, fingerprint = '', host = '', type = '']) => ({ fingerprint, host, type }));

export type KeyComparison =
  | { readonly is: 'matches' | 'missing' }
  | { readonly is: 'differs'; readonly pasted: string };

const shortName = (host: string): string | undefined => host.toLowerCase().split('.')[0];

/**
 * Compares the key that a host presents with the pasted ones. Only an identical fingerprint matches; the name just decides whether the
 * line for this host is missing or wrong.
 * @param name null for the first host, whose name is not known yet
 */
export const verdictOn = (presented: string, name: string | null, pasted: readonly PrintedKey[]): KeyComparison => {
  if (pasted.some(({ fingerprint }) => fingerprint === presented)) return { is: 'matches' };
  const own = pasted.filter(({ host }) => name === null || shortName(host) === shortName(name));
  const meant = own.find(({ type }) => type === 'ED25519') ?? own[0];
  return meant ? { is: 'differs', pasted: meant.fingerprint } : { is: 'missing' };
};
