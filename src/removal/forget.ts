import { Injectable, type OnModuleInit } from '@nestjs/common';
import { ApprovableChanges, type ApprovableChange } from '../access/approvals/approvable-change.ts';
import type { Approval } from '../access/approvals/approval.entity.ts';
import { RequestApproval } from '../access/approvals/request-approval.ts';
import type { Caller } from '../kernel/caller.ts';
import { requireMatch, requireWritten } from '../kernel/expected-version.ts';
import { hasError } from '../kernel/finding.ts';
import { conflict, refused, Refusal } from '../kernel/refusal.ts';
import { sha256 } from '../platform/crypto/digest.ts';
import { isForeignKeyViolation } from '../platform/database/constraint.ts';
import { Database } from '../platform/database/database.ts';
import { ChangeCampaign } from '../campaigns/change-campaign.ts';
import { RolloversStore } from '../campaigns/rollovers.store.ts';
import { forgetRequest, type ForgetRequest, type RemovalReport } from './forget.schema.ts';
import { RefuseCertificates } from './refuse-certificates.ts';
import { Removals, type RemovalTarget, type RemovedRows } from './removals.ts';
import { RemoveRecords } from './remove-records.ts';
import { consequencesOf, hostInUse } from './rules/consequences.ts';

/** Removes clusters and arbiters that no longer exist from the records. It needs the same approval as an off-boarding. */
@Injectable()
export class Forget implements ApprovableChange, OnModuleInit {
  readonly kinds = ['forget'] as const;

  constructor(
    private readonly database: Database,
    private readonly removals: Removals,
    private readonly records: RemoveRecords,
    private readonly certificates: RefuseCertificates,
    private readonly rollovers: RolloversStore,
    private readonly campaigns: ChangeCampaign,
    private readonly approvals: RequestApproval,
    private readonly changes: ApprovableChanges,
  ) {}

  onModuleInit(): void {
    this.changes.add(this);
  }

  /** @throws a refusal: 404; 409 with findings, except in a dry run */
  async run(caller: Caller, request: ForgetRequest): Promise<RemovalReport | Approval> {
    const before = await this.approvals.askedBefore(caller);
    if (before) return before;
    const { rows, report, digest } = await this.plan(caller, request);
    if (request.dryRun) return report;
    const customerIds = [...rows.clusters, ...rows.instances].flatMap(({ customerId }) => customerId ?? []);
    if (await this.approvals.isNeeded('forget', customerIds)) {
      const id = this.approvals.idFor(caller);
      const customerId = rows.arbiter ? null : (customerIds[0] ?? null);
      return this.approvals.ask(caller, {
        id,
        kind: 'forget',
        customerId,
        subject: rows.name,
        request,
        plan: report,
        digest,
      });
    }
    await this.remove(caller, request, rows);
    return report;
  }

  async begin(caller: Caller, stored: Readonly<Record<string, unknown>>, approved: string): Promise<void> {
    const request = forgetRequest.parse(stored);
    const { rows, digest } = await this.plan(caller, request);
    if (digest !== approved) throw conflict('plan_changed');
    await this.remove(caller, request, rows);
  }

  async isBegun({ scope }: Caller, stored: Readonly<Record<string, unknown>>): Promise<boolean> {
    return this.removals.find(this.database.read, scope, forgetRequest.parse(stored)).then(
      () => false,
      (thrown: unknown) => thrown instanceof Refusal && thrown.reason === 'not-found',
    );
  }

  /** Deletes an arbiter on which nothing is set up. That leaves nothing behind, so it needs no approval. */
  async deleteArbiter(caller: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    const target = { about: 'arbiter', id } as const;
    const rows = await this.removals.find(this.database.read, caller.scope, target);
    requireMatch(ifMatch, rows.arbiter?.version ?? 0);
    const has =
      (rows.clusters.length > 0 && `${rows.clusters.length} ${rows.clusters.length === 1 ? 'cluster' : 'clusters'}`) ||
      (rows.jobs.length > 0 && 'an unfinished job') ||
      (rows.instances.some(({ state }) => state === 'prepared') && 'a prepared qnetd');
    if (has) throw conflict('arbiter_not_empty', { id, has });
    if (rows.needs.length > 0) throw refused(hostInUse(rows.name, rows.needs));
    if (rows.dependants.length > 0) throw refused(rows.dependants);
    await this.remove(caller, target, rows);
  }

  private async plan({ scope }: Caller, request: ForgetRequest) {
    const rows = await this.removals.find(this.database.read, scope, request);
    const findings = consequencesOf(rows, request);
    const allowed = !hasError(findings);
    if (!allowed && !request.dryRun) throw refused(findings);
    const clusterIds = rows.clusters.map(({ id }) => id);
    const report = { allowed, clusterIds, certificateIds: rows.certificates.map(({ id }) => id), findings };
    return { rows, report, digest: sha256(JSON.stringify([request.id, report])) };
  }

  private async remove(caller: Caller, target: RemovalTarget, rows: RemovedRows): Promise<void> {
    await this.database
      .write((tx) => this.records.run(tx, caller.actor, target, rows))
      .catch((thrown: unknown) => {
        // A cluster was registered for the arbiter at the same moment.
        requireWritten(!isForeignKeyViolation(thrown));
        throw thrown;
      });
    void this.certificates.wake();
    for (const { id } of rows.instances) {
      const rollover = await this.rollovers.underWay(this.database.read, id);
      if (rollover) await this.campaigns.run(caller, rollover.id, 'abort');
    }
  }
}
