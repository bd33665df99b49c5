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
import type { Job } from '../engine/records/job.entity.ts';
import { StepGates } from '../engine/run/step-gates.ts';
import { StepRunner } from '../engine/run/step-runner.ts';
import { Steps } from '../engine/steps.ts';
import { MemoryJournal } from './memory-journal.ts';
import { ProofSeries } from './proof-series.ts';
import { RoutineVoteProof } from './routine-vote-proof.ts';
import { causeOf, ROUTINE_STEPS, type TestKind } from '../rules/jobs/proof.ts';
import { SECOND_MS } from '../../kernel/time.ts';

const LEASE_TRIES = 30;

/** `postponed`: a job works on the qnetd, or the proof was interrupted. It is still due. */
export type ProofEnd = 'passed' | 'became-job' | 'postponed';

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
