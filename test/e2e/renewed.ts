import type { Shown } from './shown-certificates.ts';

const DAY_MS = 86_400_000;

/** Tracks renewals between successive readings of all hosts' certificates. */
export class Renewed {
  readonly #shown = new Map<string, Shown>();
  readonly #times = new Map<string, number>();
  readonly #leastLeftMs = new Map<string, number>();

  constructor(shown: readonly Shown[]) {
    for (const one of shown) this.#shown.set(one.host, one);
  }

  /** @param at the earliest time at which the last of them was renewed, in milliseconds since 1970 */
  note(shown: readonly Shown[], at: number): void {
    for (const one of shown) {
      const before = this.#shown.get(one.host);
      this.#shown.set(one.host, one);
      if (before === undefined || before.serial === one.serial) continue;
      this.#times.set(one.host, this.timesOf(one.host) + 1);
      this.#leastLeftMs.set(one.host, Math.min(this.leastLeftMs(one.host), before.endsAt - at));
    }
  }

  /** Hosts whose certificate has expired by then. */
  endedBy(now: number): string[] {
    return [...this.#shown.values()].filter(({ endsAt }) => endsAt <= now).map(({ host }) => host);
  }

  timesOf(host: string): number {
    return this.#times.get(host) ?? 0;
  }

  /** The shortest remaining lifetime at which a host's certificate was renewed, in milliseconds. */
  leastLeftMs(host: string): number {
    return this.#leastLeftMs.get(host) ?? Infinity;
  }

  /** Human-readable. */
  spoken(): string {
    const days = (host: string) => (this.leastLeftMs(host) / DAY_MS).toFixed(1);
    return [...this.#times]
      .map(([host, count]) => `${host} ${count} times (at least ${days(host)} days early)`)
      .join(', ');
  }
}
