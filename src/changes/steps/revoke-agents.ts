import { Injectable } from '@nestjs/common';
import { RevokeAgentTokens } from '../../access/revoke-agent-tokens.ts';
import { theJob } from '../../kernel/actor.ts';
import { Database } from '../../platform/database/database.ts';
import { NewestViews } from '../../votes/newest-views.ts';
import { VotesStore } from '../../votes/votes.store.ts';
import { planned, type Step, type StepWork } from '../engine/step.ts';

interface Input {
  readonly clusterId: string;
  readonly nodeIds: readonly string[];
}

export const revokeAgents = (subject: string, input: Input) => ({
  ...planned('revoke-agents', subject, null, input),
  lasting: true,
});

/** Revokes the access of a cluster's agents at once, and deletes their reports. */
@Injectable()
export class RevokeAgents implements Step<Input> {
  readonly name = 'revoke-agents';
  readonly undo = null;

  constructor(
    private readonly database: Database,
    private readonly revoke: RevokeAgentTokens,
    private readonly votes: VotesStore,
    private readonly views: NewestViews,
  ) {}

  async do({ job, input }: StepWork<Input>): Promise<void> {
    await this.database.write(async (tx) => {
      await this.revoke.ofCluster(tx, theJob(job.id), input.clusterId);
      await this.votes.forgetReports(tx, input.nodeIds);
      tx.afterCommit(() => this.views.forgetReports(input.nodeIds));
    });
  }
}
