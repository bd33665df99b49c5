import { readFileSync } from 'node:fs';
import { Worker } from 'node:worker_threads';
import { percentiles, type Percentiles } from './percentiles.ts';

/** proc_stat(5): the eighth figure is the time in which the host of a virtual machine ran something else. */
const processorTicks = (): { all: number; stolen: number } => {
  const ticks = readFileSync('/proc/stat', 'utf8').split(/\s+/).slice(1, 9).map(Number);
  return { all: ticks.reduce((sum, part) => sum + part, 0), stolen: ticks[7] ?? 0 };
};

/**
 * Measures the machine's speed during a benchmark. A virtual machine's speed can vary twofold from hour to hour, so results are
 * only comparable with this figure. Runs in its own thread, so that it delays nothing that is timed.
 */
export class MachineSpeed {
  private readonly times: number[] = [];
  private worker: Worker | null = null;
  private atFirst = processorTicks();

  begin(): void {
    this.atFirst = processorTicks();
    this.worker = new Worker(new URL('./fixed-work.ts', import.meta.url));
    this.worker.on('message', (ms: number) => this.times.push(ms));
  }

  /** The share of the processors' time that the machine did not get. */
  stolenShare(): number {
    const { all, stolen } = processorTicks();
    return Number(((stolen - this.atFirst.stolen) / (all - this.atFirst.all)).toFixed(3));
  }

  /** @returns how many milliseconds the fixed work took */
  async end(): Promise<Percentiles> {
    await this.worker?.terminate();
    return percentiles(this.times);
  }
}
