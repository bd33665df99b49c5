import { setTimeout as wait } from 'node:timers/promises';
import {
  Unreachable,
  type Cluster,
  type Invitation,
  type NewJob,
  type Onboarding,
  type Tunnel,
} from '../../../client/umpire.ts';
import { EXIT, Stop, type ExitCode } from '../exit.ts';
import { findCluster, pathOf, quoted } from '../find.ts';
import { runJob } from '../jobs/run-job.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { counted, fullName, oneLine } from '../terminal/text.ts';
import type { OnboardFlags } from './give-votes.ts';

const EVERY_MS = 1_000;
const AGAIN = 'Run the same command again to continue.';

/** The lines go to standard output, unless that is for JSON. */
export const showLines = ({ terminal }: Session, { lines }: Pick<Onboarding, 'lines'>): void => {
  if (lines.length === 0) return;
  terminal.say(
    `Run one command as root on each node that has not connected. Each works once, within an hour, and gives Umpire root access to that node.\n`,
  );
  for (const line of lines) {
    if (terminal.format === 'json') terminal.say(line);
    else terminal.print(line);
    terminal.say('');
  }
};

/** "acme-pve: pve-1 has connected. Waiting for pve-2…" */
const progressOf = ({ name, nodes, stage, missingNodes }: Onboarding): string => {
  if (name === null) return `Waiting for ${missingNodes > 0 ? counted(missingNodes, 'node') : 'the nodes'} to connect…`;
  const labels = (some: Onboarding['nodes']): string => some.map((node) => node.name ?? node.address).join(', ');
  const present = nodes.filter(({ via }) => via !== null);
  const absent = nodes.filter(({ via }) => via === null);
  const waiting = stage === 'calling-in' ? ` Waiting for ${labels(absent)}…` : '';
  return oneLine(`${name}: ${labels(present)} ${present.length === 1 ? 'has' : 'have'} connected.${waiting}`);
};

/** Shows the nodes as they connect, until their cluster is registered. */
export const awaitCalls = async (
  session: Session,
  begun: Onboarding,
  proxy: string | undefined,
): Promise<Onboarding & { clusterId: string }> => {
  const { umpire, terminal } = session;
  const sayOnce = terminal.sayingChanges();
  const next = async (now: Onboarding): Promise<Onboarding> => {
    if (now.stage === 'ready') return umpire.onboardings.continue(now, { startQnetd: false });
    await wait(EVERY_MS);
    return umpire.onboardings.get(now);
  };
  const leave = (): void => {
    terminal.say(`\n${AGAIN}`);
    process.exit(130);
  };
  process.once('SIGINT', leave);
  try {
    // Until a node has been asked, the size of the cluster is only a guess.
    let isSizeKnown = begun.name !== null;
    for (let now = begun; ;) {
      const { clusterId, stage, name, findings, missingNodes, unusedLines } = now;
      if (clusterId !== null) return (sayOnce(progressOf(now)), { ...now, clusterId });
      if (stage !== 'ready' && stage !== 'calling-in')
        throw new Stop(EXIT.no, findings[0]?.code ?? 'refused', `${findingsText(findings)}\n${AGAIN}`);
      if (stage === 'calling-in') {
        sayOnce(progressOf(now));
        const isLarger = !isSizeKnown && name !== null && missingNodes > unusedLines;
        if (isLarger) showLines(session, await umpire.onboardings.invite(now, { proxy }));
        else if (missingNodes > 0 && unusedLines === 0)
          throw new Stop(EXIT.no, 'lines_expired', `The invitation commands have expired or were revoked. ${AGAIN}`);
        isSizeKnown ||= name !== null;
      }
      const before = now;
      now = await next(before).catch(async (thrown: unknown) => {
        if (!(thrown instanceof Unreachable)) throw thrown;
        terminal.say('Umpire does not answer. Waiting for it…');
        return untilItAnswers(session, before);
      });
    }
  } finally {
    process.off('SIGINT', leave);
  }
};

const untilItAnswers = async (session: Session, onboarding: Onboarding): Promise<Onboarding> => {
  for (;;) {
    await wait(EVERY_MS);
    try {
      return await session.umpire.onboardings.get(onboarding);
    } catch (thrown) {
      if (!(thrown instanceof Unreachable)) throw thrown;
    }
  }
};

export interface LineFlags extends OnboardFlags {
  readonly nodes?: number;
  readonly proxy?: string;
  readonly new?: boolean;
  /** false with `--no-wait`. */
  readonly wait: boolean;
}

const awaitTunnels = async ({ umpire }: Session, { id, nodes, expiresAt }: Invitation): Promise<Tunnel[]> => {
  for (;;) {
    const { tunnels, state: stateOfLines } = await umpire.invitations.get(id);
    if (tunnels.filter(({ state }) => state === 'connected').length === nodes) return tunnels;
    if (stateOfLines === 'revoked' && tunnels.length < nodes)
      throw new Stop(EXIT.no, 'lines_expired', 'The invitation was revoked. Run this command again.');
    if (Date.now() > Date.parse(expiresAt))
      throw new Stop(EXIT.no, 'lines_expired', 'The invitation has expired. Run this command again.');
    await wait(EVERY_MS);
  }
};

const reconciliation = (
  { id }: Cluster,
  tunnels: readonly Tunnel[],
  { acceptOddNodeRisk, adjustSbd }: LineFlags,
): NewJob => ({
  kind: 'reconcile',
  clusterId: id,
  options: {
    otherNodes: tunnels.map(({ address, sshPort, id: via }) => ({ address, sshPort, via })),
    hostKeys: tunnels.map(({ fingerprint }) => fingerprint),
    acceptOddNodeRisk,
    adjustSbd,
  },
});

/** The customer's nodes that have connected, and belong neither to a cluster nor to an onboarding yet. One that waits may be a stranger's. */
const calledInBefore = async ({ umpire }: Session, { customerId, nodes }: Cluster): Promise<Tunnel[]> => {
  const tunnels = await Array.fromAsync(umpire.tunnels.all({ customerId }));
  const onboardings = await Array.fromAsync(umpire.onboardings.all({ customerId }));
  const taken = [...nodes, ...onboardings.flatMap((onboarding) => onboarding.nodes)].map(({ via }) => via);
  return tunnels.filter(
    ({ id, state, wasUsed, waits }) => state === 'connected' && !wasUsed && !waits && !taken.includes(id),
  );
};

/** How many nodes still have to connect. Those that have may be meant for another cluster of the customer. */
const countMissing = async (
  { umpire }: Session,
  cluster: Cluster,
  present: readonly Tunnel[],
  flags: LineFlags,
): Promise<number> => {
  const { nodes = 1 } = flags;
  if (present.length === 0) return nodes;
  const { findings } = await umpire.jobs.plan(reconciliation(cluster, present, flags));
  return Math.max(nodes - present.length, findings.filter(({ code }) => code === 'node_not_called_in').length);
};

/** Lets the nodes that have joined a registered cluster connect, and reconciles it. If it is repeated, it continues with those that have. */
export const inviteNode = async (session: Session, name: string, flags: LineFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const cluster = await findCluster(session, name);
  const tunnels = flags.new || !flags.wait ? [] : await calledInBefore(session, cluster);
  const names = tunnels.map(({ hostname }) => hostname).join(', ');
  if (names) terminal.say(oneLine(`Continuing with ${names}. For another node, add --new.`));
  const nodes = await countMissing(session, cluster, tunnels, flags);
  if (nodes > 0 || tunnels.length === 0) {
    const { id: clusterId, customerId } = cluster;
    const request = { customerId, clusterId, nodes, proxy: flags.proxy, revokeEarlier: !flags.new };
    const invitation = await umpire.invitations.create(request);
    showLines(session, invitation);
    const next = `umpire reconcile ${quoted(pathOf(cluster))}`;
    if (!flags.wait) {
      terminal.say(`When the nodes have run their commands and have joined the cluster: ${next}`);
      if (terminal.format === 'json') terminal.json(invitation);
      return EXIT.yes;
    }
    terminal.say(`Waiting for ${counted(nodes, 'node')} to connect…`);
    const arrived = await awaitTunnels(session, invitation);
    for (const { hostname } of arrived) terminal.say(oneLine(`${hostname} has connected.`));
    terminal.say(`If you stop here, continue later with: ${next}`);
    tunnels.push(...arrived);
  }
  return runJob(session, fullName(cluster), reconciliation(cluster, tunnels, flags), flags);
};
