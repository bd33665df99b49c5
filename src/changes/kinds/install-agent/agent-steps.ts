import { Injectable } from '@nestjs/common';
import { AgentTokensStore } from '../../../access/agent-tokens.store.ts';
import { GrantAgentToken } from '../../../access/grant-agent-token.ts';
import { RevokeAgentTokens } from '../../../access/revoke-agent-tokens.ts';
import { mintToken } from '../../../access/token-text.ts';
import { planned, type Step, type StepWork, StepFailure } from '../../engine/step.ts';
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

export const installAgent = (subject: string, hostId: string, input: Input) =>
  planned('install-agent', subject, hostId, input);

/**
 * Installs the agent on a node with a token of its own. The token is created here, sent to the node with the script, and stored only as a
 * hash. If the step runs again, a new token replaces the first one. The token becomes valid only once it is on the node, so a runner that
 * lost its lease, and is refused there, grants nothing.
 */
@Injectable()
export class InstallAgent implements Step<Input, Output> {
  readonly name = 'install-agent';

  constructor(
    private readonly database: Database,
    private readonly tokens: AgentTokensStore,
    private readonly grant: GrantAgentToken,
    private readonly revoke: RevokeAgentTokens,
  ) {}

  async do({ job, host, hostId, input }: StepWork<Input, Output>): Promise<Output> {
    const nodeId = hostId ?? '';
    const before = await this.tokens.ofNode(this.database.read, EVERYTHING, nodeId);
    const minted = mintToken();
    await host().change(SCRIPTS.installAgent, {
      args: [input.url],
      payload: { PAYLOAD_AGENT: AGENT.text, PAYLOAD_TOKEN: minted.text },
    });
    const { clusterId, customerId } = input;
    await this.grant.run(theJob(job.id), { nodeId, clusterId, customerId }, minted, before);
    return { tokenId: minted.id };
  }

  /** Revoke the access first, because removing the agent may fail. */
  async undo({ job, host, hostId }: StepWork<Input, Output>): Promise<void> {
    await this.database.write((tx) => this.revoke.ofNode(tx, theJob(job.id), hostId ?? ''));
    await host().change(SCRIPTS.removeAgent);
  }
}

type Nothing = Readonly<Record<string, never>>;

/** The agent reports as soon as it starts. If it cannot connect, it tries again after 5 and after 15 seconds. */
const PATIENCE_S = 25;

export const startAgent = (subject: string, hostId: string) => planned<Nothing>('start-agent', subject, hostId, {});

/** Starts the agent of a node and waits for its first report, which proves that the node can reach this service. */
@Injectable()
export class StartAgent implements Step<Nothing> {
  readonly name = 'start-agent';
  /** InstallAgent removes the agent as a whole. */
  readonly undo = null;

  constructor(
    private readonly database: Database,
    private readonly tokens: AgentTokensStore,
  ) {}

  async do({ host, hostId, subject }: StepWork<Nothing>): Promise<void> {
    await host().change(SCRIPTS.startAgent, { args: [String(PATIENCE_S)], timeoutMs: (PATIENCE_S + 15) * 1000 });
    const token = await this.tokens.ofNode(this.database.read, EVERYTHING, hostId ?? '');
    // Something other than this service answered the node.
    if (!token || token.reportedAt === null) throw new StepFailure(elsewhere(subject));
  }
}

const elsewhere = (subject: string) => error('agent_heard_elsewhere', subject);
