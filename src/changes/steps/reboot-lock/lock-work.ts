import { setTimeout as wait } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { ChangeLock } from '../../../inventory/reboot-locks/change-lock.ts';
import type { RebootLock } from '../../../inventory/reboot-locks/reboot-lock.entity.ts';
import { RebootLocksStore } from '../../../inventory/reboot-locks/reboot-locks.store.ts';
import type { LockChange } from '../../../inventory/reboot-locks/rules/states.ts';
import { theJob } from '../../../kernel/actor.ts';
import { error, findingsKey, type Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock, MINUTE_MS, SECOND_MS } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { clusterIdOf } from '../../engine/job-kind.ts';
import { JobContext } from '../../engine/plan/job-context.ts';
import type { Job } from '../../engine/records/job.entity.ts';
import { StepFailure, type StepWork } from '../../engine/step.ts';
import { ReadNodes } from './read-nodes.ts';
import { nodesIn, type LockReading, type ReadNode } from './rules/evidence.ts';

export type Work = Pick<StepWork<unknown>, 'job' | 'hostOf' | 'signal'>;

/** A reading in which every node is alive. */
export type SoundReading = LockReading & { readonly node: ReadNode };

/** Enough for a new connection, and far less than HA takes to fence a node whose guests would then have nowhere to go. */
const FAULT_MS = 30 * SECOND_MS;
/** HA takes half a minute to act on a request. */
const IDLE_MS = 2 * MINUTE_MS;
/** While tasks run, a step waits until the lock is due, but at least this long. */
const BUSY_MS = 30 * MINUTE_MS;
/** HA shows a failed migration for one round of 10 s. */
const LONGEST_PAUSE_MS = 2 * SECOND_MS;
const MOST_SHOWN = 5;

/** What the steps of both jobs do with their lock. */
@Injectable()
export class LockWork {
  constructor(
    private readonly database: Database,
    private readonly locks: RebootLocksStore,
    private readonly changeLock: ChangeLock,
    private readonly context: JobContext,
    private readonly read: ReadNodes,
    private readonly clock: Clock,
  ) {}

  /** @returns null once the lock has ended */
  find(job: Job): Promise<RebootLock | null> {
    return this.locks.heldOn(this.database.read, clusterIdOf(job));
  }

  /** @throws StepFailure if its owner has withdrawn it, or a person has broken it */
  async require(job: Job): Promise<RebootLock> {
    return requireOwn(await this.find(job), job);
  }

  async change(job: Job, decide: (lock: RebootLock) => LockChange): Promise<void> {
    const { id } = await this.require(job);
    await this.database.write(async (tx) => {
      const lock = requireOwn(await this.locks.hold(tx, EVERYTHING, id), job);
      await this.changeLock.run(tx, theJob(job.id), lock, decide(lock));
    });
  }

  /**
   * Reads the nodes until all are alive and nothing is missing. The lock shows what is.
   * @throws StepFailure if a fault lasts, if nothing happens any more, or at the deadline
   */
  async until(
    { job, hostOf, signal }: Work,
    missingIn: (reading: SoundReading, lock: RebootLock) => readonly Finding[],
    how: 'briefly' | 'fully' = 'briefly',
  ): Promise<SoundReading> {
    const target = await this.context.targetOf(job);
    if (!target) throw new Error(`the cluster of job ${job.id} no longer exists`);
    const begunAt = this.clock.now();
    let [soundAt, busyAt] = [begunAt, begunAt];
    for (let pauseMs = 50; ; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
      const lock = await this.require(job);
      const { node, peers, faults } = await this.read[how]({ target, openHost: hostOf }, lock.nodeId);
      signal.throwIfAborted();
      const sound = node && faults.length === 0 ? { node, peers, faults } : null;
      const missing = (sound ? missingIn(sound, lock) : faults).slice(0, MOST_SHOWN);
      if (sound && missing.length === 0) return sound;
      const now = this.clock.now();
      if (sound) soundAt = now;
      if (sound && nodesIn(sound).some(isAtWork)) busyAt = now;
      const deadline = Math.min(soundAt + FAULT_MS, busyAt + IDLE_MS, Math.max(lock.dueAt, begunAt + BUSY_MS));
      if (now > deadline) throw new StepFailure(inVain(lock, missing, !sound));
      const findings = missing.map((finding): Finding => (sound ? { ...finding, severity: 'info' } : finding));
      if (findingsKey(findings) !== findingsKey(lock.findings)) await this.change(job, () => ({ findings }));
      await wait(pauseMs, undefined, { signal });
    }
  }
}

const isAtWork = ({ commands, tasks, copied }: ReadNode): boolean => commands.length + tasks.length + copied.length > 0;

const inVain = ({ nodeName }: RebootLock, missing: readonly Finding[], isFault: boolean): Finding =>
  error('waited_in_vain', nodeName, {
    isFault,
    codes: missing.map(({ code }) => code),
    detail: missing.map(({ message }) => message).join(' '),
  });

const requireOwn = (lock: RebootLock | null, { id, kind }: Job): RebootLock => {
  const states = kind === 'drain-node' ? ['draining'] : ['granted', 'returning'];
  if (lock?.jobId === id && states.includes(lock.state)) return lock;
  throw new StepFailure(error('lock_taken_back', kind));
};
