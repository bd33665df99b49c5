import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { JOB_KINDS } from '../../../../../src/changes/engine/records/job-requests.schema.ts';
import {
  actionsOf,
  EVENT_OF,
  JOB_ACTIONS,
  jobInTheWay,
  whyRefused,
  type JobAction,
} from '../../../../../src/changes/rules/jobs/actions.ts';
import { stoppedByFreeze, stuck, targetGone } from '../../../../../src/changes/rules/jobs/frozen.ts';
import '../../../../../src/changes/catalogue.ts';
import { wordsFor } from '../../../../../src/changes/engine/step.ts';
import { givenUp, type GivenUpJob } from '../../../../../src/changes/rules/jobs/given-up.ts';
import { advance, type JobProgress } from '../../../../../src/changes/rules/jobs/progress.ts';
import { isRetryDue, PAUSES_MS } from '../../../../../src/changes/rules/jobs/resumption.ts';
import type { Instant } from '../../../../../src/kernel/time.ts';
import { anyError } from '../../../any-finding.ts';
import { job, legalEvents } from './job-worlds.ts';

const SEEDED = { seed: 32, numRuns: 500 };
const CAUSES = ['ssh_connect_timeout', 'votes_missing', 'config_changed'];

/** Chooses the next event, the cause if a step fails, and whether a halt is a freeze or a deleted target. */
const choices = fc.array(fc.nat(), { minLength: 30, maxLength: 60 });
const lives = fc.record({
  kind: fc.constantFrom(...JOB_KINDS),
  shape: fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 1, maxLength: 4 }),
  lastingFrom: fc.nat(4),
  choices,
});
type Life = typeof lives extends fc.Arbitrary<infer Value> ? Value : never;

const withProgress = (before: GivenUpJob, next: JobProgress, cause: string): GivenUpJob => ({
  ...before,
  ...next,
  steps: before.steps.map((step) => {
    const state = next.steps[step.position]?.state ?? step.state;
    const hasFailed = state !== step.state && state.endsWith('failed');
    return { ...step, state, finding: hasFailed ? anyError(cause, 'pve1', 'It failed.') : step.finding };
  }),
});

/** Every state of one job's life, with the findings that its runner would record. */
function* statesOf({ kind, shape, lastingFrom, choices: numbers }: Life): Generator<GivenUpJob> {
  const plain = job(shape);
  const steps = plain.steps.map((step) => ({
    ...step,
    lasting: step.stage >= lastingFrom,
    name: 'install-certificate',
    subject: 'pve1',
    finding: null,
  }));
  let now: GivenUpJob = { ...plain, steps, kind, id: 'ID', clusterId: 'C', arbiterId: 'A', options: {}, finding: null };
  for (const number of numbers) {
    yield now;
    const refused = JOB_ACTIONS.filter((action) => !actionsOf(now).includes(action)).map((action) => EVENT_OF[action]);
    // Otherwise most lives would be short.
    const endsEarly = number % 7 === 0 ? [] : ['abandoned', 'cancel-requested'];
    const events = legalEvents(now).filter(({ event }) => ![...refused, ...endsEarly].includes(event.kind));
    const chosen = events[Math.floor(number / 7) % events.length];
    if (!chosen) continue;
    const after = withProgress(now, chosen.next, CAUSES[number % CAUSES.length] ?? '');
    const halted = number % 5 === 0 ? targetGone(after) : stoppedByFreeze(after);
    const why = chosen.event.kind === 'halted' ? halted : stuck(after);
    now = { ...after, finding: after.state === 'frozen' ? why : null };
  }
}

const offeredIn = (message: string): JobAction[] =>
  [...message.matchAll(/"umpire (stop|retry|undo|abandon) ID"/g)].map(([, verb]) =>
    verb === 'stop' ? 'cancel' : (verb as JobAction),
  );

const ALL = (await fc.sample(lives, SEEDED)).flatMap((life) => [...statesOf(life)]);
const FROZEN = ALL.filter(({ state }) => state === 'frozen');
const OPEN = ALL.filter(({ state }) => ['queued', 'running', 'frozen'].includes(state));

describe('in the random lives of jobs of every kind', () => {
  it('every way to freeze occurs', () => {
    const ways = new Set(FROZEN.map((one) => `${one.finding?.code} ${one.direction} ${actionsOf(one).join()}`));
    expect([...ways].toSorted()).toEqual([
      'job_frozen backward retry,undo,abandon',
      'job_frozen forward retry,abandon',
      'job_target_gone backward abandon',
      'job_target_gone forward abandon',
      'service_frozen backward retry,undo,abandon',
      'service_frozen forward retry,abandon',
      'service_frozen forward retry,undo,abandon',
    ]);
    expect(new Set(FROZEN.map(({ kind }) => kind))).toEqual(new Set(JOB_KINDS));
  });

  it('no frozen job is a dead end: giving up ends it without running a step', () => {
    for (const one of FROZEN)
      expect(advance(one, { kind: 'abandoned' })).toMatchObject({ value: { state: 'cancelled', steps: one.steps } });
  });

  it('findings and refusals offer only what the job accepts, and a frozen job always offers giving up', () => {
    const wrong = OPEN.flatMap((one) => {
      const accepted = actionsOf(one);
      const refusals = JOB_ACTIONS.filter((action) => !accepted.includes(action)).map((not) => whyRefused(one, not));
      const isFrozen = one.state === 'frozen';
      const isRight = (text: string): boolean =>
        offeredIn(text).every((action) => accepted.includes(action)) &&
        offeredIn(text).includes('abandon') === isFrozen &&
        text.includes('wait for it to end') !== isFrozen;
      const texts = [jobInTheWay(one, 'duo').message, ...refusals, ...(one.finding ? [one.finding.message] : [])];
      return texts.filter((text) => !isRight(text) || text.includes('"?"'));
    });
    expect(wrong).toEqual([]);
  });

  it('a job that is given up names a job that repairs what it began', () => {
    for (const one of FROZEN) {
      const hasBegun = one.steps.some(({ state }) => state !== 'pending' && state !== 'undone');
      const needsRepair = hasBegun && one.kind !== 'verify' && one.finding?.code !== 'job_target_gone';
      const { params, message } = givenUp(one, wordsFor);
      expect(JOB_KINDS.some((kind) => kind === params['repair'])).toBe(needsRepair);
      expect(message.includes('Install the certificate: pve1')).toBe(hasBegun);
    }
  });

  it('a job continues by itself only if absent hosts alone stopped it, a limited number of times, with growing pauses', () => {
    const waiting = ALL.map((one) => ({ ...one, endedAt: 0 as Instant })).filter((one) =>
      isRetryDue(one, 0 as Instant),
    );
    expect(waiting.length).toBeGreaterThan(10);
    for (const one of waiting) {
      expect(one).toMatchObject({ state: 'frozen', finding: { code: 'job_frozen' } });
      expect(one.finding?.params['cause']).not.toBe('config_changed');
      const isDue = (automaticRetries: number, at: number) => isRetryDue({ ...one, automaticRetries }, at as Instant);
      expect([isDue(0, 0), isDue(1, 29_999), isDue(1, 30_000), isDue(2, 30_000)]).toEqual([true, false, true, false]);
      expect(isDue(PAUSES_MS.length, Number.MAX_SAFE_INTEGER)).toBe(false);
    }
  });
});
