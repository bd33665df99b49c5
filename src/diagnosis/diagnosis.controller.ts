import { Controller, Get, Param } from '@nestjs/common';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { notFound } from '../kernel/refusal.ts';
import type { Scope } from '../kernel/scope.ts';
import { Database } from '../platform/database/database.ts';
import { Answers, Operation } from '../platform/http/answers.ts';
import { TheCaller } from '../platform/http/caller.ts';
import { Requires } from '../platform/http/requires.ts';
import { idParam } from '../platform/http/schemas.ts';
import { JudgeVotes } from '../votes/judge-votes.ts';
import { evaluateLines } from '../votes/lines/rules/line.ts';
import type { VoteState } from '../votes/rules/vote-state.ts';
import { presentVote } from '../votes/votes.schema.ts';
import { VotesStore } from '../votes/votes.store.ts';
import { WatchRegistered } from '../votes/watch-registered.ts';
import { Assess } from './assess.ts';
import { arbiterDiagnosisSchema, diagnosedVoteSchema, presentDiagnosis } from './diagnosis.schema.ts';
import { concernsAnyCluster } from './rules/assess-cluster.ts';
import type { Diagnosis } from './rules/diagnosis.ts';

@Controller('v1')
export class DiagnosisController {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly votes: VotesStore,
    private readonly judge: JudgeVotes,
    private readonly watch: WatchRegistered,
    private readonly assess: Assess,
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
    'Whether the external vote is present, and whether the cluster would survive another failure.',
    diagnosedVoteSchema,
  )
  async vote(@TheCaller() { scope }: Caller, @Param({ schema: idParam }) { id }: { id: string }) {
    const cluster = await this.clusters.demand(this.database.read, scope, id);
    if (cluster.state !== 'onboarded') {
      const found = await this.judge.stateOf(cluster, await this.watch.onRequest(cluster));
      const diagnosis = concernsAnyCluster(found.findings) ? await this.diagnose(cluster, found, scope) : null;
      return { ...presentVote(found, null), lines: [], diagnosis };
    }
    const { vote } = await this.judge.judge(cluster);
    const known = await this.votes.findState(this.database.read, scope, id);
    // Views may have expired since the last judgement, so the state may differ from the stored one.
    const since = known?.state === vote.state ? known.since : null;
    const lines = evaluateLines(cluster.nodes, known?.lines);
    return { ...presentVote(vote, since), lines, diagnosis: await this.diagnose(cluster, vote, scope) };
  }

  @Get('arbiters/:id/diagnosis')
  @Operation('arbiters.diagnosis', 'Get the diagnosis of an arbiter', 'It covers all qnetds of the arbiter.')
  @Requires('read')
  @Answers(200, 'What is broken, what that means, and what to do next.', arbiterDiagnosisSchema)
  async arbiter(@TheCaller() { scope }: Caller, @Param({ schema: idParam }) { id }: { id: string }) {
    const arbiter = await this.arbiters.find(this.database.read, scope, id);
    if (!arbiter) throw notFound('arbiter');
    return { diagnosis: presentDiagnosis(await this.assess.arbiter(arbiter), scope) };
  }

  private async diagnose(cluster: ClusterWithNodes, vote: VoteState, scope: Scope): Promise<Diagnosis | null> {
    const assessments = await this.assess.clusters([{ cluster, vote: { ...vote, arbiterVote: vote.arbiter.vote } }]);
    return presentDiagnosis(assessments.get(cluster.id), scope);
  }
}
