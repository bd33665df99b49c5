import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { Lab } from '../lab/lab.ts';
import type { Result } from './results.ts';
import type { Round, Shape } from './round.ts';
import { CLUSTER } from './site.ts';

const WORKER = new URL('./worker.ts', import.meta.url).pathname;

/** A lab for rounds of one shape, with a process in its network that runs them. */
export class ChaosLab implements AsyncDisposable {
  readonly #lab: Lab;
  readonly #worker: ChildProcess;
  readonly #exit: Promise<unknown>;

  private constructor(lab: Lab, evidence: string) {
    const [program = '', ...args] = lab.inside([process.execPath, WORKER, evidence]);
    this.#lab = lab;
    // Detached, so that a terminal's Ctrl-C does not reach the service in the middle of a round.
    this.#worker = spawn(program, args, {
      detached: true,
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
      env: { ...process.env, UMPIRE_LAB: lab.paths.lab },
    });
    this.#exit = once(this.#worker, 'exit');
  }

  /** @param evidence the directory for rounds that do not pass */
  static async up(name: string, { nodes, pve }: Shape, evidence: string): Promise<ChaosLab> {
    const clusters = [`${CLUSTER}:${nodes}${pve ? ':pve' : ''}`];
    return new ChaosLab(await Lab.up({ name, clusters, spareArbiter: true }), evidence);
  }

  /** @throws Error if the worker dies */
  async run(round: Round): Promise<Result> {
    this.#worker.send(round);
    const death = this.#exit.then(() => Promise.reject(new Error('the worker of the lab has died')));
    const [result] = (await Promise.race([once(this.#worker, 'message'), death])) as [Result];
    return result;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#worker.connected) this.#worker.disconnect();
    await this.#exit;
    await this.#lab.down();
  }
}
