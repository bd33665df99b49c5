import { error, fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import { withinMs } from '../clock/within.ts';
import type { BullQueue } from './bull.ts';

/** How long the queue may take to answer; a little more than a connection attempt. */
const ANSWER_MS = 2_500;

/** Why the queue did not do what was asked. `reason` is the driver's message, which names hosts and files but no secrets. */
export const unavailable = (operation: string, reason: string): Finding =>
  error('queue_unavailable', 'queue', { operation, reason });

/** @returns the queue's answer, or a finding when there was none in time */
export const ask = async <T>(operation: string, store: BullQueue, question: () => Promise<T>): Promise<Result<T>> => {
  try {
    // A command to a store that was never reached would run much later, when nobody wants it any more.
    await withinMs(ANSWER_MS, store.waitUntilReady());
    return succeed(await withinMs(ANSWER_MS, question()));
  } catch (failure) {
    return fail(unavailable(operation, messageOf(failure)));
  }
};

export const messageOf = (failure: unknown): string => (failure instanceof Error ? failure.message : String(failure));
