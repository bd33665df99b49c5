import type { Approval, Finding, Job, Problem } from './generated/types.ts';

/** The service answered with an error. */
export class UmpireError extends Error {
  override readonly name: string = 'UmpireError';
  readonly problem: Problem;
  readonly status: number;
  /** Stable. Programs can rely on it. */
  readonly code: string;
  readonly findings: readonly Finding[];

  constructor(problem: Problem) {
    super(problem.detail);
    this.problem = problem;
    this.status = problem.status;
    this.code = problem.code;
    this.findings = problem.findings ?? [];
  }
}

/** The request is valid, but not possible now (409). Nothing was changed. */
export class Refused extends UmpireError {
  override readonly name = 'Refused';
}

/** No answer came from the service, even after several attempts. */
export class Unreachable extends Error {
  override readonly name = 'Unreachable';
}

/** A job ended as `undone`, `cancelled` or `frozen`. */
export class JobFailed extends Error {
  override readonly name = 'JobFailed';
  readonly job: Job;
  readonly findings: readonly Finding[];

  constructor(job: Job) {
    super(job.finding?.message ?? `The job ended as ${job.state}.`);
    this.job = job;
    this.findings = job.finding ? [job.finding] : [];
  }
}

/** A second person has to approve. The job will then have the id of the approval. */
export class AwaitsApproval extends Error {
  override readonly name = 'AwaitsApproval';
  readonly approval: Approval;

  constructor(approval: Approval) {
    super(`A second person has to approve the ${approval.kind} of ${approval.subject}.`);
    this.approval = approval;
  }
}
