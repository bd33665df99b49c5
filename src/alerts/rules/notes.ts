import type { AuditEvent } from '../../audit/rules/event.ts';
import type { Actor } from '../../kernel/actor.ts';
import { parseInstant, type Instant } from '../../kernel/time.ts';
import type { Ticket } from './notice.ts';
import type { Caller } from '../../kernel/caller.ts';
import type { Scope } from '../../kernel/scope.ts';

/** What people note on an alert or an incident. */
export interface Notes {
  readonly ticket: Ticket | null;
  readonly takenBy: Actor | null;
  readonly takenAt: Instant | null;
  /** The provider and the customer each have a note, so that neither can replace the other's. */
  readonly note: string | null;
  readonly customerNote?: string | null;
  readonly mutedUntil: Instant | null;
}

export const NO_NOTES: Notes = {
  ticket: null,
  takenBy: null,
  takenAt: null,
  note: null,
  customerNote: null,
  mutedUntil: null,
};

interface Asked {
  readonly ticket?: Ticket | null | undefined;
  readonly taken?: boolean | undefined;
  readonly note?: string | null | undefined;
  readonly mutedUntil?: string | null | undefined;
}

/** @returns only those that the request changes */
export const notesOf = (
  { ticket, taken, note, mutedUntil }: Asked,
  { actor, scope }: Caller,
  now: Instant,
): Partial<Notes> => ({
  ...(ticket !== undefined && { ticket }),
  ...(taken !== undefined && { takenBy: taken ? actor : null, takenAt: taken ? now : null }),
  ...(note !== undefined && (scope.kind === 'all' ? { note } : { customerNote: note })),
  ...(mutedUntil !== undefined && { mutedUntil: parseInstant(mutedUntil ?? '') }),
});

/** `note` is always the reader's own. Only the provider reads the other side's too. */
export const notesFor = (
  scope: Scope,
  { note, customerNote = null }: Notes,
): Pick<Required<Notes>, 'note' | 'customerNote'> =>
  scope.kind === 'all' ? { note, customerNote } : { note: customerNote, customerNote: null };

/** The text of a note stays out of the audit log, from which it could never be erased. */
export const eventsOfNotes = (
  on: 'alert' | 'incident',
  id: string,
  { ticket, taken, note, mutedUntil }: Asked,
): AuditEvent[] => {
  const event = (what: 'ticket-changed' | 'taken' | 'given-back' | 'note-changed' | 'muted', more = {}): AuditEvent =>
    ({ kind: `${on}.${what}`, data: { [`${on}Id`]: id, ...more } }) as AuditEvent;
  const events: AuditEvent[] = [];
  if (ticket !== undefined) events.push(event('ticket-changed', { ticket: ticket && `${ticket.system} ${ticket.id}` }));
  if (taken !== undefined) events.push(event(taken ? 'taken' : 'given-back'));
  if (note !== undefined) events.push(event('note-changed'));
  if (mutedUntil !== undefined) events.push(event('muted', { until: mutedUntil }));
  return events;
};
