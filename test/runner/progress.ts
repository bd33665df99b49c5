import type { Outcome } from './run-suite.ts';
import type { Suite } from './suite.ts';

/** Vitest's line for a file that has ended: ` ✓ |unit| test/unit/a.spec.ts (3 tests) 1234ms`. */
const FILE_ENDED = /^ [✓❯↓] .*\.spec\.ts \(\d+ test/u;
const ERASE_LINE = '\r\u001B[K';

/** Prints each suite that has ended, and a line about those that are running: redrawn on a terminal, else now and then. */
export class Progress implements Disposable {
  readonly #filesEnded = new Map<Suite, number>();
  readonly #total: number;
  readonly #timer: NodeJS.Timeout;
  #ended = 0;

  constructor(total: number) {
    this.#total = total;
    this.#timer = setInterval(() => this.#showStatus(), process.stdout.isTTY ? 1_000 : 30_000);
  }

  show(line: string): void {
    process.stdout.write(`${process.stdout.isTTY ? ERASE_LINE : ''}${line}\n`);
  }

  started(suite: Suite): void {
    this.#filesEnded.set(suite, 0);
  }

  printed(suite: Suite, line: string): void {
    if (FILE_ENDED.test(line)) this.#filesEnded.set(suite, (this.#filesEnded.get(suite) ?? 0) + 1);
  }

  /** One run has ended; the suite may be repeated. */
  ran(suite: Suite, { result, seconds, why }: Outcome): void {
    const reason = result === 'void' ? `, because ${why}` : '';
    if (this.#filesEnded.delete(suite)) this.show(`── ${suite.name}: ${result} after ${seconds} s${reason}`);
  }

  ended(): void {
    this.#ended += 1;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
    if (process.stdout.isTTY) process.stdout.write(ERASE_LINE);
  }

  #showStatus(): void {
    const running = Array.from(this.#filesEnded, ([{ name, specs = [] }, files]) =>
      specs.length > 1 ? `${name} (${files} of ${specs.length} files)` : name,
    );
    const seconds = Math.round(process.uptime());
    const status = `${seconds} s: ${this.#ended} of ${this.#total} suites done; running ${running.join(', ') || 'none yet'}`;
    const { isTTY, columns } = process.stdout;
    process.stdout.write(isTTY ? `${ERASE_LINE}${status.slice(0, (columns || 80) - 1)}` : `${status}\n`);
  }
}
