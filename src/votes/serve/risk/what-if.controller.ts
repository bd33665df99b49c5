import { Controller, Get, Param, Query } from '@nestjs/common';
import { Answers, Operation } from '../../../platform/http/answers.ts';
import { TheCaller } from '../../../platform/http/caller.ts';
import { type Caller } from '../../../kernel/caller.ts';
import { Requires } from '../../../platform/http/requires.ts';
import { idParam } from '../../../platform/http/schemas.ts';
import { AnswerWhatIf } from './answer-what-if.ts';
import { presentWhatIf, whatIfQuery, whatIfSchema, type WhatIfQuery } from './what-if.schema.ts';

@Controller('v1/clusters/:id/what-if')
export class WhatIfController {
  constructor(private readonly whatIf: AnswerWhatIf) {}

  @Get()
  @Operation(
    'votes.whatIf',
    'Ask what a failure would do',
    'Name the nodes that fail, whether the arbiter does, and how the network is split. The answer starts from the cluster as it is now.',
  )
  @Requires('read')
  @Answers(200, 'Who would stay quorate, and why. This is calculated from the newest readings.', whatIfSchema)
  async answer(
    @TheCaller() caller: Caller,
    @Param({ schema: idParam }) { id }: { id: string },
    @Query({ schema: whatIfQuery }) query: WhatIfQuery,
  ) {
    return presentWhatIf(await this.whatIf.run(caller, id, query));
  }
}
