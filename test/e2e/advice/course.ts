import { expect, vi } from 'vitest';
import { type Advice, expectAdvice } from '../advice.ts';
import type { JobView } from '../client.ts';
import type { Operator } from '../life/operator.ts';
import { MovedTime } from '../moved-time.ts';
import { StepPauses } from '../step-pauses.ts';
import { stepsOf } from '../world.ts';
import type { Action, Fault } from './faults.ts';
import { endOf, findingsIn, type JobRequest, PATIENCE, submit } from './requests.ts';

/** What stops a job, or makes it end with a warning. Without `follow`, the advice is to request the job again. */
export interface Obstacle extends Partial<Fault> {
  readonly name: string;
  /** The step before which it arises. By default it is there before the request. */
  readonly at?: string;
  /** What must be true before the request. */
  readonly given?: Action;
  /** The request, if it differs from that of the course. */
  readonly job?: JobRequest;
  readonly advice: Advice;
  /** Why it does not arise on Debian 13, if so. */
  readonly notOnTrixie?: string;
}

/** A job that is requested again after each obstacle, and succeeds when the last one is out of the way. */
export interface Course {
  readonly name: string;
  readonly job: JobRequest;
  /** By default, the cluster is onboarded. */
  readonly given?: Action;
  readonly obstacles: readonly Obstacle[];
  /** What follows the job. By default the cluster is onboarded, unless it has its vote. */
  readonly finish?: Action;
  readonly endsWithoutVote?: true;
}

export const pauses = new StepPauses();
export const time = new MovedTime();

export const untilPaused = (): Promise<unknown> => vi.waitUntil(() => pauses.isPaused, { ...PATIENCE, interval: 50 });

/** Cancels the job that is paused. */
export const cancel: Action = async ({ world: { client } }) => {
  const { items } = await client.get<{ items: JobView[] }>('/v1/jobs?state=running');
  await client.post(`/v1/jobs/${items[0]?.id}/cancel`);
};

/** @returns the refusal, or the job at its end */
export const runInto = async (
  { at, cause }: Pick<Obstacle, 'at' | 'cause'>,
  job: JobRequest,
  operator: Operator,
): Promise<JobView> => {
  const { service } = operator.world;
  if (at === undefined) {
    await cause?.(operator);
    const { status, body } = await submit(job, operator);
    return status === 202 ? endOf(body.id, operator) : body;
  }
  pauses.set(service, at);
  try {
    const { status, body } = await submit(job, operator);
    expect(status, JSON.stringify(body)).toBe(202);
    const end = endOf(body.id, operator);
    const early = await Promise.race([untilPaused(), end.then(stepsOf)]);
    expect(early, `the job reaches ${at}`).toBe(true);
    await cause?.(operator);
    pauses.set(service, null);
    return await end;
  } finally {
    pauses.set(service, null);
  }
};

export const overcome = async (obstacle: Obstacle, course: Course, operator: Operator): Promise<void> => {
  await obstacle.given?.(operator);
  const ended = await runInto(obstacle, obstacle.job ?? course.job, operator);
  await obstacle.follow?.(operator);
  if (ended.state === 'frozen') {
    expectAdvice(findingsIn(ended), { job_frozen: /frozen until this is fixed.*umpire retry/ });
    await operator.world.client.post(`/v1/jobs/${ended.id}/retry`);
    const retried = await endOf(ended.id, operator);
    expect(retried.state, stepsOf(retried)).toMatch(/^(undone|cancelled)$/);
    expect(retried.finding?.code).not.toBe('job_frozen');
  }
  // Checked last, so that wrong advice does not leave the fault in the way of the next test.
  expectAdvice(findingsIn(ended), obstacle.advice);
};

export const pauseAt =
  (step: string | null): Action =>
  ({ world }) =>
    Promise.resolve(pauses.set(world.service, step));
export const goOn = pauseAt(null);
