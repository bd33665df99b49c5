import { Body, Controller, HttpCode, Post } from '@nestjs/common';
import { z } from 'zod';
import { CustomersStore } from '../../customers/customers.store.ts';
import { requireApprovalsWaived } from '../../customers/requires-approval.ts';
import type { Caller } from '../../kernel/caller.ts';
import { iso } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { resource, time, uuid } from '../../platform/http/schemas.ts';
import { EraseCustomer } from './erase-customer.ts';
import { ERASURE_RULES } from './rules/erasure-rules.ts';

const erasureRequest = z
  .strictObject({
    name: z.string().max(255).describe('The customer’s name, as a safeguard against a wrong id.'),
  })
  .meta({ id: 'NewErasure' });
type ErasureRequest = z.output<typeof erasureRequest>;

const erasureSchema = resource('Erasure', {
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

@Controller('v1/customers')
export class ErasureController {
  constructor(
    private readonly database: Database,
    private readonly customers: CustomersStore,
    private readonly eraseCustomer: EraseCustomer,
  ) {}

  @Post(':id/erasure')
  @Operation(
    'customers.erase',
    'Erase the history of a customer',
    "For a request to be forgotten. Repeat the customer's name to confirm.",
  )
  @HttpCode(200)
  @Requires('admin')
  @Answers(200, 'What was erased and what is kept. This cannot be undone.', erasureSchema)
  async erase(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: erasureRequest }) { name }: ErasureRequest,
  ) {
    const customer = await this.customers.find(this.database.read, caller.scope, id);
    if (customer) requireApprovalsWaived(customer);
    const { erased, otherRuns, at } = await this.eraseCustomer.run(caller, id, name);
    return { customerId: id, erasedAt: iso(at), erased, otherRuns, kept: KEPT };
  }
}
