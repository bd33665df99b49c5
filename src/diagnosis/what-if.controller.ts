import { Controller, Get, Query } from '@nestjs/common';
import { presentGuests } from '../guests/guests.schema.ts';
import { PredictGuests } from '../guests/predict-guests.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { type Caller } from '../kernel/caller.ts';
import { AnswerWhatIf } from '../votes/serve/risk/answer-what-if.ts';
import { failureIn, presentWhatIf, whatIfQuery, type WhatIfQuery } from '../votes/serve/risk/what-if.schema.ts';
import { whatIfWithGuestsSchema } from './diagnosis.schema.ts';

@Controller('v1/clusters/:id/what-if')
export class WhatIfController {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly whatIf: AnswerWhatIf,
    private readonly guests: PredictGuests,
  ) {}

  @Get()
  @Operation(
    'votes.whatIf',
    'Ask what a failure would do',
    'Name the nodes that fail, whether the arbiter does, and how the network is split. The answer starts from the cluster as it is now.',
  )
  @Requires('read')
  @Answers(
    200,
    'Who would stay quorate, and why, and which guests would restart. This is calculated from the newest readings.',
    whatIfWithGuestsSchema,
  )
  async answer(@TheCaller() { scope }: Caller, @Id() id: string, @Query({ schema: whatIfQuery }) query: WhatIfQuery) {
    const cluster = await this.clusters.require(this.database.read, scope, id);
    const answer = await this.whatIf.run(cluster, query);
    const guests = await this.guests.afterFailure(cluster, answer, failureIn(cluster, query).down ?? []);
    return { ...presentWhatIf(answer), guests: presentGuests(guests) };
  }
}
