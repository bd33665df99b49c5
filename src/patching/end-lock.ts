import { Injectable } from '@nestjs/common';
import { JobControl } from '../changes/engine/run/job-control.ts';
import { ChangeLock } from '../inventory/reboot-locks/change-lock.ts';
import type { RebootLock } from '../inventory/reboot-locks/reboot-lock.entity.ts';
import { RebootLocksStore } from '../inventory/reboot-locks/reboot-locks.store.ts';
import { isOwner } from '../inventory/reboot-locks/rules/owner.ts';
import { broken, isHeld, type LockChange } from '../inventory/reboot-locks/rules/states.ts';
import type { Caller } from '../kernel/caller.ts';
import { info } from '../kernel/finding.ts';
import { conflict, forbidden, Refusal } from '../kernel/refusal.ts';
import { covers } from '../kernel/scope.ts';
import { Database } from '../platform/database/database.ts';
import { ContinueLocks } from './continue-locks.ts';
import type { LockRelease } from './reboot-locks.schema.ts';

@Injectable()
export class EndLock {
  constructor(
    private readonly database: Database,
    private readonly locks: RebootLocksStore,
    private readonly changeLock: ChangeLock,
    private readonly jobs: JobControl,
    private readonly continuation: ContinueLocks,
  ) {}

  /** Only a request: the lock ends when a job has seen that its node is back. @throws a refusal: 404, 409 */
  release(caller: Caller, id: string, { owner, rebooted, withdrawn }: LockRelease): Promise<RebootLock> {
    return this.change(caller, id, (lock) => {
      if (!isOwner(lock, caller, owner ?? null)) throw conflict('lock_of_another');
      const reboots = rebooted ?? lock.reboots;
      if (!isHeld(lock.state) || (lock.state === 'returning' && reboots === lock.reboots)) return null;
      const failure = withdrawn || lock.state === 'draining' ? [info('lock_withdrawn', lock.nodeName)] : lock.failure;
      return { state: 'returning', reboots, failure };
    });
  }

  /** @throws a refusal: 404; 403 for a customer's token, if the provider has the lock */
  break(caller: Caller, id: string): Promise<RebootLock> {
    return this.change(caller, id, (lock) => {
      if (!covers(caller.scope, lock.askedBy.customerId))
        throw forbidden('forbidden', { detail: 'Only the provider can break its own lock.' });
      return isHeld(lock.state) ? broken(lock) : null;
    });
  }

  private async change(caller: Caller, id: string, decide: (lock: RebootLock) => LockChange | null) {
    const { before, after } = await this.database.write(async (tx) => {
      const lock = await this.locks.hold(tx, caller.scope, id);
      const change = decide(lock);
      return { before: lock, after: change ? await this.changeLock.run(tx, caller.actor, lock, change) : lock };
    });
    if (before.state === 'draining') await this.jobs.cancel(caller, before.jobId).catch(unlessTooLate);
    this.continuation.wake();
    return after;
  }
}

/** A drain that cannot be cancelled any more fails at its last step, which grants only a lock that is still draining. */
const unlessTooLate = (thrown: unknown): void => {
  if (!(thrown instanceof Refusal)) throw thrown;
};
