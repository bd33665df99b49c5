import { Body, Controller, Post } from '@nestjs/common';
import type { Caller } from '../kernel/caller.ts';
import { Answers, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { AddStandby } from './add-standby.ts';
import { addedStandbySchema, newStandby, type NewStandby } from './standby.schema.ts';

@Controller('v1/standby')
export class StandbyController {
  constructor(private readonly add: AddStandby) {}

  @Post()
  @Operation(
    'standby.add',
    'Give Umpire’s own server a standby',
    'The host becomes the standby of the arbiter on this server, and gets a stopped copy of Umpire. `fleet.summary` shows the progress.',
  )
  @Requires('admin')
  @Answers(202, 'The Umpire on that host is stopped, and the copies are being made.', addedStandbySchema)
  async create(@TheCaller() caller: Caller, @Body({ schema: newStandby }) body: NewStandby) {
    const { standby, findings } = await this.add.run(caller, body);
    return { arbiterId: standby.id, name: standby.name, findings };
  }
}
