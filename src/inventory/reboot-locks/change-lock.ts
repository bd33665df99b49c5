import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Actor } from '../../kernel/actor.ts';
import { requireWritten } from '../../kernel/expected-version.ts';
import { Clock } from '../../kernel/time.ts';
import type { Transaction } from '../../platform/database/database.ts';
import type { RebootLock } from './reboot-lock.entity.ts';
import { RebootLocksStore } from './reboot-locks.store.ts';
import { afterChange, eventOf, type LockChange } from './rules/states.ts';

/** The only way in which a lock is written, so that each change of its state is in the audit log. */
@Injectable()
export class ChangeLock {
  constructor(
    private readonly locks: RebootLocksStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  async insert(tx: Transaction, actor: Actor, lock: RebootLock): Promise<void> {
    await this.locks.insert(tx, lock);
    await this.record(tx, actor, lock);
  }

  /** @throws a refusal if the lock has changed since it was read */
  async run(tx: Transaction, actor: Actor, before: RebootLock, change: LockChange): Promise<RebootLock> {
    const after = afterChange(before, change, this.clock.now());
    requireWritten(await this.locks.replace(tx, after, before.version));
    if (after.state !== before.state) await this.record(tx, actor, after);
    return after;
  }

  private record(tx: Transaction, actor: Actor, lock: RebootLock): Promise<void> {
    const data = { lockId: lock.id, clusterId: lock.clusterId, node: lock.nodeName, owner: lock.owner };
    return this.audit.record(tx, actor, lock.customerId, { kind: eventOf(lock), data });
  }
}
