import { Injectable } from '@nestjs/common';
import { RebootLocksStore } from '../../../inventory/reboot-locks/reboot-locks.store.ts';
import { lockHeld } from '../../../inventory/reboot-locks/rules/owner.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { conflict } from '../../../kernel/refusal.ts';
import type { Session, Transaction } from '../../../platform/database/database.ts';
import { VotesStore } from '../../../votes/store/votes.store.ts';
import type { JobKind, JobTarget } from '../job-kind.ts';

/** While a node may be rebooted at any moment, no other job changes its cluster or its qnetd (invariant 55). */
@Injectable()
export class JobLocks {
  constructor(
    private readonly locks: RebootLocksStore,
    private readonly votes: VotesStore,
  ) {}

  async inTheWay(session: Session, kind: JobKind, { arbiter, instance, cluster }: JobTarget): Promise<Finding | null> {
    if (!kind.changes || kind.rebootLock) return null;
    if (cluster) {
      const lock = await this.locks.heldOn(session, cluster.id);
      return lock && lockHeld(lock);
    }
    if ((await this.locks.heldAt(session, instance.id)).length === 0) return null;
    // A lock must not delay the replacement of a qnetd that is gone.
    const isGone = (await this.votes.findInstanceState(session, instance.id))?.clients === null;
    return isGone && kind.name === 'prepare-arbiter' ? null : error('lock_at_qnetd', arbiter.name);
  }

  /** Call it after the job has occupied its target. A lock is stored together with a job, so none can come in between. */
  async requireRoom(tx: Transaction, kind: JobKind, target: JobTarget, jobId: string): Promise<void> {
    const obstacle = await this.inTheWay(tx, kind, target);
    if (obstacle) throw conflict(obstacle);
    if (kind.rebootLock !== 'needs' || !target.cluster) return;
    const lock = await this.locks.heldOn(tx, target.cluster.id);
    if (lock?.jobId !== jobId) throw conflict(error('lock_missing', target.cluster.name));
  }
}
