import { z } from 'zod';
import { withoutVoteMs, type PresenceTimes } from '../../rules/availability.ts';
import { rankOfEvent } from '../../rules/interruptions.ts';
import {
  DAY_MS,
  iso,
  isoOrNull,
  monthName,
  monthOf,
  parseInstant,
  SECOND_MS,
  type Instant,
  type Period,
} from '../../../kernel/time.ts';
import { invalid } from '../../../kernel/refusal.ts';
import { findingSchema, resource, time, uuid } from '../../../platform/http/schemas.ts';
import { clusterEventSchema, presentClusterEvent } from '../events/cluster-events.schema.ts';
import type { AvailabilityReport, ShownInterruption } from './report-availability.ts';

const LONGEST_PERIOD_MS = 366 * DAY_MS;
const MAX_EVENTS = 20;

export const availabilityQuery = z.strictObject({
  month: z.string().optional().describe('`2026-11`, in UTC. The default is the current month.'),
  from: time.optional().describe('With `to`, instead of `month`.'),
  to: time.optional().describe('Exclusive; at most 366 days after `from`.'),
});
export type AvailabilityQuery = z.output<typeof availabilityQuery>;

/** @throws `period_invalid` or `period_too_long` */
export const periodIn = ({ month, from, to }: AvailabilityQuery, now: Instant): Period => {
  if (from === undefined && to === undefined) return monthIn(month ?? monthName(now));
  const begin = parseInstant(from ?? '');
  const end = parseInstant(to ?? '');
  if (month !== undefined || begin === null || end === null || begin >= end)
    throw invalid('period_invalid', { reason: 'no-period' });
  if (end - begin > LONGEST_PERIOD_MS) throw invalid('period_too_long');
  return { from: begin, to: end };
};

const monthIn = (text: string): Period => {
  const period = monthOf(text);
  if (!period) throw invalid('period_invalid', { reason: 'bad-month' });
  return period;
};

const seconds = z.number().min(0);

const timesSchema = z.object({ present: seconds, degraded: seconds, absent: seconds, unknown: seconds });

export const availabilitySchema = resource('Availability', {
  clusterId: uuid,
  from: time,
  to: time,
  until: time.describe('The end of the reported time: now, if the period has not ended.'),
  firstCheckAt: time
    .nullable()
    .describe(
      'When the cluster was first checked, if that was after `from`. The time before is in `seconds.unknown`; leave it out of a percentage.',
    ),
  withoutVoteSeconds: seconds.describe(
    'The time from an off-boarding until the next onboarding. It is in `seconds.unknown` too, and no interruption; leave it out of a percentage.',
  ),
  complete: z.boolean().describe('True if the whole period is covered.'),
  seconds: timesSchema.describe(
    'The time for each presence of the vote. They add up to the time from `from` to `until`.',
  ),
  maintenanceSeconds: timesSchema.describe(
    'How much of this time was covered by maintenance windows that were created before the interruption began. A lost quorum needs one with `stopsCluster`. Always 0 for `present`.',
  ),
  clusterSeconds: z
    .object({ ran: seconds, stopped: seconds, unknown: seconds })
    .describe(
      'The time in which the cluster had quorum, had none, or may have had either, from its events. They add up like `seconds`, and `unknown` includes the time before `firstCheckAt`.',
    ),
  provisional: z
    .boolean()
    .describe(
      'True if a node has not answered since something happened in the period, so the figures may still change.',
    ),
  incidentCount: z.int().describe('The number of interruptions. These are not the incidents of `/v1/incidents`.'),
  incidents: z
    .array(
      z.object({
        from: time.describe('When it began, even if that was before the period.'),
        to: time.nullable().describe('null if it did not end within the period.'),
        presence: z
          .enum(['degraded', 'absent', 'unknown'])
          .describe('The worst presence that was seen during it; `unknown` if no fault was seen.'),
        state: z.enum(['ok', 'at-risk', 'lost', 'unknown']).describe('The state at that time.'),
        findings: z
          .array(findingSchema)
          .describe('The reasons at that time; empty if the views merely expired, or only its events show it.'),
        inMaintenance: z
          .boolean()
          .describe('True if maintenance that was planned before the interruption covers all of it.'),
        seconds: seconds.describe('Within the period.'),
        maintenanceSeconds: seconds,
        stoppedSeconds: seconds.describe('How much of this time the cluster had no quorum.'),
        eventCount: z.int(),
        events: z
          .array(clusterEventSchema)
          .describe(`What happened, oldest first. If there are more than ${MAX_EVENTS} events, only the worst.`),
      }),
    )
    .describe(
      'The interruptions: continuous times without full protection, oldest first. If there are more than 500, only the last ones.',
    ),
});

const inSeconds = (ms: number): number => ms / SECOND_MS;

const presentTimes = ({ present, degraded, absent, unknown }: PresenceTimes) => ({
  present: inSeconds(present),
  degraded: inSeconds(degraded),
  absent: inSeconds(absent),
  unknown: inSeconds(unknown),
});

const presentInterruption = ({ from, to, lengthMs, maintenanceMs, stoppedMs, events, ...rest }: ShownInterruption) => ({
  ...rest,
  from: iso(from),
  to: isoOrNull(to),
  seconds: inSeconds(lengthMs),
  maintenanceSeconds: inSeconds(maintenanceMs),
  stoppedSeconds: inSeconds(stoppedMs),
  eventCount: events.length,
  events: events
    .toSorted((a, b) => rankOfEvent(b) - rankOfEvent(a))
    .slice(0, MAX_EVENTS)
    .sort((a, b) => a.from - b.from)
    .map(presentClusterEvent),
});

export const presentAvailability = (report: AvailabilityReport) => ({
  clusterId: report.clusterId,
  from: iso(report.period.from),
  to: iso(report.period.to),
  until: iso(report.until),
  firstCheckAt: isoOrNull(report.firstCheckAt),
  withoutVoteSeconds: inSeconds(withoutVoteMs(report)),
  complete: report.until === report.period.to,
  seconds: presentTimes(report.times),
  maintenanceSeconds: presentTimes(report.inMaintenance),
  clusterSeconds: {
    ran: inSeconds(report.running.ran),
    stopped: inSeconds(report.running.stopped),
    unknown: inSeconds(report.running.unknown),
  },
  provisional: report.isProvisional,
  incidentCount: report.interruptionCount,
  incidents: report.interruptions.map(presentInterruption),
});
