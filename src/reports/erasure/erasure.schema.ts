import { z } from 'zod';
import { iso } from '../../kernel/time.ts';
import { resource, time, uuid } from '../../platform/http/schemas.ts';
import type { Erased } from './erase-customer.ts';
import { ERASURE_RULES } from './rules/erasure-rules.ts';

export const erasureRequest = z
  .strictObject({
    name: z.string().max(255).describe('The customer’s name, as a safeguard against a wrong id.'),
  })
  .meta({ id: 'NewErasure' });
export type ErasureRequest = z.output<typeof erasureRequest>;

export const erasureSchema = resource('Erasure', {
  customerId: uuid,
  erasedAt: time,
  erased: z
    .record(z.string(), z.int())
    .describe('The number of rows in each table that this run deleted or overwrote.'),
  otherRuns: z
    .int()
    .describe(
      'The number of other runs of this erasure that were interrupted or ran at the same time. `erased` does not include their rows.',
    ),
  kept: z.array(z.object({ table: z.string(), because: z.string() })).describe('What is kept, and why.'),
});

const KEPT = ERASURE_RULES.flatMap((rule) =>
  rule.action === 'keep' ? [{ table: rule.table, because: rule.because }] : [],
);

export const presentErasure = (customerId: string, { rows: erased, otherRuns, at }: Erased) => ({
  customerId,
  erasedAt: iso(at),
  erased,
  otherRuns,
  kept: KEPT,
});
