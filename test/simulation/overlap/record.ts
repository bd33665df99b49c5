import { collectAnswers, type Answers } from '../../quiet/answers.ts';
import type { State } from '../../quiet/budget.ts';
import type { Site } from '../../quiet/fleet.ts';
import type { Condition, RunRecord } from '../../quiet/record.ts';
import type { Mismatch } from '../../quiet/compare.ts';
import type { SiteScore } from '../../quiet/score.ts';
import { TOLERANCE_MS, type TrueEvent } from '../../quiet/truth.ts';
import type { Node } from '../model/node.ts';
import type { SimulatedFleet } from '../simulated-fleet.ts';
import type { Observed } from './observed.ts';
import { hasCrashed } from './sight.ts';
import { joined, overlap, type Sampler, type Span, type Spans } from './spans.ts';

/* The run in the form that the quiet run scores. There a site goes by its customer, and here by its cluster. */

const STATES: readonly (readonly [State, (node: Node) => boolean])[] = [
  ['crashed', hasCrashed],
  ['shut-down', (node) => node.boot.wasShutDown],
  [
    'corosync-stopped',
    (node) => node.isOn && !node.corosync && !node.boot.wasShutDown && Date.now() - node.boot.start > 6_000,
  ],
];

/** @returns what gives the reasons why nodes were down, oldest first */
export const watchConditions = (fleet: SimulatedFleet, sampler: Sampler): (() => Condition[]) => {
  const watched = fleet.sites.flatMap(({ name, cluster }) =>
    fleet.world.site(name).nodes.flatMap((node) =>
      STATES.map(([state, holds]) => ({
        state,
        hosts: [node.name],
        customers: [cluster],
        spans: sampler.watch(() => holds(node)),
      })),
    ),
  );
  return () =>
    watched
      .flatMap(({ spans, ...condition }) => spans.map(({ from, to }) => ({ ...condition, from, until: to })))
      .toSorted((a, b) => a.from - b.from);
};

/** A connection that begins and ends between two samples still counts for one sample. */
export const watchConnections = (node: Node, sampler: Sampler): Spans => {
  const seen = new WeakSet<object>();
  return sampler.watch(() => {
    const client = node.device?.client;
    if (!client || seen.has(client)) return client?.isAlive ?? false;
    seen.add(client);
    return true;
  });
};

/** A report covers all clusters of a customer. */
const withoutOthers = (answers: Answers, { cluster }: Site, others: readonly Answers[]): Answers => {
  const elsewhere = others.reduce((sum, { availability }) => sum + availability.incidentCount, 0);
  const ownPart = <Report extends Answers['summaryReport']>(report: Report): Report => {
    const tables = Object.entries(report.tables as Record<string, { cluster?: string }[]>).map(([key, rows]) => [
      key,
      rows.filter((row) => cluster.endsWith(`/${row.cluster}`)),
    ]);
    return {
      ...report,
      tables: Object.fromEntries(tables),
      summary: { interruptions: report.summary.interruptions - elsewhere },
    };
  };
  return {
    ...answers,
    summaryReport: ownPart(answers.summaryReport),
    availabilityReport: ownPart(answers.availabilityReport),
  };
};

/** If the record of one site has changed while it was read, so have the reports of its customer's other site. */
const askTogether = async (fleet: SimulatedFleet, sites: readonly Site[], period: Span) => {
  const ask = () => Promise.all(sites.map(async (site) => [site, await collectAnswers(fleet, site, period)] as const));
  const asked = await ask();
  const totals = asked.map(([, { summaryReport, availabilityReport }]) =>
    [summaryReport, availabilityReport].map(({ summary }) => summary.interruptions).join(),
  );
  return new Set(totals).size > 1 ? ask() : asked;
};

/** @param sites those that had a fault. Asking about the others would only take time */
export const recordOf = async (
  fleet: SimulatedFleet,
  sites: readonly Site[],
  conditions: Condition[],
  period: Span,
): Promise<RunRecord> => {
  const record: RunRecord = {
    customers: sites.map(({ cluster }) => cluster),
    nodes: [],
    arbiters: [],
    events: [{ name: 'overlapping faults', customer: null, startedAt: period.from, conditions }],
    mails: [],
    samples: {},
    answers: {},
  };
  for (const site of fleet.sites) Object.assign(record.samples, { [site.cluster]: await fleet.samplesOf(site) });
  const ofCustomers = [...Map.groupBy(sites, ({ customer }) => customer).values()];
  for (const asked of await Promise.all(ofCustomers.map((own) => askTogether(fleet, own, period))))
    for (const [site, answers] of asked) {
      const others = asked.flatMap(([other, their]) => (other === site ? [] : their));
      record.answers[site.cluster] = withoutOthers(answers, site, others);
    }
  return record;
};

/** A node logs nothing when it dies. If it was cut off until its cluster stopped, and then crashed, that is one absence. */
export const wholeAbsences = (events: readonly TrueEvent[]): TrueEvent[] =>
  events.flatMap((crash) => {
    const stop = events.find(({ kind, from, to }) => kind === 'no_quorum' && from <= crash.from && crash.from < to);
    const cut = events.find(
      ({ node, causes, to }) => node === crash.node && causes?.includes('cut_off') && to === stop?.from,
    );
    return cut && crash.causes?.includes('crashed') ? { ...crash, from: cut.from } : [];
  });

/** A device logs only failed attempts. */
const [UNLOGGED_BREAK_MS, UNLOGGED_CONNECTION_MS, UNLOGGED_RETURN_MS] = [13_000, 20_000, 4_000];

const isNear = (at: number, others: number[]): boolean => others.some((one) => Math.abs(one - at) <= TOLERANCE_MS);

/** No journal shows a short break, or whether a device had the vote in a short connection (decision 25). */
export const withoutUnlogged = (score: SiteScore, { sites }: Observed): SiteScore => {
  const brief = sites
    .flatMap(({ site, connections }) => (site.cluster === score.customer ? connections : []))
    .filter(({ from, to }) => to - from < UNLOGGED_CONNECTION_MS);
  // A node keeps its quorum while it waits for qnetd, and does not log whether it had the vote meanwhile.
  const touchesStop = ({ why, truth }: Mismatch): boolean =>
    why?.includes('save the cluster') === true &&
    score.truth.some(
      ({ kind, from, to }) =>
        kind === 'no_quorum' &&
        (Math.abs(from - (truth?.to ?? 0)) < 1_000 || Math.abs(to - (truth?.from ?? 0)) < 1_000),
    );
  const isUnlogged = ({ error, truth, recorded }: Mismatch): boolean =>
    (error === 'missed' && truth?.kind === 'no_vote' && truth.to - truth.from < UNLOGGED_BREAK_MS) ||
    [truth, recorded].some(
      (event) =>
        (event?.kind === 'no_vote' || event?.kind === 'interruption') &&
        brief.some((span) => overlap(span, { from: event.from - UNLOGGED_CONNECTION_MS, to: event.to })),
    );
  const lacksUnloggedEdge = ({ truth, recorded }: Mismatch): boolean => {
    if (truth?.kind !== 'interruption' || recorded === undefined) return false;
    const short = score.truth.filter(({ kind, from, to }) => kind === 'no_vote' && to - from < UNLOGGED_BREAK_MS);
    const starts = [truth.from, ...short.filter(({ from }) => from === truth.from).map(({ to }) => to)];
    const ends = [truth.to, ...short.filter(({ to }) => to === truth.to).map(({ from }) => from)];
    return starts.length + ends.length > 2 && isNear(recorded.from, starts) && isNear(recorded.to, ends);
  };
  const endsLate = ({ error, truth, recorded }: Mismatch): boolean =>
    error === 'misdated' &&
    truth?.kind === 'no_vote' &&
    recorded !== undefined &&
    truth.from <= recorded.from + TOLERANCE_MS &&
    recorded.from < truth.from + UNLOGGED_BREAK_MS &&
    truth.to < recorded.to &&
    recorded.to <= truth.to + UNLOGGED_RETURN_MS;
  const isSplitByBreak = ({ truth, recorded }: Mismatch, all: readonly Mismatch[]): boolean => {
    const parts = all.flatMap((other) => (other.truth === truth ? (other.recorded ?? []) : []));
    const [whole, ...others] = joined(
      parts.toSorted((a, b) => a.from - b.from),
      (gap) => gap.to - gap.from < UNLOGGED_BREAK_MS,
    );
    if (recorded?.kind !== 'no_vote' || !truth || !whole || parts.length < 2 || others.length > 0) return false;
    return Math.abs(whole.from - truth.from) < UNLOGGED_BREAK_MS && Math.abs(whole.to - truth.to) <= UNLOGGED_RETURN_MS;
  };
  const isOneAbsence = ({ truth }: Mismatch, all: readonly Mismatch[]): boolean =>
    wholeAbsences(score.truth).some(
      (whole) =>
        truth?.kind === 'node_down' &&
        truth.node === whole.node &&
        overlap(truth, whole) &&
        all.some(({ recorded }) => recorded && isNear(recorded.from, [whole.from]) && isNear(recorded.to, [whole.to])),
    );
  const accounts = score.accounts.map((one) => ({
    ...one,
    mismatches: one.mismatches.filter(
      (mismatch) =>
        !isUnlogged(mismatch) &&
        !touchesStop(mismatch) &&
        !lacksUnloggedEdge(mismatch) &&
        !endsLate(mismatch) &&
        !isOneAbsence(mismatch, one.mismatches) &&
        !isSplitByBreak(mismatch, one.mismatches),
    ),
  }));
  return { ...score, accounts };
};
