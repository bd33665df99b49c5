import { Inject, Injectable, Logger, type OnModuleInit } from '@nestjs/common';
import { nextMove, type NextAction } from '../../rules/jobs/progress.ts';
import { waitsForHosts } from '../../rules/jobs/resumption.ts';
import { ServiceFrozen } from '../../freeze/service-frozen.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { CONFIG, type Config } from '../../../platform/config/config.ts';
import { WorkQueue, type WorkContext, type WorkOutcome } from '../../../platform/queue/queue.ts';
import { stoppedByFreeze, stuck, targetGone, waitingForPermit } from '../../rules/jobs/frozen.ts';
import { CutOff } from '../hosts/interruption.ts';
import { JobPermits, PermitMissing } from '../hosts/job-permits.ts';
import { JobLeftovers } from './job-leftovers.ts';
import { MissingVotes } from './missing-votes.ts';
import { JobEnds } from '../records/job-ends.ts';
import { absentNodesOf, type JobTarget } from '../job-kind.ts';
import type { Job } from '../records/job.entity.ts';
import { Journal } from './journal.ts';
import { LeaseKeeper } from '../hosts/lease-keeper.ts';
import { leaseSubject } from '../hosts/leases.ts';
import { JobSessions, type OpenSessions } from '../hosts/job-sessions.ts';
import { JobTools } from '../job-tools.ts';
import { JobContext } from '../plan/job-context.ts';
import { ProofsStore } from '../proofs/proofs.store.ts';
import { rejoinNodes } from '../config/rejoin-nodes.ts';
import { StepGates } from './step-gates.ts';
import { StepRunner } from './step-runner.ts';
import { Steps } from '../steps.ts';
import { takeOver } from '../hosts/fence-hosts.ts';
import { RUN_JOB } from '../waking.ts';
import type { GatedNode } from '../../rules/gates/gate.ts';

/**
 * Jobs mostly wait for hosts, for minutes if a host drops packets. With this many in parallel, a job on healthy hosts never queues behind
 * them. CPU-heavy work (handshakes, signatures) shares one thread whatever this number is, and writes queue at the database.
 */
const AT_ONCE = 200;

/**
 * Onboardings come in bulk, and write all the time. On a busy server, a hundred of them would delay each other's renewals of their leases
 * until those are lost.
 */
const ONBOARDINGS_AT_ONCE = 32;

/** How soon to retry a job that another runner holds, or that failed on a temporary problem. */
const AGAIN_MS = 1_000;

/** Runs jobs to their end, continuing from wherever the journal says they are. */
@Injectable()
export class RunJob implements OnModuleInit {
  private readonly log = new Logger('jobs');
  private onboardings = 0;

  constructor(
    private readonly tools: JobTools,
    private readonly queue: WorkQueue,
    private readonly context: JobContext,
    private readonly sessions: JobSessions,
    private readonly steps: Steps,
    private readonly ends: JobEnds,
    private readonly leftovers: JobLeftovers,
    private readonly proofs: ProofsStore,
    private readonly permits: JobPermits,
    private readonly missingVotes: MissingVotes,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  onModuleInit(): void {
    this.queue.register({ name: RUN_JOB, concurrency: AT_ONCE, process: (id, context) => this.run(id, context) });
  }

  async run(jobId: string, { signal: stop }: Pick<WorkContext, 'signal'>): Promise<WorkOutcome> {
    const job = await this.unfinished(jobId);
    if (!job) return 'done';
    if (job.kind !== 'onboard') return this.runUnderLease(job, stop);
    // One that has begun may have left a cluster half changed, and one that is cancelled only has to end.
    const canWait = job.state === 'queued' && !job.cancelRequested;
    if (canWait && this.onboardings >= ONBOARDINGS_AT_ONCE) return { againInMs: AGAIN_MS };
    this.onboardings += 1;
    return this.runUnderLease(job, stop).finally(() => (this.onboardings -= 1));
  }

  private async runUnderLease(job: Job, stop: AbortSignal): Promise<WorkOutcome> {
    const { id: jobId } = job;
    const askedAt = performance.now();
    const lease = await this.tools.leases.acquire(leaseSubject(job), job.id);
    if (!lease) return { againInMs: AGAIN_MS };
    await using keeper = new LeaseKeeper(this.tools.leases, lease, askedAt);
    try {
      await this.carry(jobId, keeper, stop);
    } catch (thrown) {
      // The current holder of the lease continues the job. If there is none, the next attempt or sweep does.
      if (thrown instanceof CutOff) this.log.log(`job ${jobId}: ${thrown.message}`);
      else this.log.error(thrown instanceof Error ? thrown : new Error(`job ${jobId} failed`));
      return { againInMs: AGAIN_MS };
    }
    // If several processes share the queue, another one continues at once.
    return stop.aborted ? { againInMs: AGAIN_MS } : 'done';
  }

  private async unfinished(jobId: string): Promise<Job | null> {
    const job = await this.tools.jobs.find(this.tools.database.read, EVERYTHING, jobId);
    return job && ['queued', 'running'].includes(job.state) ? job : null;
  }

  private async carry(jobId: string, keeper: LeaseKeeper, stop: AbortSignal): Promise<void> {
    // Read again under the lease: the previous runner may have made progress since.
    const job = await this.unfinished(jobId);
    if (!job) return;
    const steps = await this.tools.jobs.stepsOf(this.tools.database.read, job.id);
    const journal = new Journal(this.tools, keeper.lease, job, steps);
    const target = await this.context.targetOf(job);
    if (!target) return haltWithoutTarget(journal);
    await using sessions = await this.sessions.open(journal, target, keeper, stop);
    try {
      await this.begin(journal, sessions);
      await this.move(journal, target, sessions, stop);
    } catch (thrown) {
      const { reason } = sessions.signal as { reason: unknown };
      if (reason instanceof CutOff) throw reason;
      if (!(reason instanceof ServiceFrozen)) throw thrown;
      // A running job now waits for a person. A job that had not begun just waits for the freeze to be released.
      if (journal.job.state === 'running') await journal.turn({ kind: 'halted' }, stoppedByFreeze(journal.status));
    }
  }

  private async begin(journal: Journal, sessions: OpenSessions): Promise<void> {
    if (journal.job.state !== 'running') {
      await sessions.guard.check();
      return journal.turn({ kind: 'taken' });
    }
    await takeOver(journal, sessions);
    // A node that was off while the job changed corosync.conf cannot come back by itself, and the gates of most steps need it.
    if (!journal.steps.some(({ name, state }) => name === 'write-config' && state !== 'pending')) return;
    const hostIds = livingNodes(journal.job, sessions).map(({ id }) => id);
    await rejoinNodes(hostIds, sessions.of);
  }

  /** Returns when the job has ended, or after the current step if the service should stop. */
  private async move(journal: Journal, target: JobTarget, sessions: OpenSessions, stop: AbortSignal): Promise<void> {
    const gates = new StepGates(livingNodes(journal.job, sessions), sessions.of, this.tools.clock);
    const runner = new StepRunner(journal, this.steps, sessions, gates);
    for (;;) {
      if (stop.aborted) return;
      await journal.noticeCancellation();
      const move = nextMove(journal.progress);
      if (move === null) return;
      try {
        if (move.kind === 'do' || move.kind === 'undo') {
          await sessions.guard.check();
          const stage = move.positions.map((position) => journal.step(position));
          await this.permits.requireFor(stage, journal.steps, journal.job, target);
        }
        await this.make(move, journal, runner, () => this.missingVotes.afterUndo(journal.job, target, sessions));
      } catch (thrown) {
        if (!(thrown instanceof PermitMissing)) throw thrown;
        await this.waitForPermit(thrown, journal, runner);
      }
    }
  }

  /** To the nodes, that is like a service that has died: their timers restore corosync.conf and arm HA. */
  private async waitForPermit(missing: PermitMissing, journal: Journal, runner: StepRunner): Promise<void> {
    const wait = await this.permits.waitFor(missing, journal.job);
    await runner.prepareFreeze();
    await journal.turn({ kind: 'halted' }, waitingForPermit(journal.status, wait, this.config.resumesJobs));
  }

  private async make(
    move: NextAction,
    journal: Journal,
    runner: StepRunner,
    checkUndo: () => Promise<Finding | null>,
  ): Promise<void> {
    const hasBegun = journal.steps.some(({ state }) => state !== 'pending');
    switch (move.kind) {
      case 'do':
        return runner.doAll(move.positions);
      case 'undo':
        return runner.undoAll(move.positions);
      case 'turn-back':
        return journal.turn({ kind: 'turned-back' }, journal.steps.find(({ state }) => state === 'failed')?.finding);
      case 'end':
        if (move.as === 'frozen') {
          await runner.prepareFreeze();
          const resumesByItself = this.config.resumesJobs && waitsForHosts(journal.status);
          return journal.turn({ kind: 'ended' }, stuck(journal.status, resumesByItself), (tx) =>
            this.proofs.recordJob(tx, journal.status, move.as),
          );
        }
        await journal.turn({ kind: 'ended' }, move.as !== 'done' && hasBegun ? await checkUndo() : null, async (tx) => {
          if (move.as === 'done') await this.leftovers.supersedeCertificates(tx, journal.job);
          await this.proofs.recordJob(tx, journal.status, move.as);
          await this.context.release(tx, journal.job);
        });
        this.ends.notify(journal.job);
        return runner.leave();
    }
  }
}

/** Every node has a vote, so all of them count, even those that the job does not change. Only nodes known to be dead are left out. */
const livingNodes = (job: Job, { nodes }: OpenSessions): GatedNode[] =>
  nodes.filter(({ id }) => !absentNodesOf(job).includes(id));

/** Without its target, the job can neither continue nor be undone. */
const haltWithoutTarget = async (journal: Journal): Promise<void> => {
  if (journal.job.state === 'queued') await journal.turn({ kind: 'taken' });
  await journal.turn({ kind: 'halted' }, targetGone(journal.status));
};
