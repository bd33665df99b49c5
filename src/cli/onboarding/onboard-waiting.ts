import type { Cluster, WaitingCluster } from '../../../client/umpire.ts';
import { nameKey } from '../../kernel/folded.ts';
import { exitCodeOf } from '../command.ts';
import { ambiguous, EXIT, notFound, worstOf, yesIf, type ExitCode } from '../exit.ts';
import { failureText } from '../failure.ts';
import { idOf } from '../find.ts';
import { Trust } from '../hosts/trust.ts';
import { localTime } from '../parse-time.ts';
import { warnOfSilence } from '../receivers/receivers.ts';
import type { Session } from '../session.ts';
import { findingsText, table } from '../terminal/terminal.ts';
import { counted, indented, oneLine } from '../terminal/text.ts';
import { aFewAtOnce } from './a-few-at-once.ts';
import { GiveVotes, type OnboardFlags } from './give-votes.ts';

/** More clusters that are ready than this are only counted by `umpire status`. */
const MOST_READY = 10;

type Nodes = WaitingCluster['nodes'];

const namesOf = (nodes: Nodes): string => nodes.map(({ name }) => name).join(', ');

const present = ({ nodes }: WaitingCluster): Nodes => nodes.filter(({ tunnelId }) => tunnelId !== null);

const WAITING_COLUMNS = {
  customer: ({ customerName }: WaitingCluster) => customerName,
  name: ({ name }: WaitingCluster) => name,
  nodes: (cluster: WaitingCluster) => namesOf(present(cluster)),
  'outside address': (cluster: WaitingCluster) =>
    [...new Set(present(cluster).map(({ outsideAddress }) => outsideAddress))].join(', '),
};

const stateText = ({ state, nodes }: WaitingCluster): string =>
  state === 'incomplete' ? `waits for ${namesOf(nodes.filter(({ tunnelId }) => tunnelId === null))}` : state;

const waitingName = (cluster: WaitingCluster): string =>
  oneLine(`${cluster.name ?? namesOf(present(cluster))} (${cluster.customerName})`);

const byCustomer = (clusters: readonly WaitingCluster[]): WaitingCluster[] =>
  clusters
    .toSorted((a, b) => waitingName(a).localeCompare(waitingName(b)))
    .toSorted((a, b) => (a.customerName ?? '').localeCompare(b.customerName ?? ''));

/** A table, and below it what was found. */
const waitingText = (clusters: readonly WaitingCluster[]): string => {
  const rows = byCustomer(clusters);
  const found = rows
    .filter(({ findings }) => findings.length > 0)
    .map((one) => `${waitingName(one)}:\n${indented(findingsText(one.findings))}`);
  return [table(rows, { ...WAITING_COLUMNS, state: stateText }), ...found].join('\n\n');
};

/** For `umpire status`. */
export const waitingLines = (clusters: readonly WaitingCluster[]): string[] => {
  if (clusters.length === 0) return [];
  const ready = clusters.filter(({ state }) => state === 'ready');
  const shown = ready.length > MOST_READY ? clusters.filter((one) => !ready.includes(one)) : clusters;
  const next = clusters.some(({ canOnboard }) => canOnboard) ? ' To approve them: umpire onboard --waiting' : '';
  const headline = `Waiting for approval: ${counted(clusters.length, 'cluster')}, ${ready.length} ready.${next}`;
  const [first = ''] = clusters.map(({ expiresAt }) => expiresAt).toSorted();
  const expiry = `Those that nobody approves are dropped, from ${localTime(first)} on.`;
  return ['', headline, ...(shown.length > 0 ? [waitingText(shown)] : []), expiry];
};

/** Each has hosts of its own, and the arbiter is not involved yet. */
const REGISTERED_AT_ONCE = 16;

interface WaitingFlags extends OnboardFlags {
  readonly customer?: string;
  readonly arbiter?: string;
}

const chosen = async (session: Session, names: readonly string[], flags: WaitingFlags): Promise<WaitingCluster[]> => {
  const customerId = await idOf(session, flags.customer, 'customer');
  const { items } = await session.umpire.waitingClusters.check();
  const all = byCustomer(items.filter((one) => one.customerId === (customerId ?? one.customerId)));
  const isCalled = ({ id, name, customerName }: WaitingCluster, text: string): boolean =>
    [id, name ?? id, `${customerName}/${name}`].map(nameKey).includes(nameKey(text));
  for (const text of names) {
    const fitting = all.filter((one) => isCalled(one, text));
    if (fitting.length === 0) throw notFound(`No waiting cluster is called "${text}". See "umpire status".`);
    const choices = fitting.map((one) => `${waitingName(one)}  ${one.id}`);
    if (choices.length > 1) throw ambiguous(`"${text}" fits several. Give one of these ids:`, choices);
  }
  return names.length > 0 ? all.filter((one) => names.some((text) => isCalled(one, text))) : all;
};

/** Changes only Umpire's records. @returns nothing if it is refused */
const register = async (session: Session, waiting: WaitingCluster, arbiterId?: string): Promise<Cluster[]> => {
  const { umpire, terminal } = session;
  let why: string;
  try {
    const begun = await umpire.onboardings.create({ waitingClusterId: waiting.id, arbiterId });
    const { clusterId, findings } = await umpire.onboardings.continue(begun, { stopAfter: 'registration' });
    if (clusterId !== null) return [await umpire.clusters.get(clusterId)];
    why = findingsText(findings);
  } catch (thrown) {
    if (exitCodeOf(thrown) === EXIT.unknown) throw thrown;
    why = failureText(thrown);
  }
  terminal.say(`${waitingName(waiting)}: Refused.\n${indented(why)}`);
  return [];
};

/** Gives the clusters that have connected their votes, after one question. */
export const onboardWaiting = async (session: Session, names: string[], flags: WaitingFlags): Promise<ExitCode> => {
  const { terminal } = session;
  const arbiterId = await idOf(session, flags.arbiter, 'arbiter');
  const all = await chosen(session, names, flags);
  const ready = all.filter(({ canOnboard }) => canOnboard);
  const leftOut = all.filter(({ canOnboard }) => !canOnboard);
  // That a node has not connected yet is no failure.
  const ofLeftOut = yesIf(leftOut.every(({ state }) => state !== 'held' && state !== 'blocked'));
  if (flags.plan || ready.length === 0) {
    const text = all.length > 0 ? waitingText(all) : undefined;
    const columns = { ...WAITING_COLUMNS, state: stateText };
    terminal.show({ json: { items: [], waiting: all }, rows: all, columns, text, none: 'No cluster is waiting.' });
    return ofLeftOut;
  }
  if (leftOut.length > 0) terminal.say(`Left out:\n${waitingText(leftOut)}\n`);
  terminal.say(`Reading ${counted(ready.length, 'cluster')}. None is changed yet.`);
  const registered = await aFewAtOnce(ready, (one) => register(session, one, arbiterId), REGISTERED_AT_ONCE);
  const overview = (allowed: readonly Cluster[]): string => {
    const rows = ready.filter((_, at) => registered[at]?.some((cluster) => allowed.includes(cluster)));
    const warning = 'Anyone with a reusable command can add a cluster to this list. Approve only those that you know.';
    return `\n${table(rows, WAITING_COLUMNS)}\n\n${warning}`;
  };
  // The user's own ssh has no way to these nodes.
  const votes = new GiveVotes(session, new Trust(session, { ssh: false }), flags);
  const { exitCode, results } = await votes.to(registered.flat(), true, overview);
  const done = results.filter((result) => 'state' in result && result.state === 'done').length;
  const outcome = worstOf([exitCode, ofLeftOut, yesIf(registered.flat().length === ready.length)]);
  const rest = outcome === EXIT.yes ? '' : ' Fix what is listed above, and run the same command again.';
  const sentence = `Onboarded: ${done} of ${counted(all.length, 'waiting cluster')}.${rest}`;
  terminal.done(flags.detach ? 'The jobs run in the background.' : sentence, { items: results, waiting: leftOut });
  if (done > 0) await warnOfSilence(session);
  return outcome;
};
