import { useEffect, useRef, useState } from 'preact/hooks';
import { onChange, type Change, type ThingType } from './changes.ts';
import { EVERY_MS, nextPause, SHORTEST_PAUSE_MS } from './pace.ts';
import { moment, msSince, onPulse, type Moment } from './time.ts';
import { noteSilence, silentSince, Unreachable } from './umpire.ts';

/** An answer to a question older than this says nothing about the present. */
const TRUSTED_MS = 20_000;
const RETRY_MS = 3_000;

export interface Following<Value> {
  /** The changes that concern it. Without any, it is read again only after an action of the user. */
  readonly on?: readonly ThingType[];
  /** Ignores the votes of all other clusters. */
  readonly clusterId?: string;
  readonly everyMs?: number;
  /** What to show in place of a value that is too old. Whatever can say "ok" needs this. */
  readonly whenStale?: (value: Value) => Value;
}

export interface Live<Value> {
  readonly value: Value | undefined;
  readonly error: unknown;
  readonly isStale: boolean;
}

const concerns = (change: Change, on: readonly ThingType[], clusterId: string | undefined): boolean =>
  change === 'anything'
    ? on.length > 0
    : on.includes(change.type) && (change.type !== 'vote' || change.id === (clusterId ?? change.id));

/** Reads something from the service and keeps it up to date. When `keys` change, the old value stays until the new one arrives. */
export const useLive = <Value>(
  read: (options: { signal: AbortSignal }) => Promise<Value>,
  keys: readonly unknown[],
  { on = [], clusterId, everyMs = on.length > 0 ? EVERY_MS : Infinity, whenStale }: Following<Value> = {},
): Live<Value> => {
  const [answer, setAnswer] = useState<{ value?: Value; error?: unknown }>({});
  const [, redraw] = useState(false);
  const valueAskedAt = useRef<Moment | null>(null);
  const isOld = (): boolean => valueAskedAt.current !== null && msSince(valueAskedAt.current) > TRUSTED_MS;

  useEffect(() => {
    let askedAt = moment();
    let pauseMs = SHORTEST_PAUSE_MS;
    let hasFailed = false;
    let isUrgent = false;
    /** From the last reading to the first change after it. */
    let quietMs = Infinity;
    let asking: AbortController | null = null;

    const ask = async (): Promise<void> => {
      const own = (asking = new AbortController());
      const wasQuietMs = quietMs;
      askedAt = moment();
      quietMs = Infinity;
      isUrgent = false;
      try {
        const value = await read({ signal: own.signal });
        if (asking !== own) return;
        valueAskedAt.current = askedAt;
        hasFailed = false;
        setAnswer({ value });
      } catch (error) {
        if (asking !== own) return;
        hasFailed = error instanceof Unreachable;
        if (hasFailed) noteSilence();
        setAnswer(({ value }) => ({ value, error }));
      }
      pauseMs = nextPause(pauseMs, wasQuietMs, msSince(askedAt));
      asking = null;
    };

    const askIfDue = (): void => {
      const waitedMs = msSince(askedAt);
      if (asking && waitedMs > TRUSTED_MS && on.length > 0) {
        asking.abort();
        asking = null;
        noteSilence();
      }
      const dueInMs = Math.min(everyMs, quietMs < Infinity ? pauseMs : Infinity, hasFailed ? RETRY_MS : Infinity);
      if (!asking && (isUrgent || waitedMs >= dueInMs)) void ask();
      if (on.length > 0) redraw(isOld());
    };

    const stops = [
      onPulse(askIfDue),
      onChange((change) => {
        if (change === 'own') isUrgent = true;
        else if (concerns(change, on, clusterId)) quietMs = Math.min(quietMs, msSince(askedAt));
        askIfDue();
      }),
    ];
    void ask();
    return () => {
      asking = null;
      for (const stop of stops) stop();
    };
  }, [JSON.stringify(keys), everyMs]);

  const isStale = on.length > 0 && (isOld() || answer.error !== undefined || silentSince.value !== null);
  const value = isStale && whenStale && answer.value !== undefined ? whenStale(answer.value) : answer.value;
  return { value, error: answer.error, isStale };
};
