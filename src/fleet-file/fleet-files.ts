import { Injectable } from '@nestjs/common';
import { mayDo } from '../access/rules/permission.ts';
import type { WebhookWithUrl } from '../delivery/webhook.entity.ts';
import type { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import type { Caller } from '../kernel/caller.ts';
import { error, type Finding } from '../kernel/finding.ts';
import { inOneLine } from '../kernel/one-line.ts';
import { conflict, forbidden, Refusal, unauthenticated } from '../kernel/refusal.ts';
import { customerOf, type Scope } from '../kernel/scope.ts';
import { Clock, SECOND_MS } from '../kernel/time.ts';
import { EventLoopYielder } from '../platform/clock/event-loop-yielder.ts';
import { Database } from '../platform/database/database.ts';
import { compareFleet } from './compare-fleet.ts';
import { Comparison, type Difference, type JobChange, type RecordChange } from './comparison.ts';
import { exportFleet } from './export-fleet.ts';
import type { FleetJob, FleetToApply } from './fleet-file.schema.ts';
import { FleetStateStore } from './fleet-state.store.ts';
import { FleetState } from './fleet-state.ts';
import { UseCases } from './use-cases.ts';

/** After this, a request begins no further change. Proxies and Ansible give up on an answer after 30 to 60 s. */
const MAX_WORK_SECONDS = 15;

const forget = (): null => null;

const SIGNS = { add: '+', change: '~', job: '!' };

const lineOf = ({ action, what, details }: Difference): string =>
  inOneLine(`${SIGNS[action]} ${what}${details ? `: ${details}` : ''}`);

export interface AppliedFleet {
  readonly changes: readonly Difference[];
  readonly outline: readonly string[];
  readonly remaining: number;
  readonly findings: readonly Finding[];
}

const answerOf = ({ findings }: Comparison, changes: readonly Difference[], remaining = 0): AppliedFleet => ({
  changes,
  outline: changes.map(lineOf),
  remaining,
  findings,
});

/** Exports the records, or makes them match a file. It stores nothing of its own, so the next request finishes one that was interrupted. */
@Injectable()
export class FleetFiles {
  /** The end of the latest request of each customer, and of the provider. */
  private readonly latest = new Map<string | null, Promise<unknown>>();

  constructor(
    private readonly database: Database,
    private readonly store: FleetStateStore,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly use: UseCases,
    private readonly clock: Clock,
  ) {}

  async export(caller: Caller): Promise<object> {
    return exportFleet(await this.readState(caller), caller);
  }

  /** @throws a refusal: 400 for the file, 403 for a missing scope and 409 `fleet_changed`, all before any change; or that of a change */
  async apply(asker: Caller, asked: FleetToApply): Promise<AppliedFleet> {
    // The id that an Idempotency-Key reserves can serve only one new record.
    const caller = { ...asker, newResourceId: null };
    if (asked.dryRun) {
      const { fleet, jobs } = await this.compare(caller, asked);
      return answerOf(fleet, [...fleet.changes, ...jobs]);
    }
    // Two requests at once would both add what is missing.
    const whose = customerOf(caller.scope);
    const applying = Promise.resolve(this.latest.get(whose)).then(() => this.makeChanges(caller, asked));
    this.latest.set(whose, applying.then(forget, forget));
    return applying;
  }

  private async compare(caller: Caller, { fleet: file, confirmed }: FleetToApply) {
    const fleet = new Comparison(caller, await this.readState(caller), this.use);
    compareFleet(fleet, file, this.clock.now());
    await fleet.check();
    const jobs = fleet.jobs.toSorted((a, b) => Number(a.moveTo !== undefined) - Number(b.moveTo !== undefined));
    const lines = new Set(confirmed);
    const unseen = confirmed && [...fleet.changes, ...jobs].find((change) => !lines.has(lineOf(change)));
    if (unseen) throw conflict(error('fleet_changed', unseen.entry, { what: unseen.what }));
    return { fleet, jobs };
  }

  private async makeChanges(caller: Caller, asked: FleetToApply): Promise<AppliedFleet> {
    const { fleet, jobs } = await this.compare(caller, asked);
    const { changes } = fleet;
    const lacking = changes.find(({ needs }) => !mayDo(caller.scopes, needs));
    if (lacking) throw forbidden('missing_scope', { scope: lacking.needs });
    const began = this.clock.now();
    const yielder = new EventLoopYielder();
    for (const [made, change] of changes.entries()) {
      if (made > 0 && this.clock.now() - began > MAX_WORK_SECONDS * SECOND_MS)
        return answerOf(fleet, changes.slice(0, made), changes.length - made);
      await yielder.yieldIfDue();
      if (!(await caller.isStillValid())) throw unauthenticated('token_invalid', { reason: 'unknown-or-revoked' });
      await change.apply().catch((thrown: unknown) => {
        throw thrown instanceof Refusal ? explained(thrown, change, fleet) : thrown;
      });
    }
    return answerOf(fleet, [...changes, ...(await this.listJobs(caller.scope, jobs))]);
  }

  /** The jobs that the clusters need, once all records exist. A qnetd that several clusters need is started for the first of them. */
  private async listJobs(scope: Scope, changes: readonly JobChange[]): Promise<(JobChange & { jobs: FleetJob[] })[]> {
    const { read } = this.database;
    const instancesAt = new Map<string, Promise<Map<string | null, QnetdInstance>>>();
    const instancesOf = async (arbiterId: string) =>
      new Map((await this.arbiters.instancesOf(read, scope, arbiterId)).map((one) => [one.customerId, one]));
    const started = new Set<string>();
    return Array.fromAsync(changes, async (change) => {
      const cluster = await this.clusters.require(read, scope, change.cluster.id);
      const arbiterId = change.moveTo?.id ?? cluster.arbiterId;
      const instances = await instancesAt.getOrInsertComputed(arbiterId, instancesOf);
      const [shared, own] = [instances.get(null), instances.get(cluster.customerId)];
      const usable = [shared, own].filter((one) => change.moveTo ?? one?.id === cluster.instanceId);
      const options = usable.some((one) => one?.customerId === null) ? {} : { customerId: cluster.customerId };
      const qnetd = `${arbiterId} ${options.customerId}`;
      // A customer's qnetd is the provider's to start.
      const isLacking = scope.kind === 'all' && !started.has(qnetd) && usable.every((one) => one?.state !== 'prepared');
      if (isLacking) started.add(qnetd);
      const job: FleetJob = change.moveTo
        ? { kind: 'reconcile', clusterId: cluster.id, options: { toArbiterId: arbiterId } }
        : { kind: 'onboard', clusterId: cluster.id };
      return { ...change, jobs: isLacking ? [{ kind: 'prepare-arbiter' as const, arbiterId, options }, job] : [job] };
    });
  }

  private async readState(caller: Caller): Promise<FleetState> {
    const webhooks = mayDo(caller.scopes, 'admin') ? await this.webhooksOf(caller) : [];
    return new FleetState(await this.store.read(this.database.read, caller.scope, this.clock.now()), webhooks);
  }

  private async webhooksOf(caller: Caller, after: string | null = null): Promise<WebhookWithUrl[]> {
    const { items, next } = await this.use.webhooks.page(caller, {}, { limit: 500, after });
    return next === null ? [...items] : [...items, ...(await this.webhooksOf(caller, next))];
  }
}

/** The refusal of the single request, with how far the file has come. */
const explained = (refusal: Refusal, { entry, what }: RecordChange, { findings }: Comparison): Refusal =>
  refusal.withFindings([
    ...findings,
    ...(refusal.findings.length > 0 ? refusal.findings : [refusal.asFinding(what)]),
    error('fleet_change_failed', entry, { what }),
  ]);
