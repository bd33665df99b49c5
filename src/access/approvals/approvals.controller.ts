import { Body, Controller, Get, Post, Query } from '@nestjs/common';
import type { z } from 'zod';
import { Clock } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { mapPage } from '../../platform/database/page.ts';
import { Answers, Id, Operation, Requires, TheCaller, LocatedIn } from '../../platform/http/decorators.ts';
import type { Caller } from '../../kernel/caller.ts';
import { pageRequest, presentPage } from '../../platform/http/schemas.ts';
import { approvalPageSchema, approvalQuery, approvalSchema, presentApproval, rejection } from './approvals.schema.ts';
import { ApprovalsStore } from './approvals.store.ts';
import { DecideApproval } from './decide-approval.ts';
import { WaiveApprovals } from './waive-approvals.ts';

@Controller('v1')
export class ApprovalsController {
  constructor(
    private readonly database: Database,
    private readonly approvals: ApprovalsStore,
    private readonly decideApproval: DecideApproval,
    private readonly waiveApprovals: WaiveApprovals,
    private readonly clock: Clock,
  ) {}

  @Get('approvals')
  @Operation('approvals.list', 'List approvals', 'Filter by `state=awaiting` to see what needs a decision.')
  @Requires('read')
  @Answers(200, 'The approvals, newest first.', approvalPageSchema)
  async list(@TheCaller() { scope }: Caller, @Query({ schema: approvalQuery }) query: z.output<typeof approvalQuery>) {
    const now = this.clock.now();
    const page = await this.approvals.page(this.database.read, scope, query, now, pageRequest(query));
    return presentPage(mapPage(page, (approval) => presentApproval(scope, approval, now)));
  }

  @Get('approvals/:id')
  @Operation('approvals.get', 'Get an approval', 'Shows who asked for what, and the plan that would run.')
  @Requires('read')
  @Answers(200, 'The approval with its plan.', approvalSchema)
  async one(@TheCaller() caller: Caller, @Id() id: string) {
    const approval = await this.approvals.require(this.database.read, caller.scope, id);
    const shown = presentApproval(caller.scope, approval, this.clock.now());
    if (shown.state !== 'awaiting') return shown;
    return { ...shown, obstacle: (await this.decideApproval.obstacleFor(caller, approval))?.asFinding('approval') };
  }

  @Post('approvals/:id/approve')
  @Operation('approvals.approve', 'Approve a job', 'The job or campaign gets the id of the approval.')
  @Requires('operate')
  @Answers(
    200,
    'The job was approved and has begun. 403 if you requested it yourself; 409 `plan_changed` if the plan has changed, and then nothing is done.',
    approvalSchema,
  )
  async approve(@TheCaller() caller: Caller, @Id() id: string) {
    return presentApproval(caller.scope, await this.decideApproval.approve(caller, id), this.clock.now());
  }

  @Post('approvals/:id/reject')
  @Operation('approvals.reject', 'Reject a job', 'Nothing is changed on any host.')
  @Requires('operate')
  @Answers(200, 'The job was rejected. The person who requested it can also reject it.', approvalSchema)
  async reject(
    @TheCaller() caller: Caller,
    @Id() id: string,
    @Body({ schema: rejection }) { reason }: z.output<typeof rejection>,
  ) {
    return presentApproval(caller.scope, await this.decideApproval.reject(caller, id, reason), this.clock.now());
  }

  @Post('customers/:id/waive-approvals')
  @Operation(
    'customers.waiveApprovals',
    'Ask to switch off approvals for a customer',
    'One person alone cannot switch them off.',
  )
  @Requires('admin')
  @Answers(
    201,
    'After a second person has approved this, `requiresApproval` is switched off. Until then nothing changes.',
    approvalSchema,
  )
  @LocatedIn('/v1/approvals')
  async waive(@TheCaller() caller: Caller, @Id() id: string) {
    const approval = await this.waiveApprovals.ask(caller, id);
    return presentApproval(caller.scope, approval, this.clock.now());
  }
}
