import type { Site } from '../../quiet/fleet.ts';
import type { RunRecord } from '../../quiet/record.ts';
import type { TrueEvent } from '../../quiet/truth.ts';
import type { Site as ModelSite } from '../model/site.ts';
import { timeText, type Violation } from './observed.ts';
import * as sight from './sight.ts';
import { msWithin, overlap, type Sampler, type Span, type Spans } from './spans.ts';

/* The summary says who failed: nobody is blamed who did not, and the provider's own failure is not hidden. */

export interface Failures {
  readonly site: Site;
  /** By the reason that the summary gives. */
  readonly byReason: Readonly<Record<string, Spans>>;
  readonly arbiterAway: Spans;
  /** No node reaches the arbiter, although that is up. */
  readonly withoutLine: Spans;
  /** The arbiter has failed while a node would have had quorum with its vote. */
  readonly costlyArbiter: Spans;
  /** The site is offline while its nodes run, and while Umpire can see that. */
  readonly visiblyOffline: Spans;
}

/** A vote outlasts its connection, and Umpire sees the end of a failure late. */
const LAG_MS = 30_000;
/** Umpire confirms a reason before it records it (docs/explanation/record.md). */
const CONFIRMED_MS = 90_000;

export const watchFailures = (site: Site, model: ModelSite, sampler: Sampler): Failures => {
  const { arbiter, nodes, server } = model;
  const hasArbiterFailed = (): boolean => !arbiter.isOnline || !sight.qnetdRuns(model);
  // If Umpire is away, or is refused by an arbiter that runs, the vote is only said to have been missing.
  const canBeSeen = (): boolean => sight.isWatching(model) && (!arbiter.isOnline || sight.isArbiterReadable(model));
  const isOffline = (): boolean => !nodes.some((node) => sight.answers(node) || sight.isConnected(node));
  const isCutOff = (): boolean => !nodes.some((node) => node.reaches(server));
  return {
    site,
    byReason: {
      arbiter_failed: sampler.watch(hasArbiterFailed),
      site_offline: sampler.watch(() => isOffline() && arbiter.isOnline),
      device_stopped: sampler.watch(() => nodes.some((node) => node.isOn && node.device === null)),
    },
    arbiterAway: sampler.watch(() => !arbiter.isOnline),
    withoutLine: sampler.watch(() => arbiter.isOnline && !nodes.some((node) => node.reaches(arbiter))),
    costlyArbiter: sampler.watch(
      () => hasArbiterFailed() && canBeSeen() && !sight.hasQuorum(model) && nodes.some(({ device }) => device),
    ),
    visiblyOffline: sampler.watch(
      () =>
        isCutOff() &&
        sight.isArbiterReadable(model) &&
        sight.qnetdRuns(model) &&
        nodes.every(({ corosync }) => corosync),
    ),
  };
};

const spanOf = ({ from, to }: { readonly from: string; readonly to: string | null }): Span => ({
  from: Date.parse(from),
  to: to === null ? Infinity : Date.parse(to),
});

export const wrongReasons = (failures: Failures, truth: readonly TrueEvent[], record: RunRecord): Violation[] => {
  const { site, byReason, arbiterAway, withoutLine, costlyArbiter, visiblyOffline } = failures;
  const { events = [], summaryReport } = record.answers[site.cluster] ?? {};
  const rows = summaryReport?.tables.events ?? [];
  const violation = (text: string): Violation => ({
    rule: 'RECORD',
    sites: [site.name],
    text: `${site.name}: ${text}`,
  });
  const given = [
    ...events.flatMap(({ reasons = [], ...event }) => reasons.map((reason) => ({ ...event, reason }))),
    ...rows.filter(({ reason }) => reason),
  ];
  // The nodes need a while to find an arbiter that has returned, and that is no failure of their site.
  const isReconnecting = ({ from, to }: Span): boolean =>
    arbiterAway.some((away) => away.from <= from && to <= away.to + LAG_MS) &&
    msWithin(withoutLine, { from, to }) === 0;
  const failedBy = (reason: string): Spans =>
    (byReason[reason] ?? []).filter((span) => reason !== 'site_offline' || !isReconnecting(span));
  const blamed = given.filter(({ kind, reason, ...event }) => {
    // A stop has the reasons of a vote that may have been missing for longer.
    const own = [
      event,
      ...rows.filter((row) => kind === 'no_quorum' && row.kind === 'no_vote' && overlap(spanOf(row), spanOf(event))),
    ];
    return !own.map(spanOf).some(({ from, to }) => msWithin(failedBy(reason ?? ''), { from: from - LAG_MS, to }) > 0);
  });
  const isGiven = (kind: string, reason: string, span: Span): boolean =>
    given.some((one) => one.kind === kind && one.reason === reason && overlap(spanOf(one), span));
  const isInSummary = (stop: Span): boolean =>
    rows.some((row) => row.kind === 'no_quorum' && row.reason === 'arbiter_failed' && overlap(spanOf(row), stop));
  const stops = truth.filter((one) => one.kind === 'no_quorum' && msWithin(costlyArbiter, one) >= LAG_MS);
  const offline = visiblyOffline.filter(({ from, to }) => to - from >= CONFIRMED_MS);
  return [
    ...blamed.map(({ kind, reason, from }) =>
      violation(`${kind} from ${timeText(Date.parse(from))} is blamed on ${reason}`),
    ),
    ...stops
      .filter((stop) => !isInSummary(stop))
      .map(({ from }) => violation(`the stop from ${timeText(from)} hides the arbiter's failure`)),
    ...offline
      .filter((span) => !isGiven('no_vote', 'site_offline', span))
      .map(({ from }) => violation(`it is not said to have been offline from ${timeText(from)}`)),
  ];
};
