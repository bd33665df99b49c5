import { setImmediate as turn } from 'node:timers/promises';
import { Inject, Injectable, Logger } from '@nestjs/common';
import { hasElapsed } from '../kernel/clock-change.ts';
import { Clock, HOUR_MS, DAY_MS, type Instant } from '../kernel/time.ts';
import { Loops } from '../platform/clock/loops.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { isUniqueViolation } from '../platform/database/constraint.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import type { AuditCheckpointRow } from './audit-checkpoint.entity.ts';
import { AuditTreeStore } from './audit-tree.store.ts';
import { CheckpointFiles } from './checkpoint-files.ts';
import { AuditCheckpoints } from './checkpoints.ts';
import { CheckpointsStore } from './checkpoints.store.ts';
import { isDamage, damaged } from './damaged.ts';
import { LogKey } from './log-key.ts';
import type { LeafRange } from './rules/merkle.ts';
import { AuditStore } from './audit.store.ts';
import { isAsWritten } from './export-rows.ts';

const FILES_PER_RUN = 50;

/** Called within the transaction that stores the checkpoint. */
export type CheckpointListener = (tx: Transaction, checkpoint: AuditCheckpointRow) => Promise<void>;

/** Called with one sentence that says how the log was changed. */
export type DamageListener = (tx: Transaction, detail: string) => Promise<void>;

interface CheckResult {
  readonly state: 'intact' | 'damaged' | 'unchecked';
  readonly checkedAt: Instant | null;
  readonly damage: string | null;
}

/** As many events as one stored hash covers: some milliseconds of work. */
const PIECE = 256;

/**
 * Computes the hashes of the log again from its rows, one part at a time and everything about once a day. Signing only reads the hashes,
 * so this check finds rows that were changed without their hash.
 */
@Injectable()
export class RecheckLog {
  private fullRun: Promise<void> | null = null;

  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
    private readonly tree: AuditTreeStore,
    private readonly kept: CheckpointsStore,
    private readonly checkpoints: AuditCheckpoints,
    private readonly clock: Clock,
  ) {}

  /**
   * Checks the next part when it is due, and a damaged part every time.
   * @throws a problem: `audit_log_damaged`; nothing is signed until the part is restored
   */
  async run(): Promise<void> {
    const size = await this.tree.size(this.database.read);
    const { from, at, damage } = await this.tree.rechecked(this.database.read);
    const now = this.clock.now();
    const isTime = hasElapsed(at, DAY_MS / Math.ceil(size / PIECE), now);
    if (size === 0 || (damage === null && !isTime)) return;
    const piece = { from: from < size ? from : 0, to: Math.min(size, from + PIECE) };
    await this.recheckAndNote(piece, damage);
    const next = piece.to < size ? piece.to : 0;
    await this.database.write((tx) => this.tree.markIntact(tx, next, now, damage));
  }

  /** Checks every part now. Callers share a run that is under way. `result` says what it has found. */
  runInFull(): Promise<void> {
    return (this.fullRun ??= this.recheckAll().finally(() => (this.fullRun = null)));
  }

  async result(): Promise<CheckResult> {
    try {
      // Refuses if a damaged part is on record, and also finds an end that was cut off.
      await this.checkpoints.current();
    } catch (thrown) {
      if (!isDamage(thrown)) throw thrown;
      return { state: 'damaged', checkedAt: this.clock.now(), damage: thrown.detail };
    }
    const { intactAt } = await this.tree.rechecked(this.database.read);
    return { state: intactAt === null ? 'unchecked' : 'intact', checkedAt: intactAt, damage: null };
  }

  private async recheckAll(): Promise<void> {
    const size = await this.tree.size(this.database.read);
    const { damage } = await this.tree.rechecked(this.database.read);
    try {
      for (let from = 0; from < size; from += PIECE)
        await this.recheckAndNote({ from, to: Math.min(size, from + PIECE) }, damage);
      await this.database.write((tx) => this.tree.markIntact(tx, 0, this.clock.now(), damage));
    } catch (thrown) {
      if (!isDamage(thrown)) throw thrown;
    }
  }

  /** @param known the damage on record */
  private async recheckAndNote(piece: LeafRange, known: string | null): Promise<void> {
    try {
      await this.recheck(piece);
    } catch (thrown) {
      if (isDamage(thrown) && thrown.detail !== known)
        await this.database.write((tx) => this.tree.noteDamage(tx, piece.from, thrown.detail));
      throw thrown;
    }
  }

  private async recheck({ from, to }: LeafRange): Promise<void> {
    const events = await this.audit.between(this.database.read, EVERYTHING, { from, to }, PIECE);
    for (let seq = from; seq < to; seq += 1) {
      const event = events[seq - from];
      if (!event || Number(event.seq) !== seq || !isAsWritten(event)) throw damaged(`event ${seq} was changed`);
    }
    await turn();
    await this.tree.verify(this.database.read, to);
    for (const checkpoint of await this.kept.between(this.database.read, from + 1, to)) {
      await turn();
      await this.checkpoints.verify(checkpoint);
    }
  }
}

/** Stores a checkpoint after a configured number of events, and at the latest an hour after the previous one if there were any events. */
@Injectable()
export class KeepCheckpoints {
  private readonly log = new Logger('audit');
  private readonly listeners: CheckpointListener[] = [];
  private readonly damageListeners: DamageListener[] = [];
  private lastFailure: string | null = null;
  private isDamageReported = false;
  private isCheckedSinceStart = false;

  constructor(
    private readonly database: Database,
    private readonly tree: AuditTreeStore,
    private readonly checkpoints: AuditCheckpoints,
    private readonly store: CheckpointsStore,
    private readonly key: LogKey,
    private readonly files: CheckpointFiles,
    private readonly recheck: RecheckLog,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    loops.add('store-checkpoints', () => this.runAndReport());
  }

  onStored(listener: CheckpointListener): void {
    this.listeners.push(listener);
  }

  onDamaged(listener: DamageListener): void {
    this.damageListeners.push(listener);
  }

  /** Rechecks a part of the log, stores a checkpoint if one is due, and writes stored checkpoints to files. */
  async run(): Promise<void> {
    await this.recheck.run();
    // Finds changes made while the service was stopped now, not with the next checkpoint.
    if (!this.isCheckedSinceStart) await this.checkpoints.current();
    this.isCheckedSinceStart = true;
    if (await this.isTime()) await this.keep();
    await this.writeFiles();
  }

  private async isTime(): Promise<boolean> {
    const size = await this.tree.size(this.database.read);
    const last = await this.store.newest(this.database.read);
    const more = size - (last?.size ?? 0);
    if (more === 0) return false;
    // A log that is shorter than its checkpoint was truncated: signing reports that.
    if (more < 0) return true;
    return (
      more >= this.config.audit.checkpointEvery ||
      hasElapsed(last?.createdAt ?? (await this.key.madeAt()), HOUR_MS, this.clock.now())
    );
  }

  private async keep(): Promise<void> {
    const { size, rootHash, text } = await this.checkpoints.current();
    const row = { id: randomUUIDv7(), size, rootHash, text, createdAt: this.clock.now(), filedAt: null };
    try {
      await this.database.write(async (tx) => {
        await this.store.insert(tx, row);
        for (const listener of this.listeners) await listener(tx, row);
      });
    } catch (thrown) {
      // Another process has stored the same checkpoint.
      if (!isUniqueViolation(thrown)) throw thrown;
    }
  }

  private async writeFiles(): Promise<void> {
    if (!this.files.isConfigured) return;
    for (const kept of await this.store.unfiled(this.database.read, FILES_PER_RUN)) {
      await this.checkpoints.verify(kept);
      await this.files.write(kept);
      await this.database.write((tx) => this.store.markFiled(tx, kept.id, this.clock.now()));
    }
  }

  private async runAndReport(): Promise<void> {
    try {
      await this.run();
      this.lastFailure = null;
      this.isDamageReported = false;
    } catch (thrown) {
      await this.report(thrown);
    }
  }

  /** Reports each failure once, not every second. */
  private async report(thrown: unknown): Promise<void> {
    const failure = thrown instanceof Error ? thrown.message : 'unknown';
    if (failure !== this.lastFailure) this.log.error(thrown, 'storing audit checkpoints');
    this.lastFailure = failure;
    if (!isDamage(thrown) || this.isDamageReported) return;
    // If this fails, the next run tries again.
    this.isDamageReported = await this.notify(thrown.detail).catch(() => false);
  }

  private notify(detail: string): Promise<boolean> {
    return this.database.write(async (tx) => {
      for (const listener of this.damageListeners) await listener(tx, detail);
      return true;
    });
  }
}
