/** A timer that is this late shows that Umpire itself has stalled. The answer may have arrived meanwhile, and gets time to be read. */
const STALL_MS = 1_000;
const AFTER_STALL_MS = 3_000;

/** How long something may take, and who may stop it earlier. */
export interface Limits {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

/** The errors to reject with, created only when needed. */
export interface Endings {
  timedOut(): Error;
  aborted(): Error;
}

/**
 * Runs the work, and rejects at the deadline or on abort without waiting for it: the caller must release its resources. If the signal
 * is already aborted, the work never starts.
 */
export const within = async <T>(limits: Limits, endings: Endings, work: () => Promise<T>): Promise<T> => {
  const { timeoutMs, signal } = limits;
  if (signal?.aborted) throw endings.aborted();
  const { promise: cutShort, reject } = Promise.withResolvers<never>();
  const deadline = performance.now() + timeoutMs;
  const expire = (): void => reject(endings.timedOut());
  let timer = setTimeout(() => {
    if (performance.now() - deadline < STALL_MS) expire();
    else timer = setTimeout(expire, AFTER_STALL_MS);
  }, timeoutMs);
  const onAbort = (): void => reject(endings.aborted());
  signal?.addEventListener('abort', onAbort, { once: true });
  try {
    return await Promise.race([work(), cutShort]);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', onAbort);
  }
};
