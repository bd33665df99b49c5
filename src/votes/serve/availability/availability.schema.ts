import { z } from 'zod';
import type { PresenceTimes } from '../../rules/availability.ts';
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
import { findingSchema, time, uuid } from '../../../platform/http/schemas.ts';
import type { AvailabilityReport } from './report-availability.ts';
import { resource } from '../../../platform/http/resource.ts';

const LONGEST_PERIOD_MS = 366 * DAY_MS;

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
  complete: z.boolean().describe('True if the whole period is covered.'),
  seconds: timesSchema.describe(
    'The time for each presence of the vote. They add up to the time from `from` to `until`.',
  ),
  maintenanceSeconds: timesSchema.describe(
    'How much of this time was covered by maintenance windows that were created before the interruption began. Always 0 for `present`.',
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
        findings: z.array(findingSchema).describe('The reasons at that time; empty if the views merely expired.'),
        inMaintenance: z
          .boolean()
          .describe('True if maintenance that was planned before the interruption covers all of it.'),
        seconds: seconds.describe('Within the period.'),
        maintenanceSeconds: seconds,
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

export const presentAvailability = (report: AvailabilityReport) => ({
  clusterId: report.clusterId,
  from: iso(report.period.from),
  to: iso(report.period.to),
  until: iso(report.until),
  firstCheckAt: isoOrNull(report.firstCheckAt),
  complete: report.until === report.period.to,
  seconds: presentTimes(report.times),
  maintenanceSeconds: presentTimes(report.inMaintenance),
  incidentCount: report.interruptionCount,
  incidents: report.interruptions.map(({ from, to, lengthMs, maintenanceMs, ...interruption }) => ({
    ...interruption,
    from: iso(from),
    to: to === null ? null : iso(to),
    seconds: inSeconds(lengthMs),
    maintenanceSeconds: inSeconds(maintenanceMs),
  })),
});
