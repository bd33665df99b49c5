import type { AuditEvent } from '../../audit/rules/event.ts';
import type { Actor } from '../../kernel/actor.ts';
import { parseInstant, isoOrNull, type Instant } from '../../kernel/time.ts';
import type { Ticket } from './notice.ts';
import type { Caller } from '../../kernel/caller.ts';
import type { Scope } from '../../kernel/scope.ts';
import { valuesOf } from '../../audit/rules/values.ts';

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
  before: Notes & { readonly id: string; readonly customerId: string | null },
  notes: Partial<Notes>,
): { customerId: string | null; event: AuditEvent }[] => {
  const [was, is] = [logged(before), logged({ ...before, ...notes })];
  const event = (what: string, field: keyof typeof was, more = {}): AuditEvent => {
    const values = valuesOf({ [field]: was[field] }, { [field]: is[field] }, ['note']);
    return { kind: `${on}.${what}`, data: { [`${on}Id`]: before.id, ...more }, values } as AuditEvent;
  };
  const events: AuditEvent[] = [];
  if ('ticket' in notes) events.push(event('ticket-changed', 'ticket', { ticket: is.ticket }));
  if ('takenBy' in notes) events.push(event(is.taken ? 'taken' : 'given-back', 'taken'));
  if ('note' in notes || 'customerNote' in notes) events.push(event('note-changed', 'note'));
  if ('mutedUntil' in notes) events.push(event('muted', 'mutedUntil', { until: is.mutedUntil }));
  return events.map((one) => ({ customerId: before.customerId, event: one }));
};

const logged = ({ ticket, takenBy, note, customerNote, mutedUntil }: Notes) => ({
  ticket: ticket && `${ticket.system} ${ticket.id}`,
  taken: takenBy !== null,
  note: [note, customerNote ?? null],
  mutedUntil: isoOrNull(mutedUntil),
});
