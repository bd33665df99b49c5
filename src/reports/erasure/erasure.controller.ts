import { Body, Controller, HttpCode, Param, Post } from '@nestjs/common';
import { CustomersStore } from '../../customers/customers.store.ts';
import { requireApprovalsWaived } from '../../customers/requires-approval.ts';
import { Database } from '../../platform/database/database.ts';
import { Answers, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { type Caller } from '../../kernel/caller.ts';
import { idParam } from '../../platform/http/schemas.ts';
import { EraseCustomer } from './erase-customer.ts';
import { erasureRequest, erasureSchema, presentErasure, type ErasureRequest } from './erasure.schema.ts';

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
    @Param({ schema: idParam }) { id }: { id: string },
    @Body({ schema: erasureRequest }) { name }: ErasureRequest,
  ) {
    const customer = await this.customers.find(this.database.read, caller.scope, id);
    if (customer) requireApprovalsWaived(customer);
    return presentErasure(id, await this.eraseCustomer.run(caller, id, name));
  }
}
