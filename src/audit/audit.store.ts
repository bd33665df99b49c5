import { Injectable } from '@nestjs/common';
import type { Actor } from '../kernel/actor.ts';
import type { AuditEvent } from './rules/event.ts';
import { canonicalJson, hashedOf, leafText } from './rules/leaf.ts';
import type { LeafRange } from './rules/merkle.ts';
import { Clock, type Instant } from '../kernel/time.ts';
import { sha256Base64 } from '../platform/crypto/digest.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { insertMany } from '../platform/database/each-row.ts';
import type { Page, PageRequest } from '../platform/database/page.ts';
import { plainRows } from '../platform/database/rows.ts';
import { customerOf, narrowed, type Scope } from '../kernel/scope.ts';
import { AuditEventRow } from './audit-event.entity.ts';
import { AuditTreeStore } from './audit-tree.store.ts';
import { findEvents, sharedWith, type AuditFilter } from './event-pages.store.ts';
import { concernedBy, withNamesOfIds } from './event-context.store.ts';

/** Plain SQL for speed: an event on one arbiter can affect hundreds of clusters at once. */
const INSERT = 'INSERT INTO audit_events (id, at, kind, customer_id, actor, data, seq, leaf_hash)';

/** A row of the log as stored in the database. */
export type StoredEvent = Readonly<{
  id: string;
  at: number | string;
  kind: string;
  customer_id: string | null;
  actor: string;
  data: string;
  seq: number | string;
  leaf_hash: string;
}>;

const BETWEEN = 'SELECT * FROM audit_events WHERE seq >= ? AND seq < ? ORDER BY seq LIMIT ?';
const OF_CUSTOMER = 'SELECT * FROM audit_events WHERE customer_id = ? AND seq >= ? AND seq < ? ORDER BY seq LIMIT ?';
const SHARED = `SELECT * FROM audit_events WHERE seq IN
  (SELECT seq FROM audit_shared_events WHERE customer_id = ? AND seq >= ? AND seq < ? ORDER BY seq LIMIT ?)`;
const SHARE = 'INSERT INTO audit_shared_events (customer_id, seq)';

/** An event that is written when its transaction commits. */
interface Pending {
  readonly at: Instant;
  readonly actor: string;
  readonly customerId: string | null;
  readonly kind: string;
  readonly data: string;
  /** The customers that an event of the provider concerns. */
  readonly sharedWith: readonly string[];
}

type Follower = (tx: Transaction, event: AuditEvent) => Promise<void>;

@Injectable()
export class AuditStore {
  private readonly followers: Follower[] = [];
  private readonly pending = new WeakMap<Transaction, Pending[]>();

  constructor(
    private readonly clock: Clock,
    private readonly tree: AuditTreeStore,
  ) {}

  /** Lets a later room act on each event, in its transaction. The follower sees what that has written so far. */
  follow(follower: Follower): void {
    this.followers.push(follower);
  }

  /** Records a change in the same transaction that makes it, so that neither exists without the other. */
  async record(tx: Transaction, actor: Actor, customerId: string | null, event: AuditEvent): Promise<void> {
    await this.recordAll(tx, actor, [{ customerId, event }]);
  }

  /**
   * Records several changes at once. The rows are written last in the transaction, because assigning their positions blocks all other
   * writers until the commit (docs/decisions/0016-places-in-the-audit-log-at-the-end-of-the-transaction.md).
   */
  async recordAll(
    tx: Transaction,
    actor: Actor,
    events: readonly { readonly customerId: string | null; readonly event: AuditEvent }[],
  ): Promise<void> {
    const at = this.clock.now();
    const by = canonicalJson(actor);
    const pending = this.pending.get(tx) ?? this.begin(tx);
    for (const { customerId, event } of events) {
      const data = canonicalJson({ ...event.data, values: event.values && (await withNamesOfIds(tx, event.values)) });
      const concerned = customerId === null ? await concernedBy(tx, event) : [];
      pending.push({ at, actor: by, customerId, kind: event.kind, data, sharedWith: concerned });
      for (const follower of this.followers) await follower(tx, event);
    }
  }

  private begin(tx: Transaction): Pending[] {
    const pending: Pending[] = [];
    this.pending.set(tx, pending);
    tx.beforeCommit(() => this.append(tx, pending));
    return pending;
  }

  private async append(tx: Transaction, pending: readonly Pending[]): Promise<void> {
    if (pending.length === 0) return;
    const first = await this.tree.grow(tx, pending.length);
    const rows = pending.map(({ at, actor, customerId, kind, data }, index) => {
      const event = { id: randomUUIDv7(), at, kind, customerId, actor, data, seq: first + index };
      const hash = sha256Base64(hashedOf(leafText(event)));
      return [event.id, at, kind, customerId, actor, event.data, event.seq, hash];
    });
    await insertMany(tx, INSERT, rows);
    const shares = pending.flatMap((event, index) => event.sharedWith.map((id) => [id, first + index]));
    if (shares.length > 0) await insertMany(tx, SHARE, shares);
    await this.tree.complete(tx, first, first + pending.length);
  }

  find(session: Session, scope: Scope, id: string): Promise<AuditEventRow | null> {
    const customerId = customerOf(scope);
    const whose = customerId === null ? [{}] : [{ customerId }, sharedWith(customerId)];
    const where = whose.map((owned) => ({ id, ...owned }));
    return session.manager.findOneBy(AuditEventRow, where);
  }

  async newest(session: Session): Promise<AuditEventRow | null> {
    return (await session.manager.find(AuditEventRow, { order: { seq: 'DESC' }, take: 1 }))[0] ?? null;
  }

  /** The first rows in this range that are inside the scope, as stored. A customer's include the provider's that concern it. */
  async between(session: Session, scope: Scope, { from, to }: LeafRange, limit: number): Promise<StoredEvent[]> {
    const customer = customerOf(scope);
    if (customer === null) return plainRows<StoredEvent>(session, BETWEEN, [from, to, limit]);
    const own = await plainRows<StoredEvent>(session, OF_CUSTOMER, [customer, from, to, limit]);
    const shared = await plainRows<StoredEvent>(session, SHARED, [customer, from, to, limit]);
    return [...own, ...shared].sort((one, other) => Number(one.seq) - Number(other.seq)).slice(0, limit);
  }

  async page(session: Session, scope: Scope, filter: AuditFilter, request: PageRequest): Promise<Page<AuditEventRow>> {
    const visible = narrowed(scope, filter.customerId);
    return visible === null ? { items: [], next: null } : findEvents(session, visible, filter, request);
  }
}
