import { Controller, Get, Query } from '@nestjs/common';
import { presentGuests } from '../guests/guests.schema.ts';
import { PredictGuests } from '../guests/predict-guests.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { notFound } from '../kernel/refusal.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Id, Operation, Requires, TheCaller } from '../platform/http/decorators.ts';
import { AnswerWhatIf } from '../votes/serve/risk/answer-what-if.ts';
import { failureIn, presentWhatIf, whatIfQuery, type WhatIfQuery } from '../votes/serve/risk/what-if.schema.ts';
import { RefreshNodes } from '../votes/watch/refresh-nodes.ts';
import { Assess } from './assess.ts';
import { DiagnoseVote } from './diagnose-vote.ts';
import {
  arbiterDiagnosisSchema,
  diagnosedVoteSchema,
  presentDiagnosis,
  whatIfWithGuestsSchema,
} from './diagnosis.schema.ts';

@Controller('v1')
export class DiagnosisController {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly votes: DiagnoseVote,
    private readonly assess: Assess,
    private readonly nodes: RefreshNodes,
    private readonly whatIf: AnswerWhatIf,
    private readonly guests: PredictGuests,
  ) {}

  @Get('clusters/:id/vote')
  @Operation(
    'votes.get',
    'Get the vote of a cluster',
    'The state is `ok` only if the nodes and the arbiter have both confirmed it recently.',
  )
  @Requires('read')
  @Answers(
    200,
    'Whether the external vote is present, and whether the cluster would keep its quorum after another failure.',
    diagnosedVoteSchema,
  )
  async vote(@TheCaller() { scope }: Caller, @Id() id: string) {
    return this.votes.of(scope, await this.clusters.require(this.database.read, scope, id));
  }

  @Get('clusters/:id/fresh-vote')
  @Operation(
    'votes.getFresh',
    'Read the nodes, and get the vote',
    'It takes up to ten seconds. Before a reboot, require the state `ok` and an empty `notReady`.',
  )
  @Requires('read')
  @Answers(200, 'The vote as in `votes.get`, whose readings of the nodes may be a minute old.', diagnosedVoteSchema)
  async freshVote(@TheCaller() { scope }: Caller, @Id() id: string) {
    const cluster = await this.clusters.require(this.database.read, scope, id);
    await this.nodes.run(cluster);
    return this.votes.of(scope, cluster);
  }

  @Get('arbiters/:id/diagnosis')
  @Operation('arbiters.diagnosis', 'Get the diagnosis of an arbiter', 'It covers all qnetds of the arbiter.')
  @Requires('read')
  @Answers(200, 'What is broken, what that means, and what to do next.', arbiterDiagnosisSchema)
  async arbiter(@TheCaller() { scope }: Caller, @Id() id: string) {
    const arbiter = await this.arbiters.find(this.database.read, scope, id);
    if (!arbiter) throw notFound('arbiter');
    return { diagnosis: presentDiagnosis(await this.assess.arbiter(arbiter), scope) };
  }

  @Get('clusters/:id/what-if')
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
  async predict(@TheCaller() { scope }: Caller, @Id() id: string, @Query({ schema: whatIfQuery }) query: WhatIfQuery) {
    const cluster = await this.clusters.require(this.database.read, scope, id);
    const answer = await this.whatIf.run(cluster, query);
    const guests = await this.guests.afterFailure(cluster, answer, failureIn(cluster, query).down ?? []);
    return { ...presentWhatIf(answer), guests: presentGuests(guests) };
  }
}
