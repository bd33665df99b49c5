import { Inject, Injectable } from '@nestjs/common';
import { warning, type Finding } from '../kernel/finding.ts';
import { rankOf } from './rules/choose.ts';
import { afterFailure, judgeRenewal, type Due, type Remembered, type Resting } from './rules/progress.ts';
import { needOfTarget, type TargetNeed } from './rules/target.ts';
import { DAY_MS, MINUTE_MS, plus, type Clock, type Instant } from '../kernel/time.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { PLANNED_WITHIN_MS } from '../changes/engine/plan/request-job.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database } from '../platform/database/database.ts';
import { CertificatesInUseStore } from './certificates-in-use.store.ts';
import { GatherRenewal } from './gather-renewal.ts';
import type { Renewal } from './renewal.entity.ts';
import { RenewalsStore } from './renewals.store.ts';

/** Only the process that ran a job reports its end. If that process died, this check finds out. */
export const JOB_CHECK_MS = 5 * MINUTE_MS;

/** `judged` is null while a job for the target is under way. */
export interface Evaluated {
  readonly row: Renewal;
  readonly judged: Due | Resting | null;
}

/** Decides what one target needs now, and records it. */
@Injectable()
export class EvaluateRenewal {
  constructor(
    private readonly database: Database,
    private readonly renewals: RenewalsStore,
    private readonly inUse: CertificatesInUseStore,
    private readonly gather: GatherRenewal,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** @returns null when the target no longer needs renewal, or was changed in the meantime */
  async run(row: Renewal): Promise<Evaluated | null> {
    const now = this.clock.now();
    const evaluated = await this.evaluate(row, now);
    const isSaved = await this.database.write(async (tx) => {
      if (evaluated) return this.renewals.save(tx, evaluated.row);
      await this.renewals.delete(tx, row.id);
      return false;
    });
    if (!evaluated || !isSaved) return null;
    return { ...evaluated, row: { ...evaluated.row, version: evaluated.row.version + 1 } };
  }

  private async evaluate(row: Renewal, now: Instant): Promise<Evaluated | null> {
    const session = this.database.read;
    const gathered = await this.gather.of(session, row);
    if (!gathered) return null;
    const target = needOfTarget(gathered.inputs, now);
    const job = row.state === 'asked' && row.jobId !== null ? await this.inUse.job(session, row.jobId) : null;
    if (row.state === 'asked' && isUnderWay(row, job, now))
      return { row: { ...row, nextCheckAt: plus(now, JOB_CHECK_MS), updatedAt: now }, judged: null };
    const remembered = row.state === 'asked' && target?.need ? afterJob(row, job, now) : row;
    const judged = judgeRenewal(target, remembered, gathered, now);
    return { row: rowOf(row, target, judged, now), judged };
  }
}

/** A frozen job still holds its target until a person decides. */
const isUnderWay = ({ askedAt }: Renewal, job: Job | null, now: Instant): boolean =>
  job === null ? now < plus(askedAt ?? now, PLANNED_WITHIN_MS) : ['queued', 'running', 'frozen'].includes(job.state);

const afterJob = (row: Renewal, job: Job | null, now: Instant): Remembered => {
  if (job === null) return row;
  return afterFailure(row, job.finding ?? leftDue(row, job), row.windowMs, now);
};

const leftDue = ({ reason }: Renewal, { id: jobId, state, kind }: Job): Finding =>
  warning('rotation_left_it_due', kind, { jobId, state, reason: reason ?? '' });

const rowOf = (row: Renewal, target: TargetNeed | null, judged: Due | Resting, now: Instant): Renewal => {
  const { permission: _, ...progress } = { permission: null, ...judged };
  return {
    ...row,
    ...progress,
    serials: target?.serials ?? [],
    dueCount: target?.serials.length ?? 0,
    rank: judged.reason === null ? 2 : rankOf(row.kind, judged.reason),
    endsAt: target?.endsAt ?? null,
    lastCallAt: target?.lastCallAt ?? null,
    windowMs: target?.windowMs ?? DAY_MS,
    updatedAt: now,
  };
};
