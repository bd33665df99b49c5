import { Injectable } from '@nestjs/common';
import { RequestJob } from '../changes/engine/plan/request-job.ts';
import { JobEnds } from '../changes/engine/records/job-ends.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { ClustersStore, type ClusterWithNodes } from '../inventory/clusters/clusters.store.ts';
import { subjectOf } from '../inventory/clusters/rules/node-subject.ts';
import { ChangeLock } from '../inventory/reboot-locks/change-lock.ts';
import type { RebootLock } from '../inventory/reboot-locks/reboot-lock.entity.ts';
import { RebootLocksStore } from '../inventory/reboot-locks/reboot-locks.store.ts';
import { broken, type LockChange, isHeld } from '../inventory/reboot-locks/rules/states.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { theServiceAsCaller, type Caller } from '../kernel/caller.ts';
import { type Finding, info } from '../kernel/finding.ts';
import { Refusal, conflict, forbidden } from '../kernel/refusal.ts';
import { EVERYTHING, covers } from '../kernel/scope.ts';
import { Clock, type Instant } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database } from '../platform/database/database.ts';
import { VotesStore } from '../votes/store/votes.store.ts';
import { isPeerDown, whileGranted, whileReturning, type Peers } from './rules/findings.ts';
import { nextFor } from './rules/next.ts';
import { JobControl } from '../changes/engine/run/job-control.ts';
import { isOwner } from '../inventory/reboot-locks/rules/owner.ts';
import type { LockRelease } from './reboot-locks.schema.ts';

/** A plan waits 25 s for a node that is down. */
const AT_ONCE = 16;

/** Takes a lock to its end, and requests the jobs for that. It decides nothing about hosts: their plans and steps do, on what they have just read. */
@Injectable()
export class ContinueLocks {
  private readonly repeat: Repeat;
  /** When this process last planned a job for each lock. */
  private plannedAt = new Map<string, Instant>();

  constructor(
    private readonly database: Database,
    private readonly locks: RebootLocksStore,
    private readonly changeLock: ChangeLock,
    private readonly clusters: ClustersStore,
    private readonly votes: VotesStore,
    private readonly jobs: JobsStore,
    private readonly control: JobControl,
    private readonly requestJob: RequestJob,
    private readonly clock: Clock,
    ends: JobEnds,
    loops: Loops,
  ) {
    this.repeat = loops.add('continue-locks', async () => {
      const held = await this.locks.held(this.database.read);
      this.plannedAt = new Map([...this.plannedAt].filter(([id]) => held.some((lock) => lock.id === id)));
      await this.repeat.each(held, AT_ONCE, (lock) => this.run(lock).catch(unlessOvertaken));
    });
    ends.listen(({ kind }) => {
      if (kind === 'drain-node') this.wake();
    });
  }

  /** Only a request: the lock ends when a job has seen that its node is back. @throws a refusal: 404, 409 */
  release(caller: Caller, id: string, { owner, rebooted, withdrawn }: LockRelease): Promise<RebootLock> {
    return this.changeFor(caller, id, (lock) => {
      if (!isOwner(lock, caller, owner ?? null)) throw conflict('lock_of_another');
      const reboots = rebooted ?? lock.reboots;
      if (!isHeld(lock.state) || (lock.state === 'returning' && reboots === lock.reboots)) return null;
      const failure = withdrawn || lock.state === 'draining' ? [info('lock_withdrawn', lock.nodeName)] : lock.failure;
      return { state: 'returning', reboots, failure };
    });
  }

  /** @throws a refusal: 404; 403 for a customer's token, if the provider has the lock */
  break(caller: Caller, id: string): Promise<RebootLock> {
    return this.changeFor(caller, id, (lock) => {
      if (!covers(caller.scope, lock.askedBy.customerId))
        throw forbidden('forbidden', { detail: 'Only the provider can break its own lock.' });
      return isHeld(lock.state) ? broken(lock) : null;
    });
  }

  private async changeFor(caller: Caller, id: string, decide: (lock: RebootLock) => LockChange | null) {
    const { before, after } = await this.database.write(async (tx) => {
      const lock = await this.locks.hold(tx, caller.scope, id);
      const change = decide(lock);
      return { before: lock, after: change ? await this.changeLock.run(tx, caller.actor, lock, change) : lock };
    });
    // A drain that cannot be cancelled any more fails at its last step, which grants only a lock that is still draining.
    if (before.state === 'draining') await this.control.cancel(caller, before.jobId).catch(unlessOvertaken);
    this.wake();
    return after;
  }

  private wake(): void {
    void this.repeat.wake();
  }

  private async run(stored: RebootLock): Promise<void> {
    const session = this.database.read;
    const cluster = await this.clusters.find(session, EVERYTHING, stored.clusterId);
    if (!cluster) return void (await this.change(stored, broken(stored)));
    const job = await this.jobs.find(session, EVERYTHING, stored.jobId);
    const now = this.clock.now();
    const peers = await this.peersOf(cluster, stored);
    const lock = stored.state === 'granted' ? await this.show(stored, whileGranted(stored, peers, now)) : stored;
    const next = nextFor(lock, { job, isPeerDown: isPeerDown(peers), plannedAt: this.plannedAt.get(lock.id) }, now);
    if (next === 'undo') await this.change(lock, { state: 'returning', failure: findingsOf(job) });
    else if (next === 'wait-for-person') await this.show(lock, findingsOf(job));
    else if (next !== 'wait') await this.requestReturn(lock, next === 'end-maintenance');
  }

  private async requestReturn(lock: RebootLock, peerIsDown: boolean): Promise<void> {
    this.plannedAt.set(lock.id, this.clock.now());
    const { clusterId, nodeId, askedBy } = lock;
    const caller = theServiceAsCaller(randomUUIDv7(), askedBy.actor);
    const request = { kind: 'return-node', clusterId, options: { node: nodeId, peerIsDown }, dryRun: false } as const;
    const kept = lock.findings.filter(({ code }) => code === 'lock_unsafe');
    try {
      const { job, steps, store } = await this.requestJob.withoutStoring(caller, request);
      await store(job, steps, (tx) => this.changeLock.run(tx, THE_SERVICE, lock, { jobId: job.id, findings: kept }));
    } catch (thrown) {
      if (!(thrown instanceof Refusal)) throw thrown;
      const reasons = thrown.findings.length > 0 ? thrown.findings : [thrown.asFinding(lock.nodeName)];
      await this.show(lock, [...kept, ...whileReturning(reasons, lock, this.clock.now())]);
    }
  }

  private async peersOf({ id, nodes }: ClusterWithNodes, { nodeId, createdAt }: RebootLock): Promise<Peers> {
    const peers = nodes.filter((node) => node.id !== nodeId).map((node) => subjectOf(node, nodes));
    const vote = await this.votes.findState(this.database.read, EVERYTHING, id);
    const { findings = [], since = createdAt } = vote ?? {};
    return { findings: findings.filter(({ subject }) => peers.includes(subject)), since };
  }

  private async show(lock: RebootLock, findings: readonly Finding[]): Promise<RebootLock> {
    return JSON.stringify(findings) === JSON.stringify(lock.findings) ? lock : this.change(lock, { findings });
  }

  private change(lock: RebootLock, change: LockChange): Promise<RebootLock> {
    return this.database.write((tx) => this.changeLock.run(tx, THE_SERVICE, lock, change));
  }
}

const findingsOf = (job: Job | null): Finding[] => (job?.finding ? [job.finding] : []);

/** Its owner, a job or another process has changed the lock meanwhile. The next round reads it again. */
const unlessOvertaken = (thrown: unknown): void => {
  if (!(thrown instanceof Refusal)) throw thrown;
};
