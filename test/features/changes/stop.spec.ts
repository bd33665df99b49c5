/** @module-tag thorough */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { Interruption, CutOff, STEP_GRACE_MS } from '../../../src/changes/engine/hosts/interruption.ts';
import { startApp, type TestApp } from '../app.ts';
import { eventually, startJobsApp, type JobsApp, type ShownJob } from './jobs-app.ts';
import { unhinderedMs } from '../../runner/cpu-time.ts';

const SECOND = '10.77.1.2';
const never = new Promise<never>(() => undefined);

/** The next start of the service on the same data and the same hosts. */
const startAgain = ({ config, clock, hosts }: JobsApp): Promise<TestApp> =>
  startApp({
    dataDirectory: config.dataDirectory,
    clock,
    login: (target, options) => hosts.connect(target, options),
  });
const endedOn = (next: TestApp, id: string) =>
  eventually(
    async () => (await next.admin.get(`/v1/jobs/${id}`).expect(200)).body as ShownJob,
    ({ state }) => ['done', 'undone', 'frozen'].includes(state),
  );

describe('a service that is told to stop while a job runs', () => {
  it('finishes the current step, starts no other, and resumes at the next start', async () => {
    const app = await startJobsApp();
    const begun = Promise.withResolvers<void>();
    const go = Promise.withResolvers<void>();
    app.hosts.before('reload.sh', async () => {
      begun.resolve();
      await go.promise;
    });
    const id = await app.onboard();
    await begun.promise;
    const stopped = app.stop();
    setTimeout(go.resolve, 500);
    await stopped;
    expect(app.hosts.calls.at(-1)?.script).toBe('reload.sh');
    app.hosts.leave('reload.sh');
    const next = await startAgain(app);
    const job = await endedOn(next, id);
    expect(job.state).toBe('done');
    expect(job.steps.filter(({ attempts }) => attempts > 1)).toEqual([]);
    await next.close();
  });

  it('aborts a hung step, exits within 30 s, and runs that step again at the next start', async () => {
    const app = await startJobsApp();
    const begun = Promise.withResolvers<void>();
    app.hosts.before('start-qdevice.sh', () => (begun.resolve(), never), SECOND);
    const id = await app.onboard();
    await begun.promise;
    const before = performance.now();
    const beforeUnhindered = unhinderedMs();
    await app.stop();
    expect(performance.now() - before).toBeGreaterThan(STEP_GRACE_MS - 100);
    expect(unhinderedMs() - beforeUnhindered).toBeLessThan(25_000);
    const calls = app.hosts.calls.length;
    app.hosts.leave('start-qdevice.sh');
    const next = await startAgain(app);
    const job = await endedOn(next, id);
    expect(job.state).toBe('done');
    expect(job.steps.filter(({ attempts }) => attempts > 1).map(({ name, subject }) => `${name} ${subject}`)).toEqual([
      `start-qdevice ${SECOND}`,
    ]);
    const later = app.hosts.calls.slice(calls).flatMap(({ script }) => (script.startsWith('look-') ? [] : [script]));
    // An already started job is taken over: its hosts learn the new number first.
    expect(later.slice(0, 2)).toEqual(['raise-fence.sh', 'raise-fence.sh']);
    await next.close();
  });
});

describe('the signal that aborts a job in the middle of a step', () => {
  afterEach(() => void vi.useRealTimers());

  const interruption = () => {
    vi.useFakeTimers();
    const lost = new AbortController();
    const frozen = new AbortController();
    const stop = new AbortController();
    const dispose = vi.fn();
    const made = new Interruption({
      lost: lost.signal,
      freeze: { signal: frozen.signal, [Symbol.dispose]: dispose },
      stop: stop.signal,
    });
    return { lost, frozen, stop, made, dispose };
  };

  it('fires at once on a lost lease or a freeze, with the reason', () => {
    for (const which of ['lost', 'frozen'] as const) {
      const { made, ...causes } = interruption();
      causes[which].abort(new Error(which));
      expect(made.signal.reason).toMatchObject({ message: which });
    }
  });

  it('fires on shutdown only after the grace period', () => {
    const { stop, made } = interruption();
    stop.abort();
    vi.advanceTimersByTime(STEP_GRACE_MS - 1);
    expect(made.signal.aborted).toBe(false);
    vi.advanceTimersByTime(1);
    expect(made.signal.reason).toBeInstanceOf(CutOff);
  });

  it('leaves nothing behind when the job has ended', () => {
    const { stop, made, dispose } = interruption();
    stop.abort();
    made[Symbol.dispose]();
    expect(vi.getTimerCount()).toBe(0);
    expect(dispose).toHaveBeenCalledOnce();
  });
});
