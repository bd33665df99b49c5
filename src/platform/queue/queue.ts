import { error, type Finding, type Result } from '../../kernel/finding.ts';
import { sha256 } from '../crypto/digest.ts';

/** What a processor is told besides the id. */
export interface WorkContext {
  /** True when a schedule (`every`) woke the id, false when `wake` did. */
  readonly beat: boolean;
  /**
   * Aborted when the work must end early: the service is stopping, or the queue lost its lock and another worker may take the
   * work over. Finish the current step, write it to the journal and return. `signal.reason` is a {@link Finding}.
   */
  readonly signal: AbortSignal;
}

/** `done`, or how soon to wake the id again. */
export type WorkOutcome = 'done' | { readonly againInMs: number };

/** Does the work of one name. The queue carries no data: a processor looks up what it needs by the id. */
export interface WorkProcessor {
  readonly name: string;
  /** How many ids this process works on at once. */
  readonly concurrency: number;
  /**
   * Does whatever `id` needs now. One process never runs it twice at once for the same id. Two processes may, because a queue's
   * lock does not stop a paused worker from resuming, and after a crash it runs again. The journal's lease and steps allow both.
   */
  process(id: string, context: WorkContext): Promise<WorkOutcome>;
}

/** How many ids of a name are in the queue. */
export interface WorkCounts {
  readonly name: string;
  readonly waiting: number;
  /** Due later, by a delayed wake or a schedule. */
  readonly delayed: number;
  readonly active: number;
}

/**
 * The queue as features see it. It wakes work and remembers nothing that matters: the main database says what is to be done,
 * and the sweep of the journal repeats wakes that were lost. Only names and ids pass through the queue, never data or secrets.
 * No method throws. When the queue is unavailable they fail within seconds with the finding `queue_unavailable`.
 */
export abstract class WorkQueue {
  /** Sets the processor for its name. Call it before the application has started. */
  abstract register(processor: WorkProcessor): void;

  /**
   * Has `id` processed now or in `delayMs`. Several wakes of one id count once: immediate ones merge, and of the delayed ones the
   * earliest wins. An id that is woken while it is being processed is processed once more afterwards.
   */
  abstract wake(name: string, id: string, options?: { readonly delayMs?: number }): Promise<Result<void>>;

  /**
   * Has `id` processed every `everyMs` until `cancel`. The id decides when in the period that is, so that many schedules are spread
   * over it. A beat is skipped while the id is being processed. A schedule that the queue has lost is set again. Set schedules at
   * each start: the queue may not remember them.
   */
  abstract every(name: string, id: string, everyMs: number): Promise<Result<void>>;

  /** Ends a schedule. */
  abstract cancel(name: string, id: string): Promise<Result<void>>;

  /** Fails when the queue does not answer. */
  abstract ping(): Promise<Result<void>>;

  /** How full the queue is, for each name this process knows. */
  abstract counts(): Promise<Result<readonly WorkCounts[]>>;
}

/** Receives what went wrong in the background. */
export type QueueReport = (finding: Finding) => void;

/** The queue as the application manages it. */
export abstract class ManagedQueue extends WorkQueue {
  protected readonly processors = new Map<string, WorkProcessor>();

  register(processor: WorkProcessor): void {
    if (this.processors.has(processor.name)) throw new Error(`two processors for the work "${processor.name}"`);
    this.processors.set(processor.name, processor);
  }

  /** Begins to process work for every registered processor. */
  abstract start(): void;

  /** Takes no more work, asks running work to end, and waits for it, `boundMs` at most. */
  abstract stop(boundMs: number): Promise<void>;

  /** Gives up connections. Afterwards the queue refuses everything. */
  abstract close(): Promise<void>;
}

/** Why the queue did not do what was asked. `reason` is the driver's message, which names hosts and files but no secrets. */
export const unavailable = (operation: string, reason: string): Finding =>
  error('queue_unavailable', 'queue', { operation, reason });

export const messageOf = (failure: unknown): string => (failure instanceof Error ? failure.message : String(failure));

/**
 * When in its period a schedule beats, from 1 to `everyMs - 1`. The id decides, so that schedules that are set together do not beat
 * together.
 */
export const phaseOf = (id: string, everyMs: number): number =>
  1 + (parseInt(sha256(id).slice(0, 12), 16) % (everyMs - 1));
