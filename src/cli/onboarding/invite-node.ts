import { setTimeout as wait } from 'node:timers/promises';
import type { Invitation, Tunnel } from '../../../client/umpire.ts';
import { EXIT, Stop, type ExitCode } from '../exit.ts';
import { findCluster, pathOf, quoted } from '../find.ts';
import { runJob } from '../jobs/run-job.ts';
import type { Session } from '../session.ts';
import { counted, fullName, oneLine } from '../terminal/text.ts';
import { showLines } from './await-calls.ts';
import type { OnboardFlags } from './give-votes.ts';

const EVERY_MS = 1_000;

export interface LineFlags extends OnboardFlags {
  readonly nodes?: number;
  readonly proxy?: string;
  /** false with `--no-wait`. */
  readonly wait: boolean;
}

const awaitTunnels = async ({ umpire }: Session, { id, nodes, expiresAt }: Invitation): Promise<Tunnel[]> => {
  for (;;) {
    const { tunnels } = await umpire.invitations.get(id);
    if (tunnels.filter(({ state }) => state === 'connected').length === nodes) return tunnels;
    if (Date.now() > Date.parse(expiresAt))
      throw new Stop(EXIT.no, 'lines_expired', 'The lines have expired. Run the same command again.');
    await wait(EVERY_MS);
  }
};

/** Lets the nodes that have joined a registered cluster call in, and reconciles it. */
export const inviteNode = async (session: Session, name: string, flags: LineFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const { nodes = 1, proxy, acceptOddNodeRisk, adjustSbd } = flags;
  const cluster = await findCluster(session, name);
  const invitation = await umpire.invitations.create({ customerId: cluster.customerId, nodes, proxy });
  showLines(session, invitation);
  const next = `umpire reconcile ${quoted(pathOf(cluster))}`;
  if (!flags.wait) {
    terminal.say(`When the nodes have run their lines and have joined the cluster: ${next}`);
    if (terminal.format === 'json') terminal.json(invitation);
    return EXIT.yes;
  }
  terminal.say(`Waiting for ${counted(nodes, 'node')} to call in…`);
  const tunnels = await awaitTunnels(session, invitation);
  for (const { hostname } of tunnels) terminal.say(oneLine(`${hostname} has called in.`));
  terminal.say(`If you stop here, continue later with: ${next}`);
  const options = {
    otherNodes: tunnels.map(({ address, sshPort, id: via }) => ({ address, sshPort, via })),
    hostKeys: tunnels.map(({ fingerprint }) => fingerprint),
    acceptOddNodeRisk,
    adjustSbd,
  };
  return runJob(session, fullName(cluster), { kind: 'reconcile', clusterId: cluster.id, options }, flags);
};
