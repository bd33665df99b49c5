import type { Actor } from '../../kernel/actor.ts';
import type { Caller } from '../../kernel/caller.ts';
import { covers, type Scope } from '../../kernel/scope.ts';
import type { Instant } from '../../kernel/time.ts';

export interface WrittenNote {
  readonly at: Instant;
  /** null for one from before notes had an author. */
  readonly actor: Actor | null;
  readonly text: string;
  readonly byCustomer: boolean;
}

interface Noted {
  readonly customerId: string | null;
  readonly notes?: readonly WrittenNote[] | null;
}

/** For the provider and the customer each, so that neither can push out the other's. */
const MOST = 100;

const tokenOf = (actor: Actor | null): string | null => (actor?.kind === 'token' ? actor.tokenId : null);

export const isBy = (note: WrittenNote, actor: Actor): boolean =>
  note.actor !== null && tokenOf(note.actor) === tokenOf(actor);

const isOfSide = ({ byCustomer }: WrittenNote, scope: Scope): boolean => byCustomer === (scope.kind === 'customer');

/**
 * Removes one note of the caller's side, whoever wrote it. A note is identified by its time, so a newer note is never removed by mistake.
 * @returns null if there is none; otherwise those that remain, and the text of that side's latest
 */
export const withoutNote = ({ notes }: Noted, at: Instant | null, scope: Scope) => {
  const removed = notes?.find((note) => note.at === at && isOfSide(note, scope));
  if (!notes || !removed) return null;
  const rest = notes.filter((note) => note !== removed);
  return { rest, latest: rest.findLast((note) => isOfSide(note, scope))?.text ?? null };
};

/** @param text null removes the caller's own notes, which may hold a secret by mistake, and its side's note without an author */
export const notesWith = (
  incident: Noted,
  text: string | null | undefined,
  { actor, scope }: Caller,
  at: Instant,
): readonly WrittenNote[] => {
  const notes = incident.notes ?? [];
  if (text === null) return notes.filter((note) => !(note.actor ? isBy(note, actor) : isOfSide(note, scope)));
  const last = notes.at(-1);
  // The same note arrives once for the incident, and once for each of its alerts.
  if (text === undefined || (last?.text === text && isBy(last, actor))) return notes;
  const byCustomer = scope.kind === 'customer';
  const tooOld = notes.filter((note) => note.byCustomer === byCustomer).at(-MOST);
  return [...notes.filter((note) => note !== tooOld), { at, actor, text, byCustomer }];
};

/** The provider reads all of them, and a customer only those of its own tokens. */
export const notesReadIn = (scope: Scope, { customerId, notes }: Noted): WrittenNote[] =>
  (notes ?? []).filter(({ byCustomer }) => scope.kind === 'all' || (byCustomer && covers(scope, customerId)));
