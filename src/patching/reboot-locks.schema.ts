import { z } from 'zod';
import { dryRun } from '../changes/engine/records/job-requests.schema.ts';
import { nodeName } from '../inventory/clusters/clusters.schema.ts';
import type { RebootLock } from '../inventory/reboot-locks/reboot-lock.entity.ts';
import { LOCK_STATES } from '../inventory/reboot-locks/rules/known-lock.ts';
import { withIsoTimes } from '../kernel/iso-times.ts';
import { LONGEST_LOCK_MS } from '../inventory/reboot-locks/rules/states.ts';
import { MINUTE_MS } from '../kernel/time.ts';
import { by } from '../platform/http/filters.ts';
import { findingSchema, label, pageOf, pageQuery, resource, time, uuid } from '../platform/http/schemas.ts';

const owner = label
  .optional()
  .describe('Tells apart the programs that share a token. Give the same each time. The customer can read it.');

export const newLock = z
  .strictObject({
    clusterId: uuid,
    node: nodeName,
    owner,
    reboots: z.boolean().default(true).describe('false: the release does not wait for another boot id.'),
    mayStop: z
      .array(z.int().min(100))
      .max(1_000)
      .default([])
      .describe('The ids of guests that may be stopped if they cannot move. They are started again.'),
    minutes: z
      .int()
      .min(5)
      .max(LONGEST_LOCK_MS / MINUTE_MS)
      .default(60)
      .describe('After this time, the lock is overdue. It never expires.'),
    dryRun,
  })
  .meta({ id: 'NewRebootLock' });
export type NewLock = z.output<typeof newLock>;

export const lockRelease = z
  .strictObject({
    owner,
    rebooted: z.boolean().optional().describe('Replaces `reboots`, if the upgrade has turned out otherwise.'),
    withdrawn: z
      .boolean()
      .optional()
      .describe('The node was not patched. The lock keeps the finding `lock_withdrawn`.'),
  })
  .default({})
  .meta({ id: 'RebootLockRelease' });
export type LockRelease = z.output<typeof lockRelease>;

const state = z.enum(LOCK_STATES);

export const lockQuery = pageQuery.extend({ ...by.customer, ...by.cluster, ...by.state(state), ...by.period });

const guests = z.array(z.object({ id: z.int(), type: z.enum(['vm', 'ct']) }));

export const lockSchema = resource('RebootLock', {
  id: uuid,
  customerId: uuid,
  clusterId: uuid,
  nodeId: uuid,
  nodeName: z.string(),
  state: state.describe(
    'Only in `granted` may the node be upgraded or rebooted, and not while it has the finding `lock_unsafe`. `returning` becomes `released`, or `failed` if nothing was granted. Until then, no other node gets the lock.',
  ),
  tokenId: z.string().describe('Who has taken it.'),
  owner: z.string().nullable(),
  reboots: z.boolean(),
  jobId: uuid.describe('Its latest job.'),
  moved: guests.describe('The guests that Umpire itself moves away and back. HA moves its own.'),
  stopped: guests,
  findings: z.array(findingSchema).describe('Why it has failed, what it waits for, and what its owner has to do.'),
  isBroken: z.boolean().describe('A person has ended it, without evidence.'),
  version: z.int(),
  createdAt: time,
  grantedAt: time.nullable(),
  dueAt: time.describe('From then on it is overdue, which is an incident.'),
  endedAt: time.nullable(),
});
export const lockPageSchema = pageOf(lockSchema);

export const presentLock = (lock: RebootLock) => ({
  ...withIsoTimes(lock, 'createdAt', 'grantedAt', 'dueAt', 'endedAt'),
  tokenId: lock.askedBy.actor.tokenId,
  moved: lock.drain?.moved ?? [],
  stopped: lock.drain?.stopped ?? [],
  findings: [...lock.failure, ...lock.findings],
});
