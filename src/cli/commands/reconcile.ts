import type { Command } from 'commander';
import type { Cluster } from '../../../client/umpire.ts';
import { action, several } from '../command.ts';
import { wrongUsage, type ExitCode } from '../exit.ts';
import { findCluster } from '../find.ts';
import { fullName } from '../terminal/text.ts';
import { fingerprintsInFile } from '../hosts/fingerprints.ts';
import { partsIn } from '../hosts/login.ts';
import { runJob, withJobFlags, type JobFlags } from '../jobs/run-job.ts';
import { nameKey } from '../onboarding/records.ts';
import type { Session } from '../session.ts';

interface ReconcileFlags extends JobFlags {
  readonly dead?: string[];
  readonly address?: string[];
  readonly via?: string;
  readonly hostKeys?: string;
  readonly nodesWillChange?: boolean;
  readonly acceptOddNodeRisk?: boolean;
  readonly adjustSbd?: boolean;
  readonly oldHostIsOff?: boolean;
}

const routeCalled = async ({ umpire }: Session, { customerId }: Cluster, text: string): Promise<string | null> => {
  if (text === 'direct') return null;
  const jumpHosts = await Array.fromAsync(umpire.jumpHosts.all({ customerId }));
  const tunnels = await Array.fromAsync(umpire.tunnels.all({ customerId }));
  const routes = [...jumpHosts, ...tunnels.map(({ id, hostname: name }) => ({ id, name }))];
  const [route, another] = routes.filter(({ id, name }) => id === text || nameKey(name) === nameKey(text));
  if (another) throw wrongUsage(`Several routes are called "${text}". Give the id of one.`);
  if (!route) throw wrongUsage(`This customer has no jump host or tunnel "${text}".`);
  return route.id;
};

/** What the user leaves out is as for the first node on record. */
const namedNodes = async (session: Session, cluster: Cluster, { address: texts = [], via: route }: ReconcileFlags) => {
  if (route !== undefined && texts.length === 0)
    throw wrongUsage('Use --address to name the node that --via leads to.');
  const via = route === undefined ? undefined : await routeCalled(session, cluster, route);
  const sshPortOnRecord = cluster.nodes[0]?.sshPort;
  return texts.map(partsIn).map(({ address, sshPort = sshPortOnRecord }) => ({ address, sshPort, via }));
};

const reconcile = async (session: Session, name: string, flags: ReconcileFlags): Promise<ExitCode> => {
  const cluster = await findCluster(session, name);
  const { dead, hostKeys, nodesWillChange, acceptOddNodeRisk, adjustSbd, oldHostIsOff } = flags;
  const options = {
    deadNodes: dead,
    otherNodes: await namedNodes(session, cluster, flags),
    hostKeys: hostKeys ? fingerprintsInFile(hostKeys) : undefined,
    nodesWillChange,
    acceptOddNodeRisk,
    adjustSbd,
    oldHostIsOff,
  };
  return runJob(session, fullName(cluster), { kind: 'reconcile', clusterId: cluster.id, options }, flags);
};

export const addReconcile = (program: Command): void => {
  withJobFlags(program.command('reconcile <cluster>'))
    .description('catch up with a cluster that has changed, or take over its device')
    .option('--dead <nodes>', 'nodes that are switched off for good', several)
    .option('--address <addresses>', 'address[:port] of nodes that Umpire cannot guess', several)
    .option('--via <route>', 'their jump host or tunnel, or "direct"; by default that of the first node')
    .option('--host-keys <file>', 'the fingerprints of new or reinstalled nodes')
    .option('--nodes-will-change', 'prepare the device for a node that is about to join or leave')
    .option('--accept-odd-node-risk', 'you have read the warnings about an odd number of nodes')
    .option('--adjust-sbd', "raise sbd's timeouts if they are too short for a device")
    .option('--old-host-is-off', 'the former host of the arbiter is off, and stays off')
    .action(action(reconcile));
};
