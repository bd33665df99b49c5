import { createHash } from 'node:crypto';

/** Sums up every reading and mail with its time, and prints those that are wanted. */
export class Trace {
  readonly #hash = createHash('sha256');
  readonly #wanted: RegExp | undefined;

  constructor(wanted: RegExp | undefined) {
    this.#wanted = wanted;
  }

  note(line: string): void {
    const timed = `${new Date().toISOString().slice(11, 23)} ${line}\n`;
    this.#hash.update(timed);
    if (this.#wanted?.test(line)) process.stdout.write(timed);
  }

  /** Two runs with the same digest have read, sent and concluded the same. */
  digestWith(result: unknown): string {
    return this.#hash.update(JSON.stringify(result)).digest('hex').slice(0, 12);
  }
}
