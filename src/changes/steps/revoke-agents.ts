import { RevokeAgentTokens } from '../../access/revoke-agent-tokens.ts';
import { jobStep, type StepWork } from '../engine/step.ts';
import { theJob } from '../../kernel/actor.ts';
import { Database } from '../../platform/database/database.ts';
import { NewestViews } from '../../votes/store/newest-views.ts';
import { VotesStore } from '../../votes/store/votes.store.ts';

interface Input {
  readonly clusterId: string;
  readonly nodeIds: readonly string[];
}

/** Revokes the access of a cluster's agents at once, and deletes their reports. */
export const revokeAgents = jobStep({
  name: 'revoke-agents',
  title: 'Revoke the tokens of the agents',
  needsNoWindow: true,
  lasting: true,
  uses: { database: Database, revoke: RevokeAgentTokens, votes: VotesStore, views: NewestViews },

  async do({ job, input }: StepWork<Input>, { database, revoke, votes, views }): Promise<void> {
    await database.write(async (tx) => {
      await revoke.ofCluster(tx, theJob(job.id), input.clusterId);
      await votes.forgetReports(tx, input.nodeIds);
      tx.afterCommit(() => views.forgetReports(input.nodeIds));
    });
  },

  undo: null,
});
