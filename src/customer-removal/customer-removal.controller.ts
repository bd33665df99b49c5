import { Body, Controller, Get, Post, Res } from '@nestjs/common';
import type { Response } from 'express';
import { presentApproval } from '../access/approvals/approvals.schema.ts';
import { presentJobHead } from '../changes/engine/records/jobs.schema.ts';
import type { Caller } from '../kernel/caller.ts';
import { forbidden, notFound } from '../kernel/refusal.ts';
import { covers } from '../kernel/scope.ts';
import { Clock } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Id, MayAlsoAnswer, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { isAwaited } from './continue-removal.ts';
import {
  customerPlanSchema,
  customerRemovalSchema,
  removeCustomer,
  type RemovalRequest,
} from './customer-removal.schema.ts';
import { CustomerRemovalsStore } from './customer-removals.store.ts';
import { withoutKeyNote, RequestRemoval } from './request-removal.ts';
import { WatchRemovals } from './watch-removals.ts';

/** A customer's token would delete itself halfway. */
const requireProvider = ({ scope }: Caller, customerId: string): void => {
  if (!covers(scope, customerId)) throw notFound('customer');
  if (scope.kind === 'customer') throw forbidden('forbidden', { detail: 'Only the provider can remove a customer.' });
};

@Controller('v1/customers')
export class CustomerRemovalController {
  constructor(
    private readonly database: Database,
    private readonly store: CustomerRemovalsStore,
    private readonly request: RequestRemoval,
    private readonly removals: WatchRemovals,
    private readonly clock: Clock,
  ) {}

  @Post(':id/removal')
  @Operation(
    'customers.remove',
    'Remove a customer with all that it has',
    'Off-boards and deletes its clusters, deletes its tokens, keys and receivers, retires its qnetds, and deletes it. Each part needs the approval and the access window of its single request. ' +
      'Repeating the request changes nothing, except that a removal that has stopped is planned and begun again. To stop one, cancel its job or reject its approval.',
  )
  @Requires('admin')
  @Answers(
    202,
    'The removal, which goes on by itself. If the plan of one cluster is refused: 409 with findings, and nothing was changed.',
    customerRemovalSchema,
  )
  @MayAlsoAnswer(200, 'With dryRun: the plan; nothing was changed.', customerPlanSchema)
  async remove(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: removeCustomer }) asked: RemovalRequest,
    @Res({ passthrough: true }) response: Response,
  ) {
    requireProvider(caller, id);
    if (asked.dryRun) {
      response.status(200);
      return this.request.plan(caller, id, asked);
    }
    await this.request.begin(caller, id, asked);
    this.removals.wake();
    response.setHeader('Location', `/v1/customers/${id}/removal`);
    return this.one(caller, id);
  }

  @Get(':id/removal')
  @Operation('customers.removal', 'Follow the removal of a customer', 'It can be read until the customer is erased.')
  @Requires('read')
  @Answers(200, 'The latest removal.', customerRemovalSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    requireProvider(caller, id);
    const removal = await this.store.find(this.database.read, id);
    if (!removal) throw notFound('removal');
    const { state, deletedClusters, leftOnHosts, findings } = removal;
    const { approvals, jobs } = await this.store.requestsOf(this.database.read, removal);
    const now = this.clock.now();
    return {
      customerId: id,
      state,
      jobs: jobs.map(presentJobHead).map(withoutKeyNote),
      approvals: approvals.filter((one) => isAwaited(one, now)).map((one) => presentApproval(caller.scope, one, now)),
      deletedClusters,
      leftOnHosts,
      findings,
    };
  }
}
