import type { AlarmStage } from '../../kernel/findings/service.ts';
import { MINUTE_MS, SECOND_MS } from '../../kernel/time.ts';

/** Longer than a batch of work takes, even when every cluster has a problem, and than the database is waited for. */
export const PATIENCE_MS = 30 * SECOND_MS;
/** A reading may wait for several timeouts of a host that does not answer. */
const LONGEST_READING_MS = 2 * MINUTE_MS;

/** Whether a loop has worked recently. Its time cannot be set, so a wrong clock changes nothing. */
export class Evidence {
  private readonly first = Promise.withResolvers<void>();
  private activeAt: number;
  private failingSince: number | null = null;

  constructor(
    readonly stage: AlarmStage,
    readonly everyMs: number,
    private readonly elapsedMs: () => number,
  ) {
    this.activeAt = elapsedMs();
  }

  get firstSuccess(): Promise<void> {
    return this.first.promise;
  }

  get isFailing(): boolean {
    return this.failingSince !== null;
  }

  /** The loop has failed for a while without a good round, or it hangs. */
  get isBroken(): boolean {
    const now = this.elapsedMs();
    const limitMs = PATIENCE_MS + this.everyMs;
    const hangs = now - this.activeAt > limitMs + (this.stage === 'readings' ? LONGEST_READING_MS : 0);
    return hangs || now - (this.failingSince ?? now) > limitMs;
  }

  /** The loop does not hang, but has not shown that it works. */
  noteActivity(): void {
    this.activeAt = this.elapsedMs();
  }

  noteFailure(): void {
    this.noteActivity();
    this.failingSince ??= this.activeAt;
  }

  noteSuccess(): void {
    this.noteActivity();
    this.failingSince = null;
    this.first.resolve();
  }
}
