import { Controller, Inject, Param, Post } from '@nestjs/common';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { Answers, LocatedIn, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { type Caller } from '../../kernel/caller.ts';
import { idParam } from '../../platform/http/schemas.ts';
import { approvalSchema, presentApproval } from './approvals.schema.ts';
import { WaiveApprovals } from './waive-approvals.ts';

@Controller('v1/customers')
export class WaiverController {
  constructor(
    private readonly waiveApprovals: WaiveApprovals,
    @Inject(CLOCK) private readonly clock: Clock,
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
  async waive(@TheCaller() caller: Caller, @Param({ schema: idParam }) { id }: { id: string }) {
    const approval = await this.waiveApprovals.ask(caller, id);
    return presentApproval(caller.scope, approval, this.clock.now());
  }
}
