/** Stands for the jobs on a customer's arbiters that may contain data about its clusters. */
export const JOBS_BESIDE = Symbol('the jobs beside those of the customer');

export interface JobBeside {
  readonly kind: string;
  readonly options: Readonly<Record<string, unknown>>;
  readonly endedAt: number | null;
}

/** It touches only that qnetd and its nodes. Earlier releases stored one as a job for each customer and night. */
const isProofForAnother = ({ kind, options }: JobBeside, customerId: string): boolean =>
  kind === 'prove-arbiter' &&
  typeof options['customerId'] === 'string' &&
  options['customerId'].toLowerCase() !== customerId.toLowerCase();

/** @param since when the first job of the customer was created */
export const mayNameCustomer = (job: JobBeside, customerId: string, since: number): boolean =>
  (job.endedAt === null || job.endedAt >= since) && !isProofForAnother(job, customerId);
