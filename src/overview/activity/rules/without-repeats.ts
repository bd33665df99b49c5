import type { Actor } from '../../../kernel/actor.ts';
import { SECOND_MS } from '../../../kernel/time.ts';

interface PlacedEvent {
  readonly at: string;
  readonly kind: string;
  readonly actor: Actor;
  readonly data: Readonly<Record<string, unknown>>;
  readonly clusterId: string | null;
  readonly arbiterId: string | null;
}

/** One command changes the alerts of an incident one by one, and then the incident. */
const ONE_COMMAND_MS = 10 * SECOND_MS;

const HANDLING = /^(?:alert|incident)\.(taken|given-back|ticket-changed|muted|note-changed)$/;

const handlingIn = ({ kind }: PlacedEvent): string | undefined => HANDLING.exec(kind)?.[1];

const requestOf = ({ actor }: PlacedEvent): string | null => (actor.kind === 'token' ? actor.requestId : null);

const isNote = (event: PlacedEvent): boolean => handlingIn(event) === 'note-changed';

const personAndSubjectOf = ({ actor, clusterId, arbiterId }: PlacedEvent): string =>
  `${actor.kind === 'token' ? actor.tokenId : actor.kind} ${clusterId ?? arbiterId}`;

const repeats = (event: PlacedEvent, later: PlacedEvent): boolean =>
  event.kind.startsWith('alert.') &&
  handlingIn(event) === handlingIn(later) &&
  ['ticket', 'until'].every((field) => event.data[field] === later.data[field]) &&
  Date.parse(later.at) - Date.parse(event.at) <= ONE_COMMAND_MS;

/**
 * Leaves one event for each time that somebody took, muted or linked something: without the note that came with it, and without the same
 * change to further alerts of the same subject.
 * @param events newest first
 */
export const withoutRepeats = <Event extends PlacedEvent>(events: readonly Event[]): Event[] => {
  const withMoreThanNote = new Set(events.filter((event) => handlingIn(event) && !isNote(event)).map(requestOf));
  const lastShown = new Map<string, Event>();
  return events.filter((event) => {
    if (!handlingIn(event)) return true;
    if (isNote(event) && withMoreThanNote.has(requestOf(event))) return false;
    const later = lastShown.get(personAndSubjectOf(event));
    if (later && repeats(event, later)) return false;
    lastShown.set(personAndSubjectOf(event), event);
    return true;
  });
};
