import type { Actor } from '../../kernel/actor.ts';
import { parseInstant, type Instant } from '../../kernel/time.ts';
import type { Ticket } from './notice.ts';

/** What people note on an alert or an incident. */
export interface Notes {
  readonly ticket: Ticket | null;
  readonly takenBy: Actor | null;
  readonly takenAt: Instant | null;
  readonly note: string | null;
  readonly mutedUntil: Instant | null;
}

interface Asked {
  readonly ticket?: Ticket | null | undefined;
  readonly taken?: boolean | undefined;
  readonly note?: string | null | undefined;
  readonly mutedUntil?: string | null | undefined;
}

/** @returns only those that the request changes */
export const notesOf = ({ ticket, taken, note, mutedUntil }: Asked, actor: Actor, now: Instant): Partial<Notes> => ({
  ...(ticket !== undefined && { ticket }),
  ...(taken !== undefined && { takenBy: taken ? actor : null, takenAt: taken ? now : null }),
  ...(note !== undefined && { note }),
  ...(mutedUntil !== undefined && { mutedUntil: parseInstant(mutedUntil ?? '') }),
});
