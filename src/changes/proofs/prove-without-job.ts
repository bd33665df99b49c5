import { setTimeout as wait } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import type { SerialNumber } from '../../certificates/rules/serial.ts';
import { randomSerialNumber } from '../../certificates/x509/random-serial.ts';
import { ConnectionShelf } from '../engine/hosts/connection-shelf.ts';
import { JobSessions, type OpenSessions } from '../engine/hosts/job-sessions.ts';
import { LeaseKeeper } from '../engine/hosts/lease-keeper.ts';
import { leaseSubject } from '../engine/hosts/leases.ts';
import { JobTools } from '../engine/job-tools.ts';
import { JobContext } from '../engine/plan/job-context.ts';
import type { PlannedJob } from '../engine/plan/request-job.ts';
import { ProofsStore } from '../engine/proofs/proofs.store.ts';
import type { Job, JobStep } from '../engine/records/job.entity.ts';
import { StepGates } from '../engine/run/step-gates.ts';
import { StepRunner, type StepJournal } from '../engine/run/step-runner.ts';
import { Steps } from '../engine/steps.ts';
import { causeOf, ROUTINE_STEPS, type TestKind } from '../rules/jobs/proof.ts';
import { SECOND_MS, type Clock } from '../../kernel/time.ts';
import type { Finding } from '../../kernel/finding.ts';
import { nextMove } from '../rules/jobs/progress.ts';
import type { AuditStore } from '../../audit/audit.store.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { sha256 } from '../../platform/crypto/digest.ts';
import type { Database, Transaction } from '../../platform/database/database.ts';
import { RoutineVoteProof } from './routine-vote-proof.ts';

const LEASE_TRIES = 30;

/** `postponed`: a job works on the qnetd, or the proof was interrupted. It is still due. */
export type ProofEnd = 'passed' | 'became-job' | 'postponed';

interface Subject {
  readonly arbiterId: string;
  readonly jobKind: TestKind;
}

/** The audit events of proofs that run one after the other on an arbiter: one before the first, and one after the last. */
class ProofSeries implements AsyncDisposable {
  private readonly serials: string[] = [];
  private passed = 0;
  private commands = 0;

  constructor(
    private readonly database: Database,
    private readonly audit: AuditStore,
    private readonly subject: Subject,
  ) {}

  /** No host is changed before the audit log has the intent (invariant 22). */
  async announce(tx: Transaction): Promise<void> {
    if (this.serials.length > 0) return;
    await this.audit.record(tx, THE_SERVICE, null, { kind: 'proofs.started', data: { ...this.subject } });
  }

  /** Call it once the proof's row is committed. */
  countStarted(serial: string): void {
    this.serials.push(serial);
  }

  countEnded(hasPassed: boolean, commands: number): void {
    this.passed += Number(hasPassed);
    this.commands += commands;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const { subject, serials, passed, commands } = this;
    if (serials.length === 0) return;
    const serialsSha256 = sha256(serials.map((serial) => `${serial}\n`).join(''));
    const data = { ...subject, total: serials.length, passed, commands, serialsSha256 };
    await this.database.write((tx) => this.audit.record(tx, THE_SERVICE, null, { kind: 'proofs.ended', data }));
  }
}

/** The journal of a job that is not stored. It only moves forward: to undo anything, the job is stored first. */
class MemoryJournal implements StepJournal {
  readonly job: Job;

  constructor(
    planned: Job,
    public steps: readonly JobStep[],
    private readonly clock: Clock,
  ) {
    this.job = { ...planned, state: 'running', startedAt: clock.now() };
  }

  /** The positions of the steps to run next; null once all are done or one has failed. */
  get nextStage(): readonly number[] | null {
    const move = nextMove({ ...this.job, steps: this.steps });
    return move?.kind === 'do' ? move.positions : null;
  }

  get currentStep(): string | null {
    return this.steps.find(({ state }) => state === 'running')?.name ?? null;
  }

  step(position: number): JobStep {
    const step = this.steps[position];
    if (!step) throw new Error(`no step ${position} in job ${this.job.id}`);
    return step;
  }

  async begin(_kind: string, positions: readonly number[]): Promise<void> {
    for (const position of positions)
      await this.change(position, { state: 'running', attempts: 1, startedAt: this.clock.now() });
  }

  tryAgain(position: number, finding: Finding): Promise<void> {
    return this.change(position, { attempts: this.step(position).attempts + 1, finding });
  }

  remember(position: number, output: JobStep['output']): Promise<void> {
    return this.change(position, { output });
  }

  settle(kind: string, position: number, change: Partial<JobStep> = {}): Promise<void> {
    const state = kind === 'step-done' ? 'done' : 'failed';
    return this.change(position, { ...change, state, endedAt: this.clock.now() });
  }

  private change(position: number, change: Partial<JobStep>): Promise<void> {
    this.steps = this.steps.with(position, { ...this.step(position), ...change });
    return Promise.resolve();
  }
}

/**
 * Runs a planned proof like a job, with the same steps, lease, fence and freeze switch, but stores only one row. If it fails, the whole job
 * is stored, and a runner undoes it as usual. A crash leaves nothing to clean up: see `ROUTINE_STEPS`.
 */
@Injectable()
export class ProveWithoutJob {
  constructor(
    private readonly tools: JobTools,
    private readonly proofs: ProofsStore,
    private readonly context: JobContext,
    private readonly sessions: JobSessions,
    private readonly shelf: ConnectionShelf,
    private readonly steps: Steps,
    private readonly voteProof: RoutineVoteProof,
  ) {}

  series(arbiterId: string, jobKind: TestKind): ProofSeries {
    return new ProofSeries(this.tools.database, this.tools.audit, { arbiterId, jobKind });
  }

  /** @throws a refusal if the service was frozen, or the standby promoted, since the plan was made */
  async run(planned: PlannedJob, series: ProofSeries, stop: AbortSignal): Promise<ProofEnd> {
    const { job, steps } = planned;
    if (steps.some(({ name }) => !ROUTINE_STEPS.includes(name))) {
      await planned.store(job, steps);
      return 'became-job';
    }
    try {
      await using keeper = await this.awaitLease(job, stop);
      if (!keeper) return 'postponed';
      return await this.prove(planned, series, keeper, stop);
    } finally {
      await this.shelf.take(job.id)?.hosts.closeAll();
    }
  }

  /** The proof of a qnetd and the test of its copy are due at the same time, and share the lease. */
  private async awaitLease(job: Job, stop: AbortSignal): Promise<LeaseKeeper | null> {
    for (let tries = 0; tries < LEASE_TRIES && !stop.aborted; tries += 1) {
      const askedAt = performance.now();
      const lease = await this.tools.leases.acquire(leaseSubject(job), job.id);
      if (lease) return new LeaseKeeper(this.tools.leases, lease, askedAt);
      await wait(SECOND_MS);
    }
    return null;
  }

  private async prove(
    { job, steps, transcript, store }: PlannedJob,
    series: ProofSeries,
    keeper: LeaseKeeper,
    stop: AbortSignal,
  ): Promise<ProofEnd> {
    const target = await this.context.targetOf(job);
    if (!target) return 'postponed';
    const journal = new MemoryJournal(job, steps, this.tools.clock);
    const observe = transcript.observeSteps(() => journal.currentStep);
    await using sessions = await this.sessions.open(journal, target, keeper, stop, observe);
    const serial = await this.recordStart(job, series, keeper);
    const gates = new StepGates([], sessions.of, this.tools.clock);
    const runner = new StepRunner(journal, this.steps.with(this.voteProof.withSerial(serial)), sessions, gates);
    if (!(await runStages(journal, runner, sessions))) return 'postponed';
    const hasPassed = journal.steps.every(({ state }) => state === 'done');
    const cause = causeOf(journal.steps);
    // A warning is stored in full only when it is new.
    const isRoutine =
      hasPassed && (cause === null || cause === (await this.proofs.causeBefore(this.tools.database.read, job)));
    if (isRoutine) await runner.leave();
    await this.tools.database.write(async (tx) => {
      await this.tools.leases.hold(tx, keeper.lease);
      await this.proofs.finish(tx, job, { outcome: hasPassed ? 'passed' : 'failed', cause });
    });
    series.countEnded(hasPassed, transcript.count());
    if (isRoutine) return 'passed';
    await store(journal.job, journal.steps);
    return 'became-job';
  }

  /** The serial of the stand-ins' certificate is recorded before signing (invariant 16). */
  private async recordStart(job: Job, series: ProofSeries, keeper: LeaseKeeper): Promise<SerialNumber> {
    const serial = randomSerialNumber();
    await this.tools.database.write(async (tx) => {
      await this.tools.leases.hold(tx, keeper.lease);
      await this.context.requireUnfrozen(tx);
      await this.context.requireSameStandby(tx, job);
      await this.proofs.start(tx, job, serial);
      await series.announce(tx);
    });
    series.countStarted(serial);
    return serial;
  }
}

/**
 * A shutdown lets the proof end within the grace period, so that a standby's copy is stopped again.
 * @returns false if it was interrupted
 */
const runStages = async (
  journal: MemoryJournal,
  runner: StepRunner,
  { guard, signal }: OpenSessions,
): Promise<boolean> => {
  try {
    for (let stage = journal.nextStage; stage !== null; stage = journal.nextStage) {
      await guard.check();
      await runner.doAll(stage);
    }
  } catch (thrown) {
    if (!signal.aborted) throw thrown;
  }
  return !signal.aborted;
};
