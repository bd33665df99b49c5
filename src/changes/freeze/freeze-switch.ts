import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Caller } from '../../kernel/caller.ts';
import { requireMatch } from '../../kernel/expected-version.ts';
import { forbidden } from '../../kernel/refusal.ts';
import { Clock } from '../../kernel/time.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import type { Freeze } from './freeze.entity.ts';
import { FreezeStore } from './freeze.store.ts';
import { FreezeWatch } from './freeze-watch.ts';
import type { Actor } from '../../kernel/actor.ts';

export const requireProvider = ({ scope }: Caller): void => {
  if (scope.kind === 'customer')
    throw forbidden('forbidden', { detail: 'A customer’s token cannot start or end a change freeze.' });
};

/** Freezes and releases all work on hosts. */
@Injectable()
export class FreezeSwitch {
  private readonly conditions: ((tx: Transaction) => Promise<void>)[] = [];

  constructor(
    private readonly database: Database,
    private readonly freezes: FreezeStore,
    private readonly watch: FreezeWatch,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** Stops this process at once and the others within a second. If the service is already frozen, the first reason stays. */
  async freeze(caller: Caller, reason: string): Promise<Freeze> {
    requireProvider(caller);
    return this.database.write((tx) => this.freezeIn(tx, caller.actor, reason));
  }

  async freezeIn(tx: Transaction, by: Actor, reason: string): Promise<Freeze> {
    let freeze = await this.freezes.find(tx);
    if (!freeze.frozen) {
      freeze = { ...freeze, frozen: true, reason, since: this.clock.now(), by, version: freeze.version + 1 };
      await this.freezes.update(tx, freeze);
      await this.audit.record(tx, by, null, { kind: 'freeze.set', data: { reason } });
    }
    tx.afterCommit(() => this.watch.stopAll());
    return freeze;
  }

  /** @param condition throws a refusal while the freeze must stay */
  releaseOnlyIf(condition: (tx: Transaction) => Promise<void>): void {
    this.conditions.push(condition);
  }

  /** Queued jobs then continue by themselves; interrupted ones wait until they are retried or undone. */
  async release(caller: Caller, ifMatch: string | undefined): Promise<void> {
    requireProvider(caller);
    await this.database.write(async (tx) => {
      const before = await this.freezes.find(tx);
      requireMatch(ifMatch, before.version);
      if (!before.frozen) return;
      for (const condition of this.conditions) await condition(tx);
      const after = { ...before, frozen: false, reason: null, since: null, by: null, version: before.version + 1 };
      await this.freezes.update(tx, after);
      await this.audit.record(tx, caller.actor, null, {
        kind: 'freeze.released',
        data: { reason: before.reason ?? '' },
      });
      tx.afterCommit(() => this.watch.notifyRelease());
    });
  }
}
