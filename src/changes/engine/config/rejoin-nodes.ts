import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { VersionExit } from '../../../corosync/tools/version-exit.ts';
import { hostFailure, type HostSession } from '../../../inventory/hosts/host-session.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';
import { LOCAL } from './config-change.ts';
import { decideRejoin, rejoinFacts, type RejoinFacts, type Replacement } from '../../rules/jobs/rejoin.ts';

/** The script waits a minute for the node to join. */
const REJOIN_MS = 90_000;

type HostOf = (hostId: string) => HostSession;

/** A node whose corosync has exited because it missed a change of corosync.conf. */
export interface OutdatedNode {
  readonly hostId: string;
  readonly exit: VersionExit;
  /** What brings it back, or the reason why nothing may be done. */
  readonly repair: Replacement | string;
}

/** Reads the nodes of a cluster. Those that cannot be reached are left out. */
export const findOutdatedNodes = async (hostIds: readonly string[], hostOf: HostOf): Promise<OutdatedNode[]> => {
  const read = await Promise.all(hostIds.map((hostId) => factsOf(hostOf(hostId))));
  const all = read.filter((facts) => facts !== null);
  return hostIds.flatMap((hostId, index) => {
    const facts = read[index];
    return facts?.versionExit ? { hostId, exit: facts.versionExit, repair: decideRejoin(facts, all) } : [];
  });
};

const factsOf = (session: HostSession): Promise<RejoinFacts | null> =>
  session.read(SCRIPTS.lookRejoin).then(rejoinFacts, ignoreHostFailure);

const ignoreHostFailure = (thrown: unknown): null => {
  hostFailure(thrown);
  return null;
};

/** Also on Proxmox VE the local file is replaced: pmxcfs cannot fetch the new one without corosync. */
export const rejoinNode = async (session: HostSession, { outdated, current, version }: Replacement): Promise<void> => {
  const sums = [outdated, current].map((base64) => sha256(Buffer.from(base64, 'base64')));
  await session.change(SCRIPTS.swapConfig, { args: [LOCAL, ...sums, '0'], payload: { PAYLOAD_CONFIG: current } });
  await session.change(SCRIPTS.rejoinNode, { args: [version], timeoutMs: REJOIN_MS });
};

/** Brings back every node that can be. It reports no failure: a node that stays away stops the step that needs it. */
export const rejoinNodes = async (hostIds: readonly string[], hostOf: HostOf): Promise<void> => {
  for (const { hostId, repair } of await findOutdatedNodes(hostIds, hostOf))
    if (typeof repair !== 'string') await rejoinNode(hostOf(hostId), repair).catch(ignoreHostFailure);
};
