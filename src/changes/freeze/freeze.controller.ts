import { Body, Controller, Delete, Get, Post } from '@nestjs/common';
import { Database } from '../../platform/database/database.ts';
import { Answers, IfMatch, Operation, Requires, TheCaller } from '../../platform/http/decorators.ts';
import { type Caller } from '../../kernel/caller.ts';
import { freezeSchema, newFreeze, presentFreeze, type NewFreeze } from './freeze.schema.ts';
import { FreezeStore } from './freeze.store.ts';
import { FreezeSwitch } from './freeze-switch.ts';

@Controller('v1/freeze')
export class FreezeController {
  constructor(
    private readonly database: Database,
    private readonly freezes: FreezeStore,
    private readonly freezeSwitch: FreezeSwitch,
  ) {}

  @Post()
  @Operation('freeze.set', 'Stop all jobs', 'The emergency stop. Votes continue, and are still watched.')
  @Requires('admin')
  @Answers(
    200,
    'The change freeze has begun: within a second, Umpire no longer works on any host. If there already was one, nothing changes.',
    freezeSchema,
  )
  async freeze(@TheCaller() caller: Caller, @Body({ schema: newFreeze }) { reason }: NewFreeze) {
    return presentFreeze(await this.freezeSwitch.freeze(caller, reason), caller.scope);
  }

  @Get()
  @Operation('freeze.get', 'Get the state of the change freeze', 'A start from a restored backup begins one too.')
  @Requires('read')
  @Answers(200, 'Whether a change freeze is in force, and why.', freezeSchema)
  async one(@TheCaller() { scope }: Caller) {
    return presentFreeze(await this.freezes.find(this.database.read), scope);
  }

  @Delete()
  @Operation('freeze.release', 'End the change freeze', 'Cancel the queued jobs that you no longer want first.')
  @Requires('admin')
  @Answers(
    204,
    'It has ended: queued jobs continue by themselves; frozen jobs continue when they are retried or undone.',
  )
  async release(@TheCaller() caller: Caller, @IfMatch() ifMatch: string | undefined): Promise<void> {
    await this.freezeSwitch.release(caller, ifMatch);
  }
}
