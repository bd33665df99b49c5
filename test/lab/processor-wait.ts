import { existsSync, globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

import type { LabPaths } from './paths.ts';

/** About as long as Umpire waits for a reading. A longer window would hide a stall that is enough to fail a test. */
export const WINDOW_SECONDS = 10;

/** How long one host, or the controller, was ready to run but had no processor, within one window. */
export interface Wait {
  readonly host: string;
  readonly seconds: number;
}

/** How long a host has waited in all, at one moment. */
export interface WaitTotal {
  readonly atSeconds: number;
  readonly seconds: number;
}

/** The wait within the window that ends with the last total. A stall of the measuring process makes that window longer. */
export const latestWait = (totals: readonly WaitTotal[]): number => {
  const last = totals.at(-1);
  const first = totals.findLast(({ atSeconds }) => last && last.atSeconds - atSeconds >= WINDOW_SECONDS);
  return last && first ? (WINDOW_SECONDS * (last.seconds - first.seconds)) / (last.atSeconds - first.atSeconds) : 0;
};

export const describeWait = ({ host, seconds }: Wait): string =>
  `the longest wait for a processor: ${host}, ${seconds.toFixed(1)} of ${WINDOW_SECONDS} s`;

/** The seconds in a line of `describeWait`; null for any other line. */
export const waitIn = (line: string): number | null => {
  const seconds = /^the longest wait for a processor: \S+, ([\d.]+) of /.exec(line)?.[1];
  return seconds === undefined ? null : Number(seconds);
};

/** While this file exists, a test slows the host down on purpose, and its wait does not count. */
export const slowedMarkOf = (paths: LabPaths, host: string): string => join(paths.host(host), 'slowed');

/** Finds the longest wait in a lab, from the `full` line of each host's `cpu.pressure` (the kernel's psi.rst). */
export class ProcessorWait {
  readonly #paths: LabPaths;
  readonly #totals = new Map<string, WaitTotal[]>();
  readonly #timer = setInterval(() => this.#sample(), 1_000).unref();
  #longest: Wait | null = null;

  constructor(paths: LabPaths) {
    this.#paths = paths;
  }

  /** @returns null if the kernel does not measure this, or the lab has ended within the first window */
  stop(): Wait | null {
    clearInterval(this.#timer);
    return this.#longest;
  }

  #sample(): void {
    for (const file of globSync(join(this.#paths.cgroup, '*/cpu.pressure'))) {
      const host = basename(dirname(file));
      const total = existsSync(slowedMarkOf(this.#paths, host)) ? null : totalIn(file);
      const totals = total === null ? [] : [...(this.#totals.get(host) ?? []).slice(-2 * WINDOW_SECONDS), total];
      this.#totals.set(host, totals);
      const seconds = latestWait(totals);
      if (seconds > (this.#longest?.seconds ?? 0)) this.#longest = { host, seconds };
    }
  }
}

const totalIn = (file: string): WaitTotal | null => {
  try {
    const microseconds = /^full .* total=(\d+)$/m.exec(readFileSync(file, 'ascii'))?.[1];
    return microseconds ? { atSeconds: performance.now() / 1_000, seconds: Number(microseconds) / 1e6 } : null;
  } catch {
    // The host has just lost its power, or the kernel was started with psi=0.
    return null;
  }
};
