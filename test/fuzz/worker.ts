import { parentPort, workerData } from 'node:worker_threads';
import { runSlice, type Find } from './slice.ts';
import { targetNamed } from './targets.ts';

/** Shared memory with the index of the current input, which stays readable even if the worker hangs. */
export interface Progress {
  readonly at: SharedArrayBuffer;
}

/** A range of inputs for one reader. */
export interface Task {
  readonly target: string;
  readonly seed: number;
  readonly from: number;
  readonly count: number;
}

export type Report =
  | { readonly kind: 'find'; readonly find: Find }
  | { readonly kind: 'done'; readonly ms: number; readonly understood: number };

/** Readers reject most inputs by throwing internally, and capturing the stack is the main cost. `--replay` shows it. */
Error.stackTraceLimit = 0;

const progress = new Int32Array((workerData as Progress).at);

parentPort?.on('message', (task: Task) => {
  const begun = performance.now();
  const send = (report: Report): void => parentPort?.postMessage(report);
  const understood = runSlice(
    { ...task, target: targetNamed(task.target) },
    (find) => send({ kind: 'find', find }),
    (index) => Atomics.store(progress, 0, index),
  );
  send({ kind: 'done', ms: performance.now() - begun, understood });
});
