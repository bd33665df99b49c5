import type { HostKey } from '../hosts/host-key.entity.ts';
import type { Arbiter } from './arbiter.entity.ts';

export type ArbiterWithKey = Arbiter & { readonly hostKey: HostKey | null };

/** What a repeated registration must agree with. */
export const settingsOf = (entry: ArbiterWithKey) => {
  const { address, voteAddress, sshPort, via, credentialId, isolation, standbyFor, hostKey } = entry;
  // A fingerprint in a request confirms the key, so a key that was only seen is not the same.
  const hostKeyFingerprint = hostKey?.status === 'confirmed' ? hostKey.fingerprint : null;
  return { address, voteAddress, sshPort, via, credentialId, hostKeyFingerprint, isolation, standbyFor };
};
