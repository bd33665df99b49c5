import { z } from 'zod';
import { ONE_SUBJECT } from '../../platform/invalid-field.ts';
import { pageOf, pageQuery, resource, time, uuid } from '../../platform/http/schemas.ts';
import { withIsoTimes } from '../../kernel/iso-times.ts';
import type { Subject } from './find-subject.ts';
import type { MaintenanceWindowRow } from './maintenance-window.entity.ts';
import { reasonFor, WITHHELD } from '../../kernel/own-words.ts';
import type { Scope } from '../../kernel/scope.ts';
import { by } from '../../platform/http/filters.ts';
import { EFFECTS, WINDOW_STATES } from './rules/window.ts';

export const subjects = { customerId: uuid.optional(), clusterId: uuid.optional(), arbiterId: uuid.optional() };

export const countSubjects = ({ customerId, clusterId, arbiterId }: Partial<Subject>): number =>
  [customerId, clusterId, arbiterId].filter((id) => id !== undefined).length;

const STOPS =
  'The whole cluster stops. Only then is a lost quorum excused, or a guest that stays down. It has no effect for an arbiter.';
const RENEWALS = 'Renewals may begin in it, whatever the schedules say. Otherwise routine ones wait for its end.';

export const newWindow = z
  .strictObject({
    ...subjects,
    from: time,
    to: time.describe('Exclusive; at most 30 days after `from`, and in the future.'),
    reason: z
      .string()
      .trim()
      .min(1)
      .max(500)
      .describe('What work is planned, for readers of the history. No customer reads the provider’s.'),
    stopsCluster: z.boolean().optional().describe(`${STOPS} False by default.`),
    allowsRenewals: z.boolean().optional().describe(`${RENEWALS} False by default.`),
  })
  .refine((body) => countSubjects(body) === 1, {
    error: 'must name exactly one of customerId, clusterId and arbiterId',
    params: ONE_SUBJECT,
  })
  .meta({ id: 'NewMaintenanceWindow' });
export type NewWindow = z.output<typeof newWindow>;

export const bySubject = { ...by.customer, ...by.cluster, arbiterId: uuid.optional() };
export const windowQuery = pageQuery.extend({ ...bySubject, ...by.state(z.enum(WINDOW_STATES)), ...by.period });

export const shownReason = z
  .string()
  .describe(`For a customer’s token, "${WITHHELD}" in place of the provider’s words.`);

export const windowSchema = resource('MaintenanceWindow', {
  id: uuid,
  customerId: uuid
    .nullable()
    .describe('The customer that it belongs to; null for the maintenance window of an arbiter.'),
  clusterId: uuid.nullable(),
  arbiterId: uuid.nullable(),
  from: time,
  to: time,
  reason: shownReason,
  stopsCluster: z.boolean().describe(STOPS),
  allowsRenewals: z.boolean().describe(RENEWALS),
  effect: z.string().describe('For people: what raises no alert in it, and what still does.'),
  haNode: z
    .string()
    .nullable()
    .describe('Set if Umpire has opened it, because this node has the reboot lock, or is in HA’s maintenance mode.'),
  lockId: uuid.nullable().describe('That reboot lock.'),
  version: z.int(),
  createdAt: time.describe('The maintenance window excuses only outages that began after this.'),
});
export const windowPageSchema = pageOf(windowSchema);

export const presentWindow = (scope: Scope, { haRequest: _, ...window }: MaintenanceWindowRow) => ({
  ...withIsoTimes(window, 'from', 'to', 'createdAt'),
  effect: window.arbiterId ? EFFECTS.ofArbiter : window.stopsCluster ? EFFECTS.ofWhole : EFFECTS.ofPart,
  // Umpire itself has written the reason of a window for a node.
  reason: window.haNode === null ? reasonFor(scope, window) : window.reason,
});
