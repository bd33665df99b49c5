/**
 * The condition for all jobs but the scheduled tests that passed, of which releases up to 0.6 stored one for each qnetd and night. A job
 * that gave the standby a new copy was more than a test.
 * @param job the alias of the jobs in a query builder
 */
export const isNotRoutine = (job: string): string =>
  `NOT (${job}.kind IN ('prove-arbiter', 'sync-standby') AND ${job}.state = 'done'
    AND COALESCE(${job}.askedBy, '') LIKE '%"kind":"service"%' AND (${job}.kind = 'prove-arbiter'
    OR NOT EXISTS (SELECT 1 FROM job_steps WHERE job_id = ${job}.id AND name = 'record-standby')))`;
