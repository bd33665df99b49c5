import { Injectable } from '@nestjs/common';
import { isInFuture } from '../../kernel/clock-change.ts';
import type { Instant } from '../../kernel/time.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { Database, type Session, type Transaction } from '../../platform/database/database.ts';
import { EventLoopYielder } from '../../platform/clock/event-loop-yielder.ts';
import { EvaluateInstances, ReadingChanges } from './evaluate-instances.ts';
import { EvaluateVotes } from './evaluate-votes.ts';
import { StoreStates } from './store-states.ts';
import { textOfNode, ReadingBudgets } from '../store/reading-budgets.ts';
import { NewestViews, parseReading } from '../store/newest-views.ts';
import { digestOf, textOf } from '../store/raw-reading.ts';
import { PortFirewalls } from './port-firewalls.ts';
import { ReportPace } from './report-pace.ts';
import { SharedTimes, type SharedTime } from '../store/shared-times/shared-times.ts';
import type { NewReading, Source } from '../store/source.ts';
import type { Reading } from '../store/vote.entity.ts';
import { VotesStore } from '../store/votes.store.ts';
import type { Extension } from '../store/shared-times/shared-times.store.ts';

interface Waiting {
  readonly readings: readonly NewReading[];
  /** Clusters to evaluate even if their readings have not changed. */
  readonly clusterIds: readonly string[];
  readonly resolve: () => void;
  readonly reject: (reason: unknown) => void;
}

/**
 * These go first. Behind the readings of a thousand nodes, the view of an arbiter would expire, and all its clusters would have to be
 * evaluated twice more.
 */
const isOfArbiter = ({ readings }: Pick<Waiting, 'readings'>): boolean =>
  readings.length > 0 && readings.every(({ source }) => source.kind === 'arbiter');

/** The most readings in one transaction, so that the first of them does not wait too long. */
const MAX_BATCH = 500;

/** What a batch of readings changes in the rows that are already stored. */
export class RepeatedReadings {
  private readonly repeated = new Map<string, Required<Extension> & { readonly time: SharedTime | null }>();
  private readonly replaced: { readonly id: string; readonly time: SharedTime | null }[] = [];
  private readonly toAttach = new Map<SharedTime, readonly Extension[]>();

  constructor(
    private readonly times: SharedTimes,
    private readonly votes: VotesStore,
  ) {}

  /** The content of this row was read again. */
  add({ kind }: Source, id: string, at: Instant): void {
    const looks = (this.repeated.get(id)?.looks ?? 0) + 1;
    this.repeated.set(id, { id, at, looks, time: this.times.forReadings(kind) });
  }

  /** A new row follows this one, whose time is therefore final. */
  addReplaced({ kind }: Source, id: string): void {
    this.replaced.push({ id, time: this.times.forReadings(kind) });
  }

  /** @returns whether some of the repeats need `store` as well */
  async extendInMemory(session: Session): Promise<boolean> {
    for (const [time, rows] of Map.groupBy(this.repeated.values(), (row) => row.time))
      if (time) this.toAttach.set(time, await time.extend(session, rows));
    return this.unshared().length > 0 || [...this.toAttach.values()].some((rows) => rows.length > 0);
  }

  async store(tx: Transaction): Promise<void> {
    await this.votes.extendReadings(tx, this.unshared());
    for (const [time, rows] of this.toAttach) await time.attach(tx, rows);
    for (const { time, id } of this.replaced) await time?.release(tx, [id]);
  }

  private unshared(): Required<Extension>[] {
    return [...this.repeated.values()].filter(({ time }) => time === null);
  }
}

/** The database changes that a batch of readings causes. */
interface Batch {
  readonly rows: Map<string, Reading>;
  readonly repeated: RepeatedReadings;
  readonly changes: ReadingChanges;
  /** Sources whose last stored reading lies in the future. */
  readonly inFuture: { readonly source: Source; readonly at: Instant }[];
  /** The ids of the rows that make room for new ones. */
  readonly displaced: string[];
}

/**
 * Stores readings, and evaluates the clusters whose readings have changed. Readings that arrive while others are being stored share the
 * next transaction.
 */
@Injectable()
export class ProcessReadings {
  private waiting: Waiting[] = [];
  private isRunning = false;
  /** On SQLite only the disk interrupts this work, so a queue that never empties would block the event loop. */
  private readonly yielder = new EventLoopYielder();
  private readonly budgets = new ReadingBudgets();

  constructor(
    private readonly database: Database,
    private readonly votes: VotesStore,
    private readonly views: NewestViews,
    private readonly evaluate: EvaluateVotes,
    private readonly evaluateInstances: EvaluateInstances,
    private readonly states: StoreStates,
    private readonly pace: ReportPace,
    private readonly firewalls: PortFirewalls,
    private readonly times: SharedTimes,
  ) {}

  /**
   * Resolves once all that is new in the readings, and the resulting states, are durable.
   * @throws whatever the database throws; then none of the readings is stored, except perhaps those of arbiters
   */
  async run(readings: readonly NewReading[]): Promise<void> {
    // A job reads an arbiter together with nodes. If that reading waited with theirs, it would later replace a newer one.
    const parts = Map.groupBy(readings, ({ source }) => source.kind === 'arbiter').values();
    await Promise.all([...parts].map((part) => this.enqueue({ readings: part, clusterIds: [] })));
  }

  /** Evaluates clusters again whose readings have not changed, because their registration changed or their views expired. */
  reevaluate(clusterIds: readonly string[]): Promise<void> {
    return clusterIds.length === 0 ? Promise.resolve() : this.enqueue({ readings: [], clusterIds });
  }

  private enqueue(work: Pick<Waiting, 'readings' | 'clusterIds'>): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const firstOther = isOfArbiter(work) ? this.waiting.findIndex((one) => !isOfArbiter(one)) : -1;
    this.waiting.splice(firstOther === -1 ? this.waiting.length : firstOther, 0, { ...work, resolve, reject });
    if (!this.isRunning) void this.work();
    return promise;
  }

  private async work(): Promise<void> {
    this.isRunning = true;
    while (this.waiting.length > 0) {
      await this.yielder.yieldIfDue();
      await this.times.exclusively(() => this.settle(this.next()));
    }
    this.isRunning = false;
  }

  private async settle(batch: readonly Waiting[]): Promise<void> {
    const readings = batch.flatMap((one) => one.readings);
    const clusterIds = batch.flatMap((one) => one.clusterIds);
    try {
      await this.store(readings, clusterIds);
      for (const { source } of readings) this.views.stored(source);
      for (const { resolve } of batch) resolve();
    } catch (reason) {
      for (const { source } of readings) this.views.forget(source);
      for (const { reject } of batch) reject(reason);
    }
  }

  private next(): Waiting[] {
    const batch: Waiting[] = [];
    let count = 0;
    for (let one = this.waiting[0]; one && count < MAX_BATCH; one = this.waiting[0]) {
      batch.push(one);
      count += one.readings.length + one.clusterIds.length;
      this.waiting.shift();
    }
    return batch;
  }

  private async store(readings: readonly NewReading[], clusterIds: readonly string[]): Promise<void> {
    const changes = new ReadingChanges(clusterIds);
    const repeated = new RepeatedReadings(this.times, this.votes);
    const batch: Batch = { rows: new Map(), repeated, changes, inFuture: [], displaced: [] };
    for (const reading of readings) {
      await this.yielder.yieldIfDue();
      await this.take(reading, batch);
    }
    const hasRepeatsToStore = await repeated.extendInMemory(this.database.read);
    const instances = await this.evaluateInstances.run(changes.instances);
    const changed = await this.evaluateInstances.changedClusterIds(changes);
    const reported = this.pace.admit([...changes.reported].filter((id) => !changed.has(id)));
    const readAgain = await this.votes.awaitingSecondReading(this.database.read, [...changes.repeated]);
    const evaluations = await this.evaluate.evaluateAll(new Set([...changed, ...reported, ...readAgain]));
    await this.firewalls.recordClientAddresses(evaluations);
    await this.yielder.yieldIfDue();
    const evaluated = new Set(evaluations.map(({ cluster }) => cluster.id));
    const unwatched = clusterIds.filter((id) => !evaluated.has(id));
    const news = [batch.inFuture, [...batch.rows], instances, evaluations, unwatched];
    if (!hasRepeatsToStore && news.every(({ length }) => length === 0)) return;
    await this.database.write(async (tx) => {
      await repeated.store(tx);
      await this.votes.clampFutureReadings(tx, batch.inFuture);
      await this.votes.insertReadings(tx, [...batch.rows.values()]);
      await this.votes.putInstanceStates(tx, instances);
      await this.states.run(tx, evaluations);
      await this.states.forget(tx, unwatched);
      await this.votes.deleteReadings(tx, batch.displaced);
    });
  }

  private async take(reading: NewReading, { rows, repeated, changes, inFuture, displaced }: Batch): Promise<void> {
    const { source, at, askedAt } = reading;
    const raw = this.budgets.bounded(reading);
    const digest = digestOf(raw);
    const known = await this.views.of(source);
    if (known && isInFuture(known.lastAt, at)) inFuture.push({ source, at });
    // After a gap so long that the last view had expired, a new row begins: a row stands for readings without a gap. The clusters that
    // were evaluated without this view are then evaluated again.
    const before = known && this.evaluate.isFresh(source, known.lastAt, at) ? known : null;
    if (before?.digest === digest) {
      this.views.putAgain(reading, before);
      const id = before.readingId;
      const row = rows.get(id);
      if (row) rows.set(id, { ...row, lastAt: at, looks: row.looks + 1 });
      else repeated.add(source, id, at);
      // The view may have expired while this reading waited, and its clusters may have been evaluated without it.
      if (this.evaluate.hasExpired(source, before.lastAt)) changes.addChanged(source, null, before.content);
      else changes.addUnchanged(source);
      return;
    }
    if (known) repeated.addReplaced(source, known.readingId);
    const content = known?.digest === digest ? known.content : parseReading(source, raw);
    // For an arbiter with hundreds of clusters, parsing, storing and comparing take milliseconds each.
    await this.yielder.yieldIfDue();
    const id = randomUUIDv7();
    const text = source.kind === 'arbiter' ? textOf(raw) : textOfNode(raw);
    rows.set(id, { id, ...columnsOf(source), at, lastAt: at, looks: 1, digest, raw: text });
    displaced.push(...this.budgets.charge(reading, { id, raw: text }));
    const view = this.views.put(source, { readingId: id, digest, firstAt: at, lastAt: at, askedAt }, content);
    await this.yielder.yieldIfDue();
    changes.addChanged(source, before?.content ?? null, view.content);
  }
}

const columnsOf = (source: Source): Pick<Reading, 'source' | 'instanceId' | 'clusterId' | 'customerId' | 'nodeId'> => {
  if (source.kind === 'arbiter')
    return { source: 'arbiter', instanceId: source.instanceId, clusterId: null, customerId: null, nodeId: null };
  const { kind, clusterId, customerId, nodeId } = source;
  return { source: kind, instanceId: null, clusterId, customerId, nodeId };
};
