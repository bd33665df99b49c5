import { InvalidArgumentError, Option, type Command } from 'commander';
import type { Cluster, Finding, Node } from '../../../client/umpire.ts';
import { HOUR_MS } from '../../kernel/time.ts';
import { action, exitCodeOf, milliseconds, several } from '../command.ts';
import { EXIT, worstOf, wrongUsage, yesIf, type ExitCode } from '../exit.ts';
import { failureText } from '../failure.ts';
import { customerFilter, findCluster, pathOf, quoted } from '../find.ts';
import { aFewAtOnce, IN_BULK } from '../onboarding/a-few-at-once.ts';
import { NO_SHELL, requireProgram } from '../patch/operator-command.ts';
import { claimCluster, ownerOption } from '../patch/own-locks.ts';
import { NodePatch } from '../patch/patch-node.ts';
import {
  planPatch,
  RECENT_HOURS,
  workLeft,
  type ClusterPatch,
  type PatchFlags,
  type Run,
} from '../patch/plan-patch.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { counted, fullName, indented } from '../terminal/text.ts';

const clustersOf = async (session: Session, names: string[], { customer, tag }: PatchFlags): Promise<Cluster[]> => {
  if (names.length > 0 === ((customer ?? tag) !== undefined))
    throw wrongUsage('Either name the clusters, or choose them with --customer or --tag.');
  const filter = { ...(await customerFilter(session, customer)), tag, state: 'onboarded', sort: 'customer' } as const;
  const clusters: Cluster[] =
    names.length > 0
      ? await aFewAtOnce(names, (name) => findCluster(session, name))
      : await Array.fromAsync(session.umpire.clusters.all(filter));
  if (clusters.length === 0) throw wrongUsage('No cluster with a vote matches. "umpire clusters" lists them.');
  return [...new Map(clusters.map((cluster) => [cluster.id, cluster])).values()];
};

const namesOf = (nodes: readonly Node[]): string[] => nodes.map(({ name, address }) => name ?? address);

const isDue = ({ state }: ClusterPatch): boolean => state === 'begun' || state === 'ready';

const textOf = (row: ClusterPatch): string => {
  const { cluster, state, nodes, findings, failure } = row;
  const done = namesOf(cluster.nodes.filter(({ id }) => !nodes.some((node) => node.id === id)));
  const lines = [
    isDue(row) && done.length > 0 && `Patched already: ${done.join(', ')}`,
    isDue(row) &&
      nodes.some(({ via }) => via) &&
      'warning: Umpire reaches it through a tunnel or jump host. Check that its addresses mean the same hosts for your command.',
    findingsText(findings),
    failure,
  ];
  const left = nodes.length > 0 ? `; to do: ${namesOf(nodes).join(', ')}` : '';
  return [`${fullName(cluster)}: ${state}${left}`, ...lines.flatMap((line) => (line ? indented(line) : []))].join('\n');
};

const show = ({ terminal }: Session, rows: readonly ClusterPatch[]): void => {
  const items = rows.map(({ cluster: { id, name, customerName }, state, nodes, findings, failure = null }) => {
    return { clusterId: id, name, customerName, state, nodesLeft: namesOf(nodes), findings, failure };
  });
  terminal.list(items, {
    columns: { name: pathOf, state: ({ state }) => state, left: ({ nodesLeft }) => nodesLeft.join(' ') },
    text: rows.map(textOf).join('\n'),
  });
};

const patchCluster = async (run: Run, planned: ClusterPatch): Promise<ClusterPatch & { exitCode?: ExitCode }> => {
  if (!isDue(planned)) return planned;
  const { cluster } = planned;
  const row = { cluster, nodes: planned.nodes, findings: [] as Finding[] };
  if (run.hasFailed) return { ...row, state: 'postponed' };
  let current: NodePatch | undefined;
  try {
    await using _claim = await claimCluster(cluster.id);
    // Another run may have worked on it since the plan.
    const { nodes, held } = await workLeft(run, cluster);
    row.nodes = nodes;
    for (const node of nodes) {
      current = new NodePatch(run, cluster, node, held?.nodeId === node.id ? held : undefined);
      const released = await current.patch();
      if (!released) return { ...row, state: 'postponed' };
      row.findings.push(...released.findings);
      row.nodes = row.nodes.slice(1);
    }
    return { ...row, state: 'patched' };
  } catch (thrown) {
    run.hasFailed = true;
    const why = run.interruption.aborted ? 'Interrupted.' : failureText(thrown);
    current?.say(why.split('\n')[0] ?? '');
    const failure = current ? `${why}\n${current.advice}` : why;
    return { ...row, state: 'failed', failure, exitCode: exitCodeOf(thrown) };
  }
};

const patch = async (session: Session, words: string[], flags: PatchFlags): Promise<ExitCode> => {
  // Commander does not say which of the words came after "--".
  const command = process.argv.includes('--') ? process.argv.slice(process.argv.indexOf('--') + 1) : [];
  if (!flags.plan) await requireProgram(command);
  const clusters = await clustersOf(session, words.slice(0, words.length - command.length), flags);
  if (flags.mayStop && clusters.length > 1)
    throw wrongUsage('The same id is another guest in each cluster. With --may-stop, patch one cluster at a time.');
  const interrupt = new AbortController();
  const { id: tokenId } = await session.umpire.me.get();
  const run: Run = { session, flags, command, tokenId, interruption: interrupt.signal, hasFailed: false };

  const planned = await aFewAtOnce(clusters, (cluster) => planPatch(run, cluster), IN_BULK.plans);
  // What has failed last time is tried before further clusters get the same command.
  const plan = planned.toSorted((a, b) => Number(b.state === 'begun') - Number(a.state === 'begun'));
  const due = plan.filter(isDue);
  const ofPlan = yesIf(plan.every(({ state }) => state !== 'blocked'));
  if (plan.some(({ cluster, nodes }) => nodes.length < cluster.nodes.length))
    session.terminal.say(`Skipping nodes that you have patched in the last ${RECENT_HOURS} hours. To repeat: --again`);
  if (flags.plan || due.length === 0) {
    show(session, plan);
    return ofPlan;
  }
  session.terminal.say([...plan.map(textOf), `The command: ${command.map(quoted).join(' ')}`].join('\n'));
  const nodes = counted(due.flatMap((row) => row.nodes).length, 'node');
  await session.confirm(`Run it for ${nodes} of ${counted(due.length, 'cluster')}?`);

  for (const signal of ['SIGINT', 'SIGTERM'])
    process.once(signal, () => {
      run.hasFailed = true;
      interrupt.abort();
    });
  const results = await aFewAtOnce(plan, (row) => patchCluster(run, row), flags.interactive ? 1 : flags.atOnce);
  show(session, results);
  if (interrupt.signal.aborted) process.exit(130);
  return worstOf([ofPlan, ...results.map(({ exitCode = EXIT.yes }) => exitCode)]);
};

const wholeNumber = (text: string): number => {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Give a whole number above 0.');
  return Number(text);
};

const anHour = (flags: string, meaning: string): Option =>
  new Option(flags, meaning).argParser(milliseconds).default(HOUR_MS, '1h');

const DESCRIPTION = `Runs your command on this machine, once for each node, while that node is drained and has its cluster's reboot lock. The next node follows when it is back. Blocked clusters are left out, and after a failure no further node is begun.
The command gets UMPIRE_NODE, UMPIRE_NODE_ADDRESS, UMPIRE_NODE_PORT (of SSH), UMPIRE_CLUSTER and UMPIRE_CUSTOMER, but not your token. ${NO_SHELL} It must exit with 0, or with 255, as ssh does when a node reboots. Otherwise the node keeps its lock. If another node fails or loses the arbiter's vote meanwhile, the command is stopped, with all that it has started on this machine.
Run it again to continue. It repeats the command for a node whose lock is still granted, and skips the nodes whose lock you have released in the last ${RECENT_HOURS} hours, after a reboot unless you give --no-reboot.`;

const EXAMPLES = `
Examples:
  umpire patch --tag ring-1 --plan
  umpire patch acme-pve -- sh -c 'ssh -p $UMPIRE_NODE_PORT root@$UMPIRE_NODE_ADDRESS "apt-get update && apt-get -y dist-upgrade && systemctl reboot"'`;

export const addPatch = (program: Command): void => {
  program
    .command('patch [clusters...]')
    .usage('[options] [clusters...] -- COMMAND...')
    .summary('run your update command for one drained node after the other')
    .description(DESCRIPTION)
    .option('--customer <name>', 'the clusters of this customer')
    .option('--tag <tag>', 'the clusters with this tag')
    .option('--plan', 'only say which could be patched, and what blocks the others')
    .option('--no-reboot', 'the command does not reboot the node')
    .option(
      '--may-stop <ids>',
      'guests that may be stopped if they cannot move; they are started again',
      (text, earlier?: number[]) => [...(earlier ?? []), ...several(text).map(wholeNumber)],
    )
    .option('--again', 'skip no node')
    .option('--at-once <count>', 'how many clusters at the same time', wholeNumber, 3)
    .option('--interactive', 'give the command this terminal, and patch one cluster at a time')
    .addOption(anHour('--timeout <duration>', 'how long to wait for a backup, a drain, a node or Umpire'))
    .addOption(anHour('--overdue-after <duration>', 'when a lock that is still held becomes an incident'))
    .addOption(ownerOption())
    .addHelpText('after', EXAMPLES)
    .action(action(patch));
};
