import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

/** Another process, which takes one piece of work and never finishes it. */
export class WorkerProcess {
  readonly #process: ChildProcess;

  private constructor(process: ChildProcess) {
    this.#process = process;
  }

  /** Starts one and waits until it has taken its work. */
  static async start(place: string): Promise<WorkerProcess> {
    const program = fileURLToPath(new URL('endless-worker.ts', import.meta.url));
    const child = spawn(process.execPath, [program, place], { stdio: ['ignore', 'pipe', 'inherit'] });
    const ended = once(child, 'exit').then(() => Promise.reject(new Error('the worker ended by itself')));
    await Promise.race([once(child.stdout, 'data'), ended]);
    ended.catch(() => undefined);
    return new WorkerProcess(child);
  }

  /** kill -9 */
  async kill(): Promise<void> {
    const ended = once(this.#process, 'exit');
    this.#process.kill('SIGKILL');
    await ended;
  }
}
