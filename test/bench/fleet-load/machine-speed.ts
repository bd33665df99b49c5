import { Worker } from 'node:worker_threads';
import { percentiles, type Percentiles } from './percentiles.ts';

/**
 * Measures the machine's speed during a benchmark. A virtual machine's speed can vary twofold from hour to hour, so results are
 * only comparable with this figure. Runs in its own thread, so that it delays nothing that is timed.
 */
export class MachineSpeed {
  private readonly times: number[] = [];
  private worker: Worker | null = null;

  begin(): void {
    this.worker = new Worker(new URL('./fixed-work.ts', import.meta.url));
    this.worker.on('message', (ms: number) => this.times.push(ms));
  }

  /** @returns how many milliseconds the fixed work took */
  async end(): Promise<Percentiles> {
    await this.worker?.terminate();
    return percentiles(this.times);
  }
}
