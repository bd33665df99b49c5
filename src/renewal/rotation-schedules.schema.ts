import { z } from 'zod';
import { ONE_SUBJECT } from '../platform/invalid-field.ts';
import { subjects, countSubjects, shownReason, bySubject } from '../inventory/maintenance/maintenance.schema.ts';
import { nextOpening } from '../kernel/schedule.ts';
import type { Instant } from '../kernel/time.ts';
import { readSchedule } from '../platform/clock/cron.ts';
import { pageOf, pageQuery, resource, time, uuid } from '../platform/http/schemas.ts';
import type { RotationSchedule } from './rotation-schedules.store.ts';
import { reasonFor } from '../kernel/own-words.ts';
import type { Scope } from '../kernel/scope.ts';
import { valuesAsShown } from '../audit/rules/values.ts';
import { withIsoTimes } from '../kernel/iso-times.ts';

const fields = {
  cron: z
    .string()
    .describe(
      'Five fields: minute, hour, day of the month, month, day of the week. `30 2 * * 6` is every Saturday at 02:30.',
    ),
  timeZone: z
    .string()
    .describe(
      'An IANA time zone such as Europe/Paris. A time that daylight saving skips begins right after the gap; a time that occurs twice begins once.',
    ),
  durationMinutes: z.int().describe('For how long renewals may begin each time: 15 minutes to a week.'),
  reason: z
    .string()
    .trim()
    .min(1)
    .max(500)
    .describe('Why at this time, for other readers. No customer reads the provider’s.'),
};

export const newSchedule = z
  .strictObject({ ...subjects, ...fields })
  .refine((body) => countSubjects(body) <= 1, {
    error: 'must name at most one of customerId, clusterId and arbiterId; without any it applies to everything',
    params: ONE_SUBJECT,
  })
  .meta({ id: 'NewRotationSchedule' });
export type NewSchedule = z.output<typeof newSchedule>;

export const scheduleQuery = pageQuery.extend(bySubject);

export const scheduleSchema = resource('RotationSchedule', {
  id: uuid,
  customerId: uuid
    .nullable()
    .describe('The customer that it belongs to; null for an arbiter’s schedule and for the general one.'),
  clusterId: uuid.nullable(),
  arbiterId: uuid.nullable(),
  ...fields,
  reason: shownReason,
  nextAt: time.nullable().describe('When renewals may next begin.'),
  version: z.int(),
  createdAt: time,
});
export const schedulePageSchema = pageOf(scheduleSchema);

export const presentSchedule = (scope: Scope, schedule: RotationSchedule, now: Instant) => {
  const read = readSchedule(schedule);
  const { durationMinutes } = schedule;
  const nextAt = read.ok ? nextOpening([{ recurrence: read.value, durationMinutes }], now) : null;
  return withIsoTimes({ ...schedule, reason: reasonFor(scope, schedule), nextAt }, 'nextAt', 'createdAt');
};

export const scheduleValues = valuesAsShown(scheduleSchema, (schedule: RotationSchedule) => schedule, ['reason']);
