import { setImmediate as turn } from 'node:timers/promises';
import { Inject, Injectable } from '@nestjs/common';
import { hasElapsed } from '../kernel/clock-change.ts';
import type { LeafRange } from './rules/merkle.ts';
import { DAY_MS, type Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { AuditTreeStore } from './audit-tree.store.ts';
import { AuditStore } from './audit.store.ts';
import { AuditCheckpoints } from './checkpoints.ts';
import { CheckpointsStore } from './checkpoints.store.ts';
import { damaged, isDamage } from './damaged.ts';
import { isAsWritten } from './export-rows.ts';

/** As many events as one stored hash covers: some milliseconds of work. */
const PIECE = 256;

/**
 * Computes the hashes of the log again from its rows, one part at a time and everything about once a day. Signing only reads the hashes,
 * so this check finds rows that were changed without their hash.
 */
@Injectable()
export class RecheckLog {
  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
    private readonly tree: AuditTreeStore,
    private readonly kept: CheckpointsStore,
    private readonly checkpoints: AuditCheckpoints,
    @Inject(CLOCK) private readonly clock: Clock,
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
    try {
      await this.recheck(piece);
    } catch (thrown) {
      if (isDamage(thrown) && thrown.detail !== damage)
        await this.database.write((tx) => this.tree.noteDamage(tx, piece.from, thrown.detail));
      throw thrown;
    }
    const next = piece.to < size ? piece.to : 0;
    await this.database.write((tx) => this.tree.markIntact(tx, next, now, damage));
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
