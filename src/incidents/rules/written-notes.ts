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

/** @param text null removes the caller's own notes, which may hold a secret by mistake */
export const notesWith = (
  incident: Noted,
  text: string | null | undefined,
  { actor, scope }: Caller,
  at: Instant,
): readonly WrittenNote[] => {
  const notes = incident.notes ?? [];
  if (text === null) return notes.filter((note) => !isBy(note, actor));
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
