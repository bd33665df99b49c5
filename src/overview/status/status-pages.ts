import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import { RebootLocksStore } from '../../inventory/reboot-locks/reboot-locks.store.ts';
import type { Caller } from '../../kernel/caller.ts';
import { notFound } from '../../kernel/refusal.ts';
import { EVERYTHING, onlyCustomer } from '../../kernel/scope.ts';
import { Clock, type Instant } from '../../kernel/time.ts';
import { randomTokenSecret } from '../../platform/crypto/random.ts';
import type { Secret } from '../../platform/crypto/secret.ts';
import { hashToken } from '../../platform/crypto/token-hash.ts';
import { Database, type Session } from '../../platform/database/database.ts';
import { FindExposure } from '../../reports/exposure/find-exposure.ts';
import { AnnouncedStore } from '../../reports/fleet/announced.store.ts';
import { hasTwoVotes } from '../../votes/rules/split-brain.ts';
import { ClusterListStore } from '../cluster-list.store.ts';
import type { Status } from './rules/status.ts';
import { StatusPagesStore } from './status-pages.store.ts';

/** A customer's page and badge, which need a key instead of a token. */
@Injectable()
export class StatusPages {
  constructor(
    private readonly database: Database,
    private readonly pages: StatusPagesStore,
    private readonly customers: CustomersStore,
    private readonly clusters: ClusterListStore,
    private readonly exposure: FindExposure,
    private readonly locks: RebootLocksStore,
    private readonly announced: AnnouncedStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** @returns null if it has none */
  async sharedAt(caller: Caller, customerId: string): Promise<Instant | null> {
    await this.customer(this.database.read, caller, customerId);
    return (await this.pages.find(this.database.read, { customerId }))?.createdAt ?? null;
  }

  /** An earlier key stops working. */
  async share(caller: Caller, customerId: string): Promise<Secret> {
    const key = randomTokenSecret();
    await this.database.write(async (tx) => {
      const data = await this.customer(tx, caller, customerId);
      await this.pages.keep(tx, { customerId, keyHash: hashToken(key.reveal()), createdAt: this.clock.now() });
      await this.audit.record(tx, caller.actor, customerId, { kind: 'status-page.shared', data });
    });
    return key;
  }

  async withdraw(caller: Caller, customerId: string): Promise<void> {
    await this.database.write(async (tx) => {
      const data = await this.customer(tx, caller, customerId);
      if (await this.pages.delete(tx, customerId))
        await this.audit.record(tx, caller.actor, customerId, { kind: 'status-page.withdrawn', data });
    });
  }

  /** @throws Refusal if the key is unknown */
  async read(key: string): Promise<Status> {
    const session = this.database.read;
    const at = this.clock.now();
    const page = await this.pages.find(session, { keyHash: hashToken(key) });
    const customer = page && (await this.customers.find(session, EVERYTHING, page.customerId));
    if (!customer) throw notFound('status page');
    const clusters = await this.clusters.states(session, onlyCustomer(customer.id), at);
    const lostIds = clusters.filter(({ state }) => state === 'lost').map(({ id }) => id);
    const lost = [...(await this.clusters.votesOf(session, lostIds)).values()];
    const splitIds = lost.filter(hasTwoVotes).map(({ clusterId }) => clusterId);
    const guests = new Map(
      (await this.exposure.guests(onlyCustomer(customer.id))).map((one) => [one.clusterId, one.verdict]),
    );
    const lockedIds = (await this.locks.held(session)).flatMap(({ clusterId, dueAt }) => (at < dueAt ? clusterId : []));
    const announced = await this.announced.clusters(session, onlyCustomer(customer.id), at);
    const isUpdating = (id: string, state: string): boolean =>
      lockedIds.includes(id) && (state === 'ok' || (state === 'at-risk' && announced.has(id)));
    return {
      customer: customer.name,
      at,
      clusters: clusters.map(({ id, name, state }) => ({
        name,
        state: splitIds.includes(id) ? 'split' : isUpdating(id, state) ? 'updating' : state,
        guests: guests.get(id) ?? 'unknown',
      })),
    };
  }

  private async customer(session: Session, { scope }: Caller, customerId: string) {
    const customer = await this.customers.find(session, scope, customerId);
    if (!customer) throw notFound('customer');
    return { customerId, name: customer.name };
  }
}
