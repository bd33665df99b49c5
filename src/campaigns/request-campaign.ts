import { Injectable, type OnModuleInit } from '@nestjs/common';
import type { Approval } from '../access/approvals/approval.entity.ts';
import { ApprovableChanges, type ApprovableChange } from '../access/approvals/approvable-change.ts';
import { RequestApproval } from '../access/approvals/request-approval.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { minutesForJob } from '../changes/rules/jobs/window.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import { forManyClusters, isGenerallyMissing } from '../inventory/permits/rules/missing-permits.ts';
import { sha256 } from '../platform/crypto/digest.ts';
import { Database } from '../platform/database/database.ts';
import { customerOf, EVERYTHING } from '../kernel/scope.ts';
import { findFromEarlierAttempt, type Caller } from '../kernel/caller.ts';
import { requireConfirmed } from '../kernel/outline.ts';
import { hasError, warning, type Finding } from '../kernel/finding.ts';
import { conflict, refused } from '../kernel/refusal.ts';
import type { Campaign } from './campaign.entity.ts';
import { newCampaign, type NewCampaign } from './campaigns.schema.ts';
import { CampaignsStore } from './campaigns.store.ts';
import type { Turn } from './members.ts';
import { outlineOfWaves, presentWaves } from './present-campaign.ts';
import { PlanMove } from './plan-move.ts';
import { minutesForMoving } from './rules/window.ts';
import { StartCampaign } from './start-campaign.ts';

export type Asked =
  | { readonly kind: 'waves'; readonly turns: readonly Turn[]; readonly findings: readonly Finding[] }
  | { readonly kind: 'campaign'; readonly campaign: Campaign }
  | { readonly kind: 'approval'; readonly approval: Approval };

/** Starts a campaign for a user: at once, or after a second person has approved it. */
@Injectable()
export class RequestCampaign implements ApprovableChange, OnModuleInit {
  readonly kinds = ['rotation', 'ca-rollover', 'move', 'restriction'] as const;

  constructor(
    private readonly database: Database,
    private readonly campaigns: CampaignsStore,
    private readonly startCampaign: StartCampaign,
    private readonly moves: PlanMove,
    private readonly approvals: RequestApproval,
    private readonly works: ApprovableChanges,
    private readonly clusters: ClustersStore,
    private readonly permits: CheckPermits,
  ) {}

  onModuleInit(): void {
    this.works.add(this);
  }

  /** @throws what `StartCampaign` throws */
  async run(caller: Caller, asked: NewCampaign): Promise<Asked> {
    if (asked.dryRun) {
      const turns = await this.startCampaign.waves(caller, asked);
      const findings = [...(await this.warningsOf(asked, turns)), ...(await this.missingPermits(asked, turns))];
      return { kind: 'waves', turns, findings: [...findings, ...(await this.likelySkips(asked, turns))] };
    }
    const before = await this.approvals.askedBefore(caller);
    if (before) return { kind: 'approval', approval: before };
    const begun = await this.begunBefore(caller);
    if (begun) return { kind: 'campaign', campaign: begun };
    const turns = await this.startCampaign.waves(caller, asked);
    if (asked.confirmed) requireConfirmed(outlineOfWaves(turns), asked.confirmed, asked.kind);
    const isNeeded = await this.approvals.isNeeded(
      asked.kind,
      turns.map(({ target }) => target.customerId),
    );
    if (!isNeeded) {
      const missing = await this.missingPermits(asked, turns);
      if (hasError(missing)) throw refused(missing);
      return { kind: 'campaign', campaign: await this.startCampaign.run(caller, asked) };
    }
    const approval = await this.approvals.ask(caller, {
      id: this.approvals.idFor(caller),
      kind: asked.kind,
      customerId: customerOf(caller.scope),
      subject: asked.reason,
      request: asked,
      plan: presentWaves(turns, await this.warningsOf(asked, turns)),
      digest: digestOf(asked, turns),
    });
    return { kind: 'approval', approval };
  }

  /** @throws what `run` throws, or 409 `plan_changed` */
  async begin(caller: Caller, request: Readonly<Record<string, unknown>>, digest: string): Promise<void> {
    const asked = newCampaign.parse(request);
    const turns = await this.startCampaign.waves(caller, asked);
    if (digestOf(asked, turns) !== digest) throw conflict('plan_changed');
    // Listed one by one, so that the selector cannot match other clusters in the meantime.
    const clusterIds = turns.map(({ target }) => target.id);
    await this.startCampaign.run(caller, asked.kind === 'ca-rollover' ? asked : { ...asked, selector: { clusterIds } });
  }

  async isBegun(caller: Caller): Promise<boolean> {
    return (await this.begunBefore(caller)) !== null;
  }

  private begunBefore(caller: Caller): Promise<Campaign | null> {
    return findFromEarlierAttempt(caller, (scope, id) => this.campaigns.find(this.database.read, scope, id));
  }

  private async warningsOf(asked: NewCampaign, turns: readonly Turn[]): Promise<Finding[]> {
    const clusters = turns.map(({ target }) => target);
    return asked.kind === 'move' ? this.moves.warnings(this.database.read, asked, clusters) : [];
  }

  private async likelySkips({ kind }: NewCampaign, turns: readonly Turn[]): Promise<Finding[]> {
    const clusters = await this.campaigns.troubled(this.database.read, new Set(turns.map(({ target }) => target.id)));
    return clusters.length > 0 ? [warning('campaign_may_skip', kind, { clusters })] : [];
  }

  /** One that was approved starts without this check, and waits for the signature. */
  private async missingPermits(asked: NewCampaign, turns: readonly Turn[]): Promise<Finding[]> {
    const ids = turns.map(({ target }) => target.id);
    const clusters = await this.clusters.findAll(this.database.read, EVERYTHING, ids);
    if (asked.kind === 'move')
      return forManyClusters(await this.permits.windows(clusters, minutesForMoving(clusters, asked.pace)), clusters);
    if (asked.kind === 'restriction') {
      const changed = asked.options['lift'] === true ? clusters : await this.permits.outdated(clusters);
      // After a key was lost, the nodes know a signer that the records do not.
      const missing = (await this.permits.windows(changed, minutesForJob(2))).filter(isGenerallyMissing);
      return forManyClusters(missing, changed);
    }
    const unsigned = await this.permits.signature(clusters);
    return unsigned ? [unsigned] : [];
  }
}

const digestOf = (asked: NewCampaign, turns: readonly Turn[]): string =>
  sha256(JSON.stringify([asked.kind, asked.options, asked.pace, turns.map(({ wave, target }) => [wave, target.id])]));
