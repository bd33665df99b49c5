interface Issued {
  readonly sha256: string | null;
  readonly state: string;
}

/** One daemon presents another of its certificates than the records say. */
export interface Exchange<Certificate> {
  readonly presented: Certificate;
  readonly gone: readonly Certificate[];
}

/**
 * Finds out whether a host has gone back to a certificate that was replaced, as after it was restored from a backup.
 * @param issued all certificates of one daemon from the CAs of its qnetd, oldest first
 * @param onHost the fingerprints of those that its database has now
 */
export const findExchange = <Certificate extends Issued>(
  issued: readonly Certificate[],
  onHost: readonly string[],
): Exchange<Certificate> | null => {
  const [presented, ...others] = issued.filter(({ sha256 }) => sha256 !== null && onHost.includes(sha256));
  if (!presented || others.length > 0 || !['superseded', 'installed'].includes(presented.state)) return null;
  // Going back must not end the consequences of a revocation. Conformance reports such a host instead.
  if (issued.slice(issued.indexOf(presented)).some(({ state }) => state === 'revoked')) return null;
  const gone = issued.filter((one) => one !== presented && one.state === 'installed');
  return gone.length > 0 ? { presented, gone } : null;
};
