import type { WaitingCluster } from '../../../client/umpire.ts';
import { localTime } from '../parse-time.ts';
import { findingsText, table } from '../terminal/terminal.ts';
import { counted, indented, oneLine } from '../terminal/text.ts';

/** More clusters that are ready than this are only counted by `umpire status`. */
const MOST_READY = 10;

type Nodes = WaitingCluster['nodes'];

const namesOf = (nodes: Nodes): string => nodes.map(({ name }) => name).join(', ');

const present = ({ nodes }: WaitingCluster): Nodes => nodes.filter(({ tunnelId }) => tunnelId !== null);

export const WAITING_COLUMNS = {
  customer: ({ customerName }: WaitingCluster) => customerName,
  name: ({ name }: WaitingCluster) => name,
  nodes: (cluster: WaitingCluster) => namesOf(present(cluster)),
  'outside address': (cluster: WaitingCluster) =>
    [...new Set(present(cluster).map(({ outsideAddress }) => outsideAddress))].join(', '),
};

export const stateText = ({ state, nodes }: WaitingCluster): string =>
  state === 'incomplete' ? `waits for ${namesOf(nodes.filter(({ tunnelId }) => tunnelId === null))}` : state;

export const waitingName = (cluster: WaitingCluster): string =>
  oneLine(`${cluster.name ?? namesOf(present(cluster))} (${cluster.customerName})`);

export const byCustomer = (clusters: readonly WaitingCluster[]): WaitingCluster[] =>
  clusters
    .toSorted((a, b) => waitingName(a).localeCompare(waitingName(b)))
    .toSorted((a, b) => (a.customerName ?? '').localeCompare(b.customerName ?? ''));

/** A table, and below it what was found. */
export const waitingText = (clusters: readonly WaitingCluster[]): string => {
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
