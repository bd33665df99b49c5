import { z } from 'zod';
import { withIsoTimes } from '../kernel/iso-times.ts';
import { NOTICE_EVENTS } from '../kernel/notice.ts';
import { isoOrNull } from '../kernel/time.ts';
import { by } from '../platform/http/filters.ts';
import { findingSchema, pageOf, pageQuery, resource, time, uuid } from '../platform/http/schemas.ts';
import type { DeliveryWithLog } from './deliveries.ts';
import { canRedeliver } from './rules/retry.ts';

const state = z.enum(['pending', 'delivered', 'failed', 'cancelled']);

export const deliveryParams = z.strictObject({ id: uuid, deliveryId: uuid });
export const deliveryQuery = pageQuery.extend({ ...by.state(state), ...by.period });

export const deliverySchema = resource('Delivery', {
  id: uuid,
  noticeId: uuid.describe('The `webhook-id` of the message, the same in every attempt.'),
  event: z.enum(NOTICE_EVENTS),
  sequence: z.int().describe('Counts the notices for this receiver.'),
  state,
  attempts: z.int().describe('Attempts since the delivery was created or last sent again.'),
  nextAttemptAt: time.nullable().describe('null during an attempt and after the delivery has ended.'),
  canRedeliver: z.boolean().describe('Whether it has ended, or has failed and waits for a retry.'),
  createdAt: time,
  endedAt: time.nullable(),
  log: z.array(
    z.object({
      at: time,
      durationMs: z.int(),
      status: z.int().nullable().describe('HTTP or SMTP status; null if there was no answer.'),
      answer: z.string().describe('The beginning of the answer.'),
      finding: findingSchema.nullable().describe('Why the attempt failed.'),
    }),
  ),
});
export const deliveryPageSchema = pageOf(deliverySchema);

export const presentDelivery = (delivery: DeliveryWithLog) => ({
  ...withIsoTimes(delivery, 'createdAt', 'endedAt'),
  nextAttemptAt: delivery.claim === null ? isoOrNull(delivery.dueAt) : null,
  canRedeliver: canRedeliver(delivery),
  log: delivery.log.map((attempt) => withIsoTimes(attempt, 'at')),
});
