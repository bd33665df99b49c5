import { AgentTokensStore } from '../../../access/agent-tokens.store.ts';
import { GrantAgentToken } from '../../../access/grant-agent-token.ts';
import { RevokeAgentTokens } from '../../../access/revoke-agent-tokens.ts';
import { mintToken } from '../../../access/token-text.ts';
import { hostStep, StepFailure, type HostStepWork } from '../../engine/step.ts';
import { AGENT, SCRIPTS } from '../../../corosync/scripts.ts';
import { theJob } from '../../../kernel/actor.ts';
import { error } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';

interface Input {
  readonly clusterId: string;
  readonly customerId: string;
  /** The URL that the agent reports to. */
  readonly url: string;
}

interface Output {
  readonly tokenId: string;
}

/**
 * Installs the agent on a node with a token of its own. The token is created here, sent to the node with the script, and stored only as a
 * hash. If the step runs again, a new token replaces the first one. The token becomes valid only once it is on the node, so a runner that
 * lost its lease, and is refused there, grants nothing.
 */
export const installAgent = hostStep({
  name: 'install-agent',
  title: 'Install the agent',
  undoTitle: 'Remove it, and revoke its token',
  uses: { database: Database, tokens: AgentTokensStore, grant: GrantAgentToken, revoke: RevokeAgentTokens },

  async do(
    { job, host, hostId: nodeId, input }: HostStepWork<Input, Output>,
    { database, tokens, grant },
  ): Promise<Output> {
    const before = await tokens.ofNode(database.read, EVERYTHING, nodeId);
    const minted = mintToken();
    await host().change(SCRIPTS.installAgent, {
      args: [input.url],
      payload: { PAYLOAD_AGENT: AGENT.text, PAYLOAD_TOKEN: minted.text },
    });
    const { clusterId, customerId } = input;
    await grant.run(theJob(job.id), { nodeId, clusterId, customerId }, minted, before);
    return { tokenId: minted.id };
  },

  /** Revoke the access first, because removing the agent may fail. */
  async undo({ job, host, hostId }: HostStepWork<Input, Output>, { database, revoke }): Promise<void> {
    await database.write((tx) => revoke.ofNode(tx, theJob(job.id), hostId));
    await host().change(SCRIPTS.removeAgent);
  },
});

/** The agent reports as soon as it starts. If it cannot connect, it tries again after 5 and after 15 seconds. */
const PATIENCE_S = 25;

/** Starts the agent of a node and waits for its first report, which proves that the node can reach this service. */
export const startAgent = hostStep({
  name: 'start-agent',
  title: 'Start the agent',
  undoTitle: 'Stop it',
  uses: { database: Database, tokens: AgentTokensStore },

  async do({ host, hostId, subject }: HostStepWork<object>, { database, tokens }): Promise<void> {
    await host().change(SCRIPTS.startAgent, { args: [String(PATIENCE_S)], timeoutMs: (PATIENCE_S + 15) * 1000 });
    const token = await tokens.ofNode(database.read, EVERYTHING, hostId);
    // Something other than this service answered the node.
    if (!token || token.reportedAt === null) throw new StepFailure(elsewhere(subject));
  },

  /** The undo of `install-agent` removes the agent as a whole. */
  undo: null,
});

const elsewhere = (subject: string) => error('agent_heard_elsewhere', subject);
