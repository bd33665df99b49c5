import { Injectable, Logger, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { SECOND_MS } from '../../../kernel/time.ts';
import { Loops, type Repeat } from '../../../platform/clock/loops.ts';
import { withinMs } from '../../../platform/clock/within.ts';
import { randomUUIDv7 } from '../../../platform/crypto/random.ts';
import { Database } from '../../../platform/database/database.ts';
import { LocalQueue } from '../../../platform/queue/memory-queue.ts';
import { leasesToTake } from '../../rules/leases.ts';
import type { CheckRequest } from './watchers.entity.ts';
import { WatchersStore, type StoredLease } from './watchers.store.ts';

/** A database that hangs must not hold up the stop. The leases then expire by themselves. */
const RELEASE_MS = 3 * SECOND_MS;

/**
 * Gives each arbiter, with its clusters and its standby, to one process, so that their connections are used again. A lease is no fence: a
 * process that has stalled goes on until it next reads the leases, and two processes that watch one arbiter only cost logins.
 */
@Injectable()
export class Watchers implements OnApplicationBootstrap, OnModuleDestroy {
  readonly processId = randomUUIDv7();
  private readonly log = new Logger('votes');
  private readonly repeat: Repeat;
  private readonly listeners: ((arbiterIds: readonly string[]) => void)[] = [];
  private owned: ReadonlySet<string> = new Set();

  constructor(
    private readonly database: Database,
    private readonly store: WatchersStore,
    private readonly queue: LocalQueue,
    loops: Loops,
  ) {
    this.repeat = loops.add('divide-arbiters', () => this.run());
  }

  onApplicationBootstrap(): void {
    this.repeat.start();
  }

  /** The first phase of a stop, so that another process takes over while this one still ends its jobs. */
  async onModuleDestroy(): Promise<void> {
    if (this.repeat.runsHere) await withinMs(RELEASE_MS, this.release()).catch(() => undefined);
  }

  owns(arbiterId: string): boolean {
    return !this.database.isShared || this.owned.has(arbiterId);
  }

  /** Reads the leases now, because an arbiter may just have been added. Never rejects. */
  refresh(): Promise<void> {
    return this.repeat.wake();
  }

  /** Listeners hear which arbiters this process has begun to watch. */
  listen(listener: (arbiterIds: readonly string[]) => void): void {
    this.listeners.push(listener);
  }

  /** Has some work of the local queue done by the process that watches the arbiter. Never rejects: the regular checks follow anyway. */
  async request(request: CheckRequest): Promise<void> {
    if (this.owns(request.arbiterId)) return void (await this.queue.wake(request.name, request.subjectId));
    await this.database
      .write((tx) => this.store.request(tx, request))
      .catch((thrown: unknown) => this.repeat.logFailure(thrown));
  }

  /** The same for every other process that watches an arbiter. */
  async requestOfOthers(name: string, subjectId: string): Promise<void> {
    if (!this.database.isShared) return;
    const others = (await this.store.leases(this.database.read)).filter((lease) => !this.isOwn(lease));
    const arbiterIds = new Map(others.map(({ processId, arbiterId }) => [processId, arbiterId])).values();
    for (const arbiterId of arbiterIds) await this.request({ arbiterId, name, subjectId });
  }

  private isOwn({ processId }: StoredLease): boolean {
    return processId === this.processId;
  }

  private async run(): Promise<void> {
    const own = (await this.updateLeases()).filter((lease) => this.isOwn(lease));
    const gained = own.map(({ arbiterId }) => arbiterId).filter((id) => !this.owned.has(id));
    if (gained.length > 0 || own.length !== this.owned.size)
      this.log.log(`arbiters that this process watches: ${own.length}`);
    this.owned = new Set(own.map(({ arbiterId }) => arbiterId));
    if (gained.length > 0) for (const listener of this.listeners) listener(gained);
    for (const { arbiterId } of own.filter(({ hasRequests }) => hasRequests)) {
      const requests = await this.database.write((tx) => this.store.takeRequests(tx, arbiterId));
      for (const { name, subjectId } of requests) await this.queue.wake(name, subjectId);
    }
  }

  private async updateLeases(): Promise<readonly StoredLease[]> {
    const leases = await this.store.leases(this.database.read);
    const wanted = leasesToTake(leases, this.processId);
    if (wanted.length === 0) return leases;
    for (const lease of wanted) await this.store.take(this.database.read, lease, this.processId);
    return this.store.leases(this.database.read);
  }

  private async release(): Promise<void> {
    await this.repeat.stop();
    this.owned = new Set();
    await this.database.write((tx) => this.store.release(tx, this.processId));
  }
}
