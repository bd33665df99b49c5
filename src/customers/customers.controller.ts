import { Body, Controller, Delete, Get, Param, Patch, Post, Query, Res } from '@nestjs/common';
import type { Response } from 'express';
import type { z } from 'zod';
import { Database } from '../platform/database/database.ts';
import { mapPage } from '../platform/database/page.ts';
import {
  Answers,
  AnswersRepeat,
  Id,
  IfMatch,
  LocatedIn,
  Operation,
  Requires,
  statusOf,
  TheCaller,
} from '../platform/http/decorators.ts';
import type { Caller } from '../kernel/caller.ts';
import { pageRequest, presentPage } from '../platform/http/schemas.ts';
import { notFound } from '../kernel/refusal.ts';
import {
  customerChange,
  customerPageSchema,
  customerSchema,
  newCustomer,
  presentCustomer,
  refParams,
  customerQuery,
  type CustomerChange,
  type NewCustomer,
} from './customers.schema.ts';
import { CustomersStore, type CustomerWithRefs } from './customers.store.ts';
import { Customers } from './customers.ts';

@Controller('v1/customers')
export class CustomersController {
  constructor(
    private readonly database: Database,
    private readonly store: CustomersStore,
    private readonly customers: Customers,
  ) {}

  @Post()
  @Operation(
    'customers.create',
    'Add a customer',
    'A customer owns clusters. By default it gets a qnetd and a CA of its own on each arbiter.',
  )
  @Requires('admin')
  @Answers(201, 'The customer.', customerSchema)
  @AnswersRepeat('name, and no references that tell them apart,', customerSchema)
  @LocatedIn('/v1/customers')
  async create(
    @TheCaller() caller: Caller,
    @Body({ schema: newCustomer }) body: NewCustomer,
    @Res({ passthrough: true }) response: Response,
  ) {
    const customer = await this.customers.register(caller, body);
    response.status(statusOf(customer));
    return this.present(caller, customer);
  }

  @Get()
  @Operation('customers.list', 'List customers', 'To find one by its name, use `search.find`.')
  @Requires('read')
  @Answers(200, 'The customers, newest first.', customerPageSchema)
  async list(@TheCaller() caller: Caller, @Query({ schema: customerQuery }) query: z.output<typeof customerQuery>) {
    const page = await this.store.page(this.database.read, caller.scope, query, pageRequest(query));
    const findingsOf = await this.customers.duplicates(caller, page.items);
    return presentPage(mapPage(page, (customer) => presentCustomer(caller.scope, customer, findingsOf(customer))));
  }

  @Get('by-ref/:system/:id')
  @Operation(
    'customers.getByRef',
    'Find a customer by an external reference',
    'Uses the id that the customer has in your ticket system or inventory.',
  )
  @Requires('read')
  @Answers(200, 'The customer with this id in another system.', customerSchema)
  async byRef(@TheCaller() caller: Caller, @Param({ schema: refParams }) ref: z.output<typeof refParams>) {
    const customer = await this.store.findByRef(this.database.read, caller.scope, ref);
    if (!customer) throw notFound('customer');
    return this.present(caller, customer);
  }

  @Get(':id')
  @Operation('customers.get', 'Get a customer', 'Includes its references in other systems.')
  @Requires('read')
  @Answers(200, 'The customer.', customerSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    return this.present(caller, await this.store.require(this.database.read, caller.scope, id));
  }

  @Patch(':id')
  @Operation(
    'customers.update',
    'Change a customer',
    'Fields that you leave out keep their values. `externalRefs` replaces the whole list.',
  )
  @Requires('admin')
  @Answers(200, 'The customer as it is now.', customerSchema)
  async change(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @IfMatch() ifMatch: string | undefined,
    @Body({ schema: customerChange }) change: CustomerChange,
  ) {
    return this.present(caller, await this.customers.change(caller, id, ifMatch, change));
  }

  @Delete(':id')
  @Operation(
    'customers.delete',
    'Delete a customer',
    'Refused while it has anything else. The findings name each kind, with the `ids`. `customers.remove` removes it with all of that.',
  )
  @Requires('admin')
  @Answers(204, 'The customer was deleted. Its history stays until you erase it with POST …/erasure.')
  async remove(@TheCaller() caller: Caller, @Id() id: string, @IfMatch() ifMatch: string | undefined): Promise<void> {
    await this.customers.delete(caller, id, ifMatch);
  }

  private async present(caller: Caller, customer: CustomerWithRefs) {
    const findingsOf = await this.customers.duplicates(caller, [customer]);
    const removability = await this.customers.removability(caller, customer);
    return { ...presentCustomer(caller.scope, customer, findingsOf(customer)), ...removability };
  }
}
