import type { Actor } from '../../kernel/actor.ts';
import { WITHHELD } from '../../kernel/own-words.ts';
import type { Scope } from '../../kernel/scope.ts';
import type { AuditKind } from './event.ts';

/** The events in a customer's log that may quote the provider, each with that field. */
const QUOTING: Readonly<Record<string, string>> = {
  'maintenance.planned': 'reason',
  'maintenance.ended': 'reason',
  'maintenance.cancelled': 'reason',
  'approval.rejected': 'note',
} satisfies Partial<Record<AuditKind, string>>;

interface Event {
  readonly kind: string;
  readonly actor: Actor;
  readonly data: Readonly<Record<string, unknown>>;
}

/** Whether events of this kind can be withheld at all, which saves parsing the others. */
export const mayBeWithheld = (scope: Scope, kind: string): boolean => scope.kind === 'customer' && kind in QUOTING;

/** Whether the event has words that this reader may not see. It then gets no leaf, which would contain them. */
export const isWithheld = (scope: Scope, { kind, actor, data }: Event): boolean =>
  mayBeWithheld(scope, kind) && actor.kind === 'token' && data['byCustomer'] !== true;

/** The event without those words. The request's id goes too, or a guess at them could be checked against the event's hash. */
export const eventFor = <E extends Event>(scope: Scope, event: E): E =>
  isWithheld(scope, event)
    ? {
        ...event,
        actor: { ...event.actor, requestId: '' },
        data: { ...event.data, [QUOTING[event.kind] ?? '']: WITHHELD },
      }
    : event;
