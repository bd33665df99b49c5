import type { CallFailure } from './tunnel-hub.ts';

/** A node whose tunnel is refused or stalls calls again at least every 40 s. */
const RECENT_MS = 90_000;
/** The server notices a silent loss after 45 s, so the node may have called again before that. */
const UNNOTICED_MS = 60_000;

/** Anybody can call, so the record has a fixed size. */
const MAX_SOURCES = 4_096;
const MAX_PER_SOURCE = 8;

interface Calls {
  readonly failure: CallFailure;
  readonly firstAt: number;
  readonly lastAt: number;
}

/** Sets an entry as the newest one, and drops the oldest if there are too many. */
const setNewest = <Value>(map: Map<string, Value>, key: string, value: Value, limit: number): void => {
  map.delete(key);
  map.set(key, value);
  const [oldest = key] = map.keys();
  if (map.size > limit) map.delete(oldest);
};

/** Remembers calls that did not become a tunnel, by their source address. A caller that has not logged in has no other identity. */
export class FailedCalls {
  private readonly bySource = new Map<string, Map<string, Calls>>();

  /** @param fingerprint of the key that was refused */
  record(source: string, failure: CallFailure, fingerprint = ''): void {
    const now = performance.now();
    const calls = this.bySource.get(source) ?? new Map<string, Calls>();
    const firstAt = calls.get(fingerprint)?.firstAt ?? now;
    setNewest(calls, fingerprint, { failure, firstAt, lastAt: now }, MAX_PER_SOURCE);
    setNewest(this.bySource, source, calls, MAX_SOURCES);
  }

  /**
   * How calls from the address of a lost tunnel fail now. A key that was refused before the loss belongs to another host, such as one whose
   * tunnel was deleted.
   */
  since(source: string, lostAt: number): CallFailure | null {
    const recent = [...(this.bySource.get(source)?.values() ?? [])].filter(
      ({ failure, firstAt, lastAt }) =>
        performance.now() - lastAt < RECENT_MS && (failure === 'stalls' ? lastAt : firstAt) > lostAt - UNNOTICED_MS,
    );
    return recent.at(-1)?.failure ?? null;
  }
}
