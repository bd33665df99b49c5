import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Caller } from '../../kernel/caller.ts';
import { demandMatch } from '../../kernel/expected-version.ts';
import { forbidden } from '../../kernel/refusal.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { Database } from '../../platform/database/database.ts';
import type { Freeze } from './freeze.entity.ts';
import { FreezeStore } from './freeze.store.ts';
import { FreezeWatch } from './freeze-watch.ts';

const demandMsp = ({ scope }: Caller): void => {
  if (scope.kind === 'customer')
    throw forbidden('forbidden', 'A customer’s token cannot freeze or release the service.');
};

/** Freezes and releases all work on hosts. */
@Injectable()
export class FreezeSwitch {
  constructor(
    private readonly database: Database,
    private readonly freezes: FreezeStore,
    private readonly watch: FreezeWatch,
    private readonly audit: AuditStore,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** Stops this process at once and the others within a second. If the service is already frozen, the first reason stays. */
  async freeze(caller: Caller, reason: string): Promise<Freeze> {
    demandMsp(caller);
    const freeze = await this.database.write(async (tx) => {
      const before = await this.freezes.find(tx);
      if (before.frozen) return before;
      const by = caller.actor;
      const after = { ...before, frozen: true, reason, since: this.clock.now(), by, version: before.version + 1 };
      await this.freezes.update(tx, after);
      await this.audit.record(tx, by, null, { kind: 'freeze.set', data: { reason } });
      return after;
    });
    this.watch.stopAll(freeze);
    return freeze;
  }

  /** Queued jobs then continue by themselves; interrupted ones wait until they are retried or undone. */
  async release(caller: Caller, ifMatch: string | undefined): Promise<void> {
    demandMsp(caller);
    await this.database.write(async (tx) => {
      const before = await this.freezes.find(tx);
      demandMatch(ifMatch, before.version);
      if (!before.frozen) return;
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
