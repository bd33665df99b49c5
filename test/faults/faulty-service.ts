import { once } from 'node:events';
import { isDeepStrictEqual } from 'node:util';
import type { JobStep } from '../../src/changes/engine/records/job.entity.ts';
import type { Step } from '../../src/changes/engine/step.ts';
import { loadService } from '../e2e/internals.ts';
import type { Way } from './cell.ts';
import { AWAIT_ORDER, type Numbered, type Order, type Point, type Report } from './orders.ts';

const { createApp, Database, JobsStore, readConfig, RUN_JOB, RunJob, Steps, StepWatch, WorkQueue } =
  await loadService();

/*
 * The built service, with a hook at each moment of each step that obeys the orders of a fault test (orders.ts): it stops
 * there and waits, dies there by kill -9, fails, works twice, or gets its work delivered twice.
 */
const read = readConfig(process.env);
if (!read.ok) throw new Error(read.problems.join('\n'));
const umpire = await createApp(read.config);
const { app } = umpire;

let stop: Extract<Order, { kind: 'stop-at' }> | null = null;
/** Lets the steps that have stopped go on, in the order of their reports. */
const waiting: (() => void)[] = [];
let failsLast = false;
let nextOrder = process.env[AWAIT_ORDER] ? once(process, 'message') : null;

const report = (told: Report): Promise<unknown> => new Promise((sent) => process.send?.(told, sent));

/** Only once at each point: a second runner passes it undisturbed. */
const stopIfOrdered = async (here: Point): Promise<void> => {
  if (!stop?.points.some((point) => isDeepStrictEqual(point, here))) return;
  const { then, points } = stop;
  // A process dies only once, so a step that runs beside this one must not report its point too.
  stop = then === 'die' ? null : { ...stop, points: points.filter((point) => !isDeepStrictEqual(point, here)) };
  const { promise, resolve } = Promise.withResolvers<void>();
  waiting.push(resolve);
  await report({ kind: 'reached', point: here });
  if (then === 'die') process.kill(process.pid, 'SIGKILL');
  await promise;
};

/** Among the steps that can be undone. */
const isLast = async (step: JobStep): Promise<boolean> => {
  const all = await app.get(JobsStore).stepsOf(app.get(Database).read, step.jobId);
  const steps = all.filter(({ lasting }) => lasting !== true);
  return Math.max(...steps.map(({ position }) => position)) === step.position;
};

app.get(StepWatch).observe(async (moment, step, way) => {
  await nextOrder;
  await stopIfOrdered({ way, step: step.name, subject: step.subject, moment });
  if (failsLast && way === 'do' && moment === 'effected' && (await isLast(step)))
    throw new Error('made to fail by a test');
});

const doubled: { readonly step: Step; readonly way: Way; readonly original: Step[Way] }[] = [];

const runTwice = (step: Step, way: Way): void => {
  const original = step[way];
  // A step without an undo has nothing to run twice.
  if (original === null) return;
  const twice: Step['do'] = async (work) => {
    await original(work);
    return original(work);
  };
  Object.assign(step, { [way]: twice });
  doubled.unshift({ step, way, original });
};

const forget = (): void => {
  stop = null;
  failsLast = false;
  for (const { step, way, original } of doubled.splice(0)) Object.assign(step, { [way]: original });
};

const deliverTwice = async (jobId: string): Promise<void> => {
  const queue = app.get(WorkQueue);
  await Promise.all([queue.wake(RUN_JOB, jobId), queue.wake(RUN_JOB, jobId)]);
  const { signal } = new AbortController();
  for (let runner = 0; runner < 2; runner += 1) void app.get(RunJob).run(jobId, { signal });
};

const obey = async (order: Order): Promise<void> => {
  switch (order.kind) {
    case 'forget':
      return forget();
    case 'hold':
      nextOrder = once(process, 'message');
      return;
    case 'stop-at':
      stop = order;
      return;
    case 'go-on':
      waiting.shift()?.();
      return;
    case 'fail-last':
      failsLast = true;
      return;
    case 'run-twice':
      runTwice(app.get(Steps).named(order.step), order.way);
      return;
    case 'deliver-twice':
      return deliverTwice(order.jobId);
  }
};

process.on('message', (order: Numbered) => {
  void obey(order).then(() => report({ kind: 'obeyed', number: order.number }));
});
const address = await umpire.listen();
process.once('SIGTERM', () => void umpire.close().then(() => process.exit(0)));
process.stdout.write(`listening on ${address}\n`);
