import { setTimeout as wait } from 'node:timers/promises';
import { stepFindings, undoFindings, type GlancedNode } from '../../rules/gates/step-gates.ts';
import type { Finding } from '../../../kernel/finding.ts';
import type { Clock } from '../../../kernel/time.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import { proveOneCluster, type Claimant, type MembershipProof } from '../../../inventory/clusters/prove-one-cluster.ts';
import { assumesOneCluster, notOneCluster, notProven } from '../../rules/gates/one-cluster.ts';
import type { JobStep } from '../records/job.entity.ts';
import { glanceAt } from '../hosts/gather-facts.ts';
import { StepFailure } from '../step.ts';
import type { GatedNode } from '../../rules/gates/gate.ts';

/** A forming membership may look bad for a moment, so a closed gate is checked once more. */
const RECHECK_MS = 500;

/** Checks the gates for a step that can affect quorum, right before it takes effect. */
export class StepGates {
  /** The steps of a stage run in parallel, and share one proof. */
  private proving: Promise<MembershipProof<Claimant>> | null = null;

  constructor(
    private readonly nodes: readonly GatedNode[],
    private readonly session: (hostId: string) => HostSession,
    private readonly clock: Clock,
  ) {}

  /** @throws StepFailure with the first finding if a gate is closed; LeaseLost if that interrupted the check */
  async requireDo(signal: AbortSignal, lowersQuorum = false): Promise<void> {
    const applies = ({ code }: Finding): boolean => !lowersQuorum || code !== 'votes_missing';
    await this.require(async () => this.withProof(stepFindings(await this.glance(this.nodes)).filter(applies)), signal);
  }

  /** @throws StepFailure if the step's own node would lose quorum without the device */
  async requireUndo({ hostId }: JobStep, signal: AbortSignal): Promise<void> {
    const own = this.nodes.filter(({ id }) => id === hostId);
    await this.require(async () => (await this.glance(own)).flatMap(undoFindings), signal);
  }

  private async require(check: () => Promise<readonly Finding[]>, signal: AbortSignal): Promise<void> {
    if ((await check()).length === 0) return;
    await wait(RECHECK_MS, undefined, { signal });
    const [shut] = await check();
    if (shut) throw new StepFailure(shut);
  }

  /** The proof is left out if the step is refused for a reason that holds either way. */
  private async withProof(findings: readonly Finding[]): Promise<readonly Finding[]> {
    if (!findings.every(assumesOneCluster)) return findings;
    const hosts = this.nodes.map(({ id, address }) => ({ address, nodeId: null, session: this.session(id) }));
    this.proving ??= proveOneCluster(hosts).finally(() => (this.proving = null));
    const { conflicts, apart, failures } = await this.proving;
    return [
      ...conflicts.map(notOneCluster),
      ...findings,
      ...failures.map(({ finding }) => finding),
      ...apart.map(notProven),
    ];
  }

  private glance(nodes: readonly GatedNode[]): Promise<GlancedNode[]> {
    return Promise.all(
      nodes.map(async ({ id, address }) => ({
        id,
        address,
        found: await glanceAt(this.session(id), address, this.clock),
      })),
    );
  }
}
