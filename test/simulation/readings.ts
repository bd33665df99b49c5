import { setTimeout as pause } from 'node:timers/promises';
import { oneOf, type Chance } from '../faults/chance.ts';
import { between, chanceFor } from './chances.ts';
import type { Machine } from './model/machine.ts';
import { partsOf, type Sections } from './model/scripts.ts';
import type { Trace } from './trace.ts';

/** Shares of the readings. */
export interface Noise {
  /** These take up to two seconds longer, before the host is asked, between its tools, or afterwards. */
  readonly slow: number;
  /** These lose their connection or never answer. Never two in a row on one host. */
  readonly failing: number;
}

/** What a reading needs of its connection. */
interface Line {
  travel(ms: number): Promise<void>;
  lose(): never;
}

const GIST = /(?<=Ring ID:\s+)\S+|(?<=^Quorate: {3,})\S+|\bN?A,N?V|\bNR\b|(?<=^State:\s+).*|Wait for|\(N?ACK\)/gm;

const gistOf = (sections: Sections): string[] =>
  Object.entries(sections).flatMap(([name, { stdout, exitCode }]) => {
    if (name === 'journal') return stdout.replaceAll('\n', ' | ');
    if (!/^(quorum|device$|clients)/.test(name)) return [];
    return `${name}[${stdout.match(GIST)?.join(' ') ?? `exit ${exitCode}`}]`;
  });

/** Runs the scripts on one host, with their delays and failures. */
export class Readings {
  readonly host: Machine;
  /** When the readings began that were made to fail. */
  readonly failedAt: number[] = [];
  readonly #chance: Chance;
  readonly #noise: Noise;
  readonly #trace: Trace;
  #hasJustFailed = false;

  constructor(seed: number, host: Machine, noise: Noise, trace: Trace) {
    this.host = host;
    this.#chance = chanceFor(seed, `readings of ${host.name}`);
    this.#noise = noise;
    this.#trace = trace;
  }

  loginMs(): number {
    return between(this.#chance, 0.05, 0.3);
  }

  async read(script: string, args: readonly string[], line: Line, timeoutMs: number): Promise<Sections> {
    const chance = this.#chance;
    this.#hasJustFailed = !this.#hasJustFailed && chance() < this.#noise.failing;
    if (this.#hasJustFailed) {
      this.failedAt.push(Date.now());
      this.#trace.note(`${this.host.name} ${script} is made to fail`);
      await pause(chance() < 0.5 ? between(chance, 0.01, 0.5) : timeoutMs + 100);
      line.lose();
    }
    const sections: Sections = {};
    // The last step is the way back.
    const steps = [...partsOf(this.host, script, args), () => ({})];
    const slowStep = chance() < this.#noise.slow ? oneOf(steps, chance) : null;
    for (const step of steps) {
      await line.travel(step === slowStep ? between(chance, 0.3, 2) : between(chance, 0.01, 0.1));
      Object.assign(sections, step());
    }
    this.#trace.note([this.host.name, script, ...gistOf(sections)].join(' '));
    return sections;
  }

  noteFailure(script: string, why: string): void {
    this.#trace.note(`${this.host.name} ${script} ${why}`);
  }
}
