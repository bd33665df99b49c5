import { setImmediate as nextTurn, setTimeout as wait } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import type { AuditEventRow } from '../audit/audit-event.entity.ts';
import { presentAuditEvent } from '../audit/audit.schema.ts';
import type { Caller } from '../kernel/caller.ts';
import { covers, type Scope } from '../kernel/scope.ts';
import { Clock, SECOND_MS } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { WatchClosely } from '../votes/watch/watch-closely.ts';
import { presentApproval } from '../access/approvals/approvals.schema.ts';
import { ApprovalsStore } from '../access/approvals/approvals.store.ts';
import { presentAlert } from '../alerts/alerts.schema.ts';
import { AlertsStore } from '../alerts/alerts.store.ts';
import { IncidentsStore } from '../incidents/incidents.store.ts';
import { Incidents } from '../incidents/incidents.ts';
import { presentFreeze } from '../changes/freeze/freeze.schema.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { presentJob } from '../changes/engine/records/jobs.schema.ts';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { presentCustomer } from '../customers/customers.schema.ts';
import { CustomersStore } from '../customers/customers.store.ts';
import { presentArbiter } from '../inventory/arbiters/arbiters.schema.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { RebootLocksStore } from '../inventory/reboot-locks/reboot-locks.store.ts';
import { presentLock } from '../patching/reboot-locks.schema.ts';
import { ChangesStore } from './changes.store.ts';
import type { EventQuery } from './events.schema.ts';
import { concernedBy, isChange, isDeletion, type Thing } from './rules/concerned.ts';
import { ListClusters } from './list-clusters.ts';

const EVERY_MS = 500;
/** While this many votes changed within the overlap, streams ask less often, so that they do not add to the load. */
const BUSY = 40;
const BUSY_EVERY_MS = 2 * SECOND_MS;
/** Beyond this many changes at once, reading the lists again is cheaper for both sides. */
const MOST = 1_000;
/** A judgement is committed some time after it was made, so the stream looks back this far. */
const OVERLAP_MS = 5 * SECOND_MS;

/** How far a reader has come: in the audit log, and in the judgements of votes. */
interface Position {
  readonly seq: number;
  readonly at: number;
}

export interface LiveChange {
  /** Resuming from here repeats some changes at worst, and misses none. */
  readonly id: string;
  readonly event?: string;
  readonly data?: object;
}

@Injectable()
export class ReadThings {
  constructor(
    private readonly database: Database,
    private readonly clusters: ListClusters,
    private readonly customers: CustomersStore,
    private readonly arbiters: ArbitersStore,
    private readonly jobs: JobsStore,
    private readonly alerts: AlertsStore,
    private readonly incidentRows: IncidentsStore,
    private readonly incidents: Incidents,
    private readonly approvals: ApprovalsStore,
    private readonly freezes: FreezeStore,
    private readonly locks: RebootLocksStore,
    private readonly clock: Clock,
  ) {}

  /** A thing as its own route shows it now; null if it does not exist within the scope. */
  async one(scope: Scope, { type, id }: Thing): Promise<object | null> {
    const session = this.database.read;
    switch (type) {
      case 'vote':
      case 'cluster':
        return (await this.clusters.withIds(scope, [id]))[0] ?? null;
      case 'customer': {
        const customer = await this.customers.find(session, scope, id);
        return customer && presentCustomer(scope, customer, []);
      }
      case 'arbiter': {
        const arbiter = await this.arbiters.find(session, scope, id);
        return arbiter && presentArbiter(arbiter, await this.arbiters.instancesOf(session, scope, id));
      }
      case 'job': {
        const job = await this.jobs.find(session, scope, id);
        return job && presentJob(job, await this.jobs.stepsOf(session, id));
      }
      case 'alert': {
        const alert = await this.alerts.find(session, scope, id);
        return alert && presentAlert(scope, alert);
      }
      case 'incident': {
        const incident = await this.incidentRows.find(session, scope, id);
        return incident && this.incidents.present(scope, incident);
      }
      case 'approval': {
        const approval = await this.approvals.find(session, scope, id);
        return approval && presentApproval(scope, approval, this.clock.now());
      }
      case 'reboot-lock': {
        const lock = await this.locks.find(session, scope, id);
        return lock && presentLock(lock);
      }
      case 'freeze':
        return presentFreeze(await this.freezes.find(session), scope);
    }
  }
}

const idOf = ({ seq, at }: Position): string => `${seq + 1}-${at}`;

const positionIn = (id: string | undefined): Position | null => {
  const [, size, at] = /^(\d{1,15})-(\d{1,15})$/.exec(id ?? '') ?? [];
  return size === undefined ? null : { seq: Number(size) - 1, at: Number(at) };
};

/**
 * Everything that changes, read from the database, so that any process can serve any reader. Each event has the thing as
 * it is now, so it does no harm to send one twice.
 */
@Injectable()
export class FollowChanges {
  constructor(
    private readonly database: Database,
    private readonly changes: ChangesStore,
    private readonly things: ReadThings,
    private readonly watch: WatchClosely,
    private readonly clock: Clock,
  ) {}

  /** Ends when the token is no longer valid. @throws AbortError when the signal is aborted */
  async *run(
    caller: Caller,
    query: EventQuery,
    lastId: string | undefined,
    signal: AbortSignal,
  ): AsyncGenerator<LiveChange> {
    const { scope } = caller;
    const session = this.database.read;
    let from = positionIn(lastId);
    let sent = new Map<string, number>();
    do {
      if (query.types.includes('vote')) this.watch.extend();
      const to = { at: this.clock.now(), seq: await this.changes.head(session) };
      const logged = from && from.seq < to.seq ? await this.changes.logged(session, scope, from.seq, to.seq, MOST) : [];
      const since = Math.min((from ?? to).at, to.at) - OVERLAP_MS;
      const judged = query.types.includes('vote')
        ? await this.changes.judged(session, scope, since, MOST)
        : new Map<string, number>();
      const votes = [...judged].filter(([id, at]) => sent.get(id) !== at).map(([id]): Thing => ({ type: 'vote', id }));
      // A position beyond the end is from before a backup was restored.
      if (from === null || from.seq > to.seq || logged.length === MOST || votes.length === MOST)
        yield { id: idOf(to), event: 'resync', data: {} };
      else if (logged.length + votes.length > 0) {
        for await (const change of this.describe(scope, query, logged, votes)) yield { id: idOf(from), ...change };
        yield { id: idOf(to) };
      }
      from = to;
      sent = judged;
      await wait(judged.size < BUSY ? EVERY_MS : BUSY_EVERY_MS, null, { signal });
    } while (await caller.isStillValid());
  }

  private async *describe(
    scope: Scope,
    { types, detail, others }: EventQuery,
    logged: readonly AuditEventRow[],
    votes: readonly Thing[],
  ): AsyncGenerator<Omit<LiveChange, 'id'>> {
    const things = new Map(votes.map((thing) => [`${thing.type} ${thing.id}`, thing]));
    for (const row of logged) {
      if (types.includes('audit') && covers(scope, row.customerId))
        yield { event: 'audit', data: presentAuditEvent(scope, row) };
      const thing = concernedBy(row.kind, row.data);
      if (!thing || !types.includes(thing.type)) continue;
      if (isDeletion(row.kind)) yield { event: 'deleted', data: thing };
      else things.set(`${thing.type} ${thing.id}`, thing);
    }
    if (others === 'resync' && logged.some(({ kind, data }) => isChange(kind) && !concernedBy(kind, data)))
      yield { event: 'resync', data: {} };
    for (const thing of things.values()) {
      if (detail === 'id') {
        yield { event: 'changed', data: thing };
        continue;
      }
      const data = await this.things.one(scope, thing);
      if (data) yield { event: thing.type, data };
      // SQLite answers without ever leaving the event loop.
      await nextTurn();
    }
  }
}
