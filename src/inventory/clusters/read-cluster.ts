import { SCRIPTS } from '../../corosync/scripts.ts';
import { fail, type Result } from '../../kernel/finding.ts';
import { fingerprintOfKey } from '../../platform/crypto/ssh-keys.ts';
import { hostFailure, type HostSession } from '../hosts/host-session.ts';
import { listedCluster, type ListedCluster } from './rules/discovery.ts';

/** Each of its three kinds of look-up may wait for hosts that do not answer. */
const READ_MS = 25_000;

/**
 * Asks a node about its cluster.
 * @param sshPorts the ports at which the service will look for the other nodes; none if it will not, so that their keys are not needed
 */
export const readCluster = (
  session: HostSession,
  address: string,
  sshPorts: readonly number[],
): Promise<Result<ListedCluster>> => {
  // A router may forward the service's port to 22.
  const args = sshPorts.length === 0 ? [] : [...new Set([...sshPorts, 22])].map(String);
  return session.read(SCRIPTS.discoverCluster, { args, timeoutMs: READ_MS }).then(
    (sections) => listedCluster(sections, address, fingerprintOfKey),
    (thrown: unknown) => fail(hostFailure(thrown)),
  );
};
