import { randomUUID } from 'node:crypto';
import { DAY_MS, SECOND_MS, type Clock } from '../../../src/kernel/time.ts';

interface Boot {
  readonly id: string;
  readonly start: number;
  end: number | null;
  wasShutDown: boolean;
  readonly entries: { readonly at: number; readonly text: string }[];
}

const secondsOf = (ms: number): string => (ms / SECOND_MS).toFixed(3);

const bootAt = (start: number): Boot => ({ id: randomUUID(), start, end: null, wasShutDown: false, entries: [] });

/** The boots of a simulated node, and what corosync has logged in them. */
export class NodeJournal {
  readonly #clock: Clock;
  readonly #earlier: Boot[] = [];
  #present: Boot;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#present = bootAt(clock.now() - 12 * DAY_MS);
  }

  /** The section `boot` of `look-node.sh`. */
  get uptime(): string {
    return `${this.#present.id} ${secondsOf(this.#clock.now() - this.#present.start)}\n`;
  }

  log(...texts: readonly string[]): void {
    this.#present.entries.push(...texts.map((text) => ({ at: this.#clock.now(), text })));
  }

  endBoot(wasShutDown: boolean): void {
    Object.assign(this.#present, { end: this.#clock.now(), wasShutDown });
  }

  /** @param agoMs how long the node has taken to start corosync */
  beginBoot(agoMs: number): void {
    this.#earlier.push(this.#present);
    this.#present = bootAt(this.#clock.now() - agoMs);
  }

  /** What `look-journal.sh` prints for these arguments. */
  since(bootId: string, seconds: number): string {
    const boots = [...this.#earlier, this.#present].map((boot) => ({ ...boot, id: boot.id.replaceAll('-', '') }));
    const asked = boots.slice(boots.findIndex(({ id }) => id === bootId));
    return asked.map((boot) => this.#print(boot, boot.id === bootId ? seconds * SECOND_MS : 0)).join('');
  }

  #print({ id, start, end, wasShutDown, entries }: Boot, sinceMs: number): string {
    const last = end ?? this.#clock.now();
    const times = [SECOND_MS, start + SECOND_MS, last - start, last].map(secondsOf);
    const lines = entries.flatMap(({ at, text }) => (at - start > sinceMs ? `${secondsOf(at - start)} ${text}` : []));
    return [
      `boot ${id} ${times.join(' ')}`,
      ...(wasShutDown ? ['shutdown'] : []),
      ...lines.toReversed(),
      'complete\n',
    ].join('\n');
  }
}
