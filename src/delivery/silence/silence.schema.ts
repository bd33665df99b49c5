import { z } from 'zod';
import { actionSchema } from '../../platform/http/schemas.ts';
import { SILENCE_REASONS } from './rules/silence.ts';

const silenceSchema = z
  .object({
    reason: z.enum(SILENCE_REASONS),
    subject: z.string().nullable().describe('The receiver or the alert rule that the reason is about.'),
    customers: z
      .object({ count: z.int(), first: z.string().describe('The name of the one that the reason is about.') })
      .nullable()
      .describe('The customers that are affected; null if all are.'),
    message: z.string(),
    action: actionSchema,
  })
  .meta({ id: 'Silence' });

export const notificationsStateSchema = z.object({
  hasMailServer: z.boolean(),
  silence: silenceSchema
    .nullable()
    .describe('Why nobody would hear of a lost vote; null if somebody would, and for a customer’s token.'),
});
