import { Controller, Post } from '@nestjs/common';
import { Clock } from '../../kernel/time.ts';
import { Answers, Id, LocatedIn, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { type Caller } from '../../kernel/caller.ts';
import { approvalSchema, presentApproval } from './approvals.schema.ts';
import { WaiveApprovals } from './waive-approvals.ts';

@Controller('v1/customers')
export class WaiverController {
  constructor(
    private readonly waiveApprovals: WaiveApprovals,
    private readonly clock: Clock,
  ) {}

  @Post(':id/waive-approvals')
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
