import { Inject, Injectable, Logger, type OnModuleInit } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { CheckPermits } from '../inventory/permits/check-permits.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { error, type Finding } from '../kernel/finding.ts';
import { afterFailure, type Due } from './rules/progress.ts';
import { Clock, MINUTE_MS, plus } from '../kernel/time.ts';
import { instanceOptions } from '../changes/engine/plan/instance-of-job.ts';
import type { NewJob } from '../changes/engine/records/job-requests.schema.ts';
import { RequestJob } from '../changes/engine/plan/request-job.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database } from '../platform/database/database.ts';
import { theServiceAsCaller } from '../kernel/caller.ts';
import { Refusal } from '../kernel/refusal.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { CertificatesInUseStore, ROTATE } from './certificates-in-use.store.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { FlightsStore } from '../campaigns/flights.store.ts';
import { EvaluateRenewal, isWithdrawn, JOB_CHECK_MS } from './evaluate-renewal.ts';
import type { Renewal } from './renewal.entity.ts';
import { RenewalsStore } from './renewals.store.ts';
import { chooseNow, Flights } from './rules/choose.ts';
import { TEMPORARY_REFUSALS } from '../campaigns/begin-member.ts';

/** A temporary refusal says nothing about the target itself: it is retried soon, and does not count as a failure. */
const RETRY_MS = 2 * MINUTE_MS;
const UNSIGNED_RETRY_MS = 10 * MINUTE_MS;

/** Requests rotations on behalf of the service itself, within the limits on how many run at once. */
@Injectable()
export class RequestRotation implements OnModuleInit {
  private readonly log = new Logger('renewal');

  constructor(
    private readonly database: Database,
    private readonly renewals: RenewalsStore,
    private readonly arbiters: ArbitersStore,
    private readonly evaluate: EvaluateRenewal,
    private readonly requestJob: RequestJob,
    private readonly audit: AuditStore,
    private readonly flights: FlightsStore,
    private readonly clusters: ClustersStore,
    private readonly permits: CheckPermits,
    private readonly inUse: CertificatesInUseStore,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.flights.countAlso((session) => this.renewals.claims(session));
  }

  /** The targets that are ready, and for which there is room now. */
  async choose(most: number): Promise<Renewal[]> {
    const session = this.database.read;
    const inFlight = await this.flights.inFlight(session);
    const held = await this.inUse.held(session);
    const troubled = new Set([
      ...(await this.renewals.troubledArbiters(session)),
      ...held.map(({ arbiterId }) => arbiterId),
    ]);
    const flights = new Flights(this.config.rotations, { inFlight, troubled });
    const heldIds = held.map(({ id }) => id);
    const ready = await this.renewals.ready(session, this.clock.now(), flights.full, heldIds, most);
    const candidates = ready.map((row) => ({ ...row, endsAt: row.endsAt ?? row.updatedAt, row }));
    return chooseNow(candidates, flights).map(({ row }) => row);
  }

  /**
   * Evaluates the target again, and requests the rotation if it is still due. The job's id is recorded before the request, so a process
   * that dies in between leaves at most one job, which the next evaluation finds.
   */
  async run(row: Renewal): Promise<void> {
    const evaluated = await this.evaluate.run(row);
    if (evaluated?.judged?.state !== 'due' || evaluated.judged.readyAt > this.clock.now()) return;
    const unsigned = await this.missingSignature(row);
    if (unsigned) return this.waitForSignature(evaluated.row, unsigned);
    const claimed = await this.claim(evaluated.row, evaluated.judged);
    if (!claimed) return;
    try {
      await this.requestJob.run(theServiceAsCaller(claimed.jobId), await this.jobFor(claimed.row));
    } catch (thrown) {
      await this.refused(claimed.row, this.findingOf(thrown));
    }
  }

  /** The nodes of all its clusters are read before a qnetd restarts. */
  private async missingSignature({ kind, id }: Renewal): Promise<Finding | null> {
    const session = this.database.read;
    return this.permits.signature(
      await (kind === 'cluster'
        ? this.clusters.findAll(session, EVERYTHING, [id])
        : this.clusters.ofInstance(session, EVERYTHING, id)),
    );
  }

  /** That is not a failure of the target, and one alert reports it for all. */
  private async waitForSignature(row: Renewal, finding: Finding): Promise<void> {
    const readyAt = plus(this.clock.now(), UNSIGNED_RETRY_MS);
    await this.database.write((tx) =>
      this.renewals.save(tx, { ...row, finding, heldUntil: readyAt, readyAt, waitsFor: 'back_off' }),
    );
  }

  /** @returns null if the target was claimed or changed in the meantime, or other rotations have used up the limit */
  private async claim(row: Renewal, { permission }: Due): Promise<{ row: Renewal; jobId: string } | null> {
    const now = this.clock.now();
    const jobId = randomUUIDv7();
    const asked: Renewal = {
      ...row,
      state: 'asked',
      waitsFor: 'job',
      readyAt: null,
      jobId,
      askedAt: now,
      updatedAt: now,
      nextCheckAt: plus(now, JOB_CHECK_MS),
    };
    const isOurs = await this.database.write(async (tx) => {
      if (!(await this.flights.holdRoom(tx, row, this.config.rotations))) return false;
      if (!(await this.renewals.save(tx, asked))) return false;
      const { id: subjectId, kind: subjectKind, reason, serials, customerId } = row;
      const because = permission.mayBegin ? permission.because : '';
      await this.audit.record(tx, THE_SERVICE, customerId, {
        kind: 'rotation.asked',
        data: { jobId, subjectKind, subjectId, reason: reason ?? '', because, serials },
      });
      return true;
    });
    return isOurs ? { row: { ...asked, version: asked.version + 1 }, jobId } : null;
  }

  private async refused(row: Renewal, finding: Finding): Promise<void> {
    const now = this.clock.now();
    const soon = plus(now, RETRY_MS);
    const isTemporary = TEMPORARY_REFUSALS.includes(finding.code);
    const kept = isTemporary ? row : afterFailure(row, finding, row.windowMs, now);
    const heldUntil = isTemporary ? soon : kept.heldUntil;
    const due: Renewal = {
      ...row,
      state: 'due',
      failures: kept.failures,
      heldUntil,
      finding: kept.finding,
      waitsFor: isTemporary ? 'turn' : 'back_off',
      readyAt: heldUntil,
      nextCheckAt: soon,
      updatedAt: now,
    };
    await this.database.write((tx) => this.renewals.save(tx, due));
  }

  private async jobFor({ kind, id, arbiterId }: Renewal): Promise<NewJob> {
    const asked = { kind: ROTATE, options: {}, dryRun: false } as const;
    if (kind === 'cluster') return { ...asked, clusterId: id, options: await this.withoutRevokedNodes(id) };
    const instance = await this.arbiters.findInstance(this.database.read, id);
    return { ...asked, arbiterId, options: instance ? { ...instanceOptions(instance) } : {} };
  }

  /** A new certificate would undo a revocation. Only a person may ask for that. */
  private async withoutRevokedNodes(id: string): Promise<NewJob['options']> {
    const session = this.database.read;
    const withdrawn = (await this.inUse.of(session, { kind: 'cluster', id })).filter(isWithdrawn);
    const cluster = await this.clusters.find(session, EVERYTHING, id);
    const revoked = cluster?.nodes.filter((node) => withdrawn.some(({ nodeId }) => nodeId === node.id)) ?? [];
    return revoked.length === 0 ? {} : { skipNodes: revoked.map((node) => node.id) };
  }

  private findingOf(thrown: unknown): Finding {
    if (thrown instanceof Refusal) {
      const first = thrown.findings.find(({ severity }) => severity === 'error') ?? thrown.findings[0];
      return first ?? thrown.asFinding(ROTATE);
    }
    this.log.error(thrown);
    return error('rotation_not_planned', ROTATE);
  }
}
