import { Injectable } from '@nestjs/common';
import { Repeat, type RepeatedWork } from './repeat.ts';

/**
 * The work that a worker repeats in the background. It starts when the whole service has started, and stops before any other part
 * does. A loop that must also run in an API process, or during the shutdown, is a `Repeat` of its own.
 */
@Injectable()
export class WorkerLoops {
  private readonly loops: Repeat[] = [];

  add(work: RepeatedWork): Repeat {
    const loop = new Repeat(work);
    this.loops.push(loop);
    return loop;
  }

  start(): void {
    for (const loop of this.loops) loop.start();
  }

  /** Waits for the runs that are under way. */
  async stop(): Promise<void> {
    await Promise.all(this.loops.map((loop) => loop.stop()));
  }
}
