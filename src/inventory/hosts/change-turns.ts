/** Enough to keep the host's lock busy while the next changes are on their way, and too few for one of them to wait for it in vain. */
const AT_ONCE = 4;

interface Waiting {
  readonly places: number;
  readonly begin: () => void;
}

/**
 * Lets the changes of one host take turns, in the order in which they arrive. `change.sh` waits only 20 s for the lock of the host, and
 * in no order, which is not enough for the jobs of a hundred customers on one arbiter.
 */
export class ChangeTurns {
  private free = AT_ONCE;
  private readonly waiting = new Set<Waiting>();

  /**
   * @param isLong the change may hold the lock for longer than another would wait, so it runs alone
   * @throws the reason of the signal, if that aborts first
   */
  async run<T>(isLong: boolean, signal: AbortSignal, change: () => Promise<T>): Promise<T> {
    signal.throwIfAborted();
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const turn = { places: isLong ? AT_ONCE : 1, begin: resolve };
    const giveUp = (): void => reject(signal.reason);
    signal.addEventListener('abort', giveUp);
    this.waiting.add(turn);
    this.advance();
    try {
      await promise;
      return await change();
    } finally {
      signal.removeEventListener('abort', giveUp);
      if (!this.waiting.delete(turn)) this.free += turn.places;
      this.advance();
    }
  }

  private advance(): void {
    for (const turn of this.waiting) {
      if (turn.places > this.free) return;
      this.waiting.delete(turn);
      this.free -= turn.places;
      turn.begin();
    }
  }
}
