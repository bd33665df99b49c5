import { useEffect, useRef, useState } from 'preact/hooks';
import { onChange, type Change } from './changes.ts';
import { EVERY_MS, nextPause, SHORTEST_PAUSE_MS, UNLOGGED_EVERY_MS } from './pace.ts';
import { moment, msSince, onPulse, type Moment } from './time.ts';
import { areRequestsScarce, noteSilence, silentSince, UmpireError, Unreachable } from './umpire.ts';

/** An answer to a question older than this says nothing about the present. */
const TRUSTED_MS = 20_000;
const RETRY_MS = 3_000;

export interface Following<Value> {
  /** Ignores the votes of all other clusters. */
  readonly clusterId?: string;
  /** It can change without an entry in the audit log, so the stream does not tell of each change. */
  readonly isUnlogged?: boolean;
  /** What to show in place of a value that is too old. Whatever can say "ok" needs this. */
  readonly whenStale?: (value: Value) => Value;
}

export interface Live<Value> {
  readonly value: Value | undefined;
  readonly error: unknown;
  readonly isStale: boolean;
}

type Read<Value> = (options: { signal: AbortSignal }) => Promise<Value>;

const concerns = (change: Change, clusterId: string | undefined): boolean =>
  change === 'anything' || change.type !== 'vote' || change.id === (clusterId ?? change.id);

const hasStatus = (error: unknown, status: number): boolean => error instanceof UmpireError && error.status === status;

/** When `keys` change, the old value stays until the new one arrives. */
const useReading = <Value>(
  read: Read<Value>,
  keys: readonly unknown[],
  isFollowed: boolean,
  { clusterId, isUnlogged = false, whenStale }: Following<Value> = {},
): Live<Value> => {
  const [answer, setAnswer] = useState<{ value?: Value; error?: unknown }>({});
  const [, redraw] = useState(false);
  const valueAskedAt = useRef<Moment | null>(null);
  const isOld = (): boolean => valueAskedAt.current !== null && msSince(valueAskedAt.current) > TRUSTED_MS;

  useEffect(() => {
    let askedAt = moment();
    let pauseMs = SHORTEST_PAUSE_MS;
    let tookMs = 0;
    let hasFailed = false;
    let isUrgent = false;
    let follows = isFollowed;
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
        // Each such refusal would be written to the audit log.
        if (hasStatus(error, 403)) follows = false;
        setAnswer(({ value }) => ({ value: hasStatus(error, 404) ? undefined : value, error }));
      }
      // One slow answer does not make a slow service.
      pauseMs = nextPause(pauseMs, wasQuietMs, Math.min(tookMs, msSince(askedAt)), areRequestsScarce());
      tookMs = msSince(askedAt);
      asking = null;
    };

    const askIfDue = (): void => {
      const waitedMs = msSince(askedAt);
      if (asking && waitedMs > TRUSTED_MS && isFollowed) {
        asking.abort();
        asking = null;
        noteSilence();
      }
      const everyMs = isUnlogged && !document.hidden ? Math.max(UNLOGGED_EVERY_MS, pauseMs) : EVERY_MS;
      const followInMs = quietMs < Infinity ? pauseMs : everyMs;
      const dueInMs = Math.min(follows ? followInMs : Infinity, hasFailed ? RETRY_MS : Infinity);
      if (!asking && (isUrgent || waitedMs >= dueInMs)) void ask();
      if (isFollowed) redraw(isOld());
    };

    const stops = [
      onPulse(askIfDue),
      onChange((change) => {
        if (change === 'own') isUrgent = true;
        else if (concerns(change, clusterId)) quietMs = Math.min(quietMs, msSince(askedAt));
        askIfDue();
      }),
    ];
    void ask();
    return () => {
      asking = null;
      for (const stop of stops) stop();
    };
  }, [JSON.stringify(keys), isUnlogged]);

  const isStale = isFollowed && (isOld() || answer.error !== undefined || silentSince.value !== null);
  const value = isStale && whenStale && answer.value !== undefined ? whenStale(answer.value) : answer.value;
  return { value, error: answer.error, isStale };
};

/** Reads something from the service, and again whenever anything changes. The reading itself must change nothing. */
export const useLive = <Value>(read: Read<Value>, keys: readonly unknown[], how?: Following<Value>): Live<Value> =>
  useReading(read, keys, true, how);

/** For what logs in to hosts, answers a search or fills a form. Only new `keys` or an action of the user repeat it. */
export const useOnce = <Value>(read: Read<Value>, keys: readonly unknown[]): Live<Value> =>
  useReading(read, keys, false);
