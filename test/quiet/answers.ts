import { setTimeout as pause } from 'node:timers/promises';
import type { Fleet, Site } from './fleet.ts';

/* What Umpire says about the past of a site. The types have only the fields that are scored; the record has all. */

export interface Timed {
  readonly from: string;
  readonly to: string | null;
}

export interface AnsweredEvent extends Timed {
  readonly kind: string;
  readonly nodeName?: string | null;
  readonly fromLatest?: string | null;
  readonly cause?: string | null;
  readonly reasons?: readonly string[];
  readonly savedByVote?: boolean | null;
}

export interface Transition {
  readonly at: string;
  readonly to: string;
  readonly presence: string;
}

/** A row of a report. */
export interface ListedEvent extends Omit<AnsweredEvent, 'nodeName' | 'reasons' | 'savedByVote'> {
  readonly reason?: string | null;
  readonly node: string | null;
  readonly savedByVote: 'yes' | 'no';
}

interface Report<Tables> {
  readonly summary: { readonly interruptions: number };
  readonly tables: Partial<Tables>;
}

export interface Answers {
  readonly from: number;
  readonly to: number;
  readonly nodes: readonly { readonly name: string; readonly address: string }[];
  readonly events: readonly AnsweredEvent[];
  readonly history: { readonly events?: readonly AnsweredEvent[] };
  readonly voteHistory: readonly Transition[];
  readonly outages: readonly (Timed & { readonly address: string })[];
  readonly availability: {
    readonly incidentCount: number;
    readonly incidents: readonly (Timed & { readonly presence: string })[];
  };
  /** The worst state of each day, oldest first. */
  readonly days: readonly (string | null)[];
  readonly summaryReport: Report<{ events: readonly ListedEvent[] }>;
  readonly availabilityReport: Report<{
    interruptions: readonly (Timed & { readonly worst: string })[];
    events: readonly ListedEvent[];
  }>;
}

interface Cluster extends Pick<Answers, 'nodes'> {
  readonly id: string;
  readonly name: string;
  readonly customerId: string;
  readonly customerName: string;
}

const listOf = async <Item>(fleet: Fleet, path: string, ...fields: readonly string[]): Promise<Item[]> =>
  (await fleet.api<{ items: Item[] }>('--all', 'GET', path, ...fields)).items;

const reportOf = async <File>(fleet: Fleet, kind: string, fields: readonly string[]): Promise<File> => {
  type Made = { readonly id: string; readonly state: string };
  let made = await fleet.api<Made>('POST', 'reports', `kind=${kind}`, 'format=json', ...fields);
  while (made.state === 'queued' || made.state === 'running') {
    await pause(1_000);
    made = await fleet.api<Made>('GET', `reports/${made.id}`);
  }
  return fleet.api<File>('GET', `reports/${made.id}/file`);
};

/** Asks everything for the same period, where the route takes one. @returns also the availability when all was asked */
const askOnce = async (
  fleet: Fleet,
  site: Site,
  { from, to }: Pick<Answers, 'from' | 'to'>,
): Promise<[Answers, Answers['availability']]> => {
  const clusters = await listOf<Cluster>(fleet, 'clusters');
  const { id, customerId, nodes } = clusters.find(
    (one) => `${one.customerName}/${one.name}` === site.cluster,
  ) as Cluster;
  const period = [`from=${new Date(from).toISOString()}`, `to=${new Date(to).toISOString()}`];
  const ofCustomer = [`customerId=${customerId}`, ...period];
  const askAvailability = (): Promise<Answers['availability']> =>
    fleet.api('GET', `clusters/${id}/availability`, ...period);
  const availability = await askAvailability();
  const days = await fleet.api<{ clusters: [Pick<Answers, 'days'>] }>('GET', 'fleet/days', `clusterIds=${id}`);
  const answers: Answers = {
    from,
    to,
    nodes: nodes.map(({ name, address }) => ({ name, address })),
    events: await listOf(fleet, 'cluster-events', `clusterId=${id}`, ...period),
    history: JSON.parse(await fleet.umpire('history', site.cluster, '--since', '1d', '--json')) as Answers['history'],
    voteHistory: await listOf(fleet, `clusters/${id}/vote-history`),
    outages: await listOf(fleet, `clusters/${id}/outages`),
    availability,
    days: days.clusters[0].days,
    summaryReport: await reportOf(fleet, 'summary', ofCustomer),
    availabilityReport: await reportOf(fleet, 'availability', ofCustomer),
  };
  return [answers, await askAvailability()];
};

const interruptionsIn = ({ incidents }: Answers['availability']): string =>
  incidents.map(({ from, to, presence }) => `${presence} from ${from} to ${to}`).join(', ');

/**
 * The answers can only be compared if they are about the same record. The journals may correct it between two questions, so a site is
 * asked once more if that has happened. A record that changes again is scored as it is.
 */
export const collectAnswers = async (...question: Parameters<typeof askOnce>): Promise<Answers> => {
  const [answers, afterwards] = await askOnce(...question);
  const [before, after] = [answers.availability, afterwards].map(interruptionsIn);
  if (before === after) return answers;
  process.stdout.write(
    `The record of ${question[1].customer} changed while it was read.\n  before: ${before}\n  after: ${after}\n`,
  );
  return (await askOnce(...question))[0];
};
