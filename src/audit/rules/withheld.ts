import type { Actor } from '../../kernel/actor.ts';
import { WITHHELD } from '../../kernel/own-words.ts';
import type { Scope } from '../../kernel/scope.ts';
import type { AuditKind } from './event.ts';

type Fields = Readonly<Record<string, readonly string[]>>;

/** The events in a customer's log that may quote the provider, each with that field. */
const QUOTING: Fields = {
  'maintenance.planned': ['reason'],
  'maintenance.ended': ['reason'],
  'maintenance.cancelled': ['reason'],
  'approval.rejected': ['note'],
} satisfies Partial<Record<AuditKind, string[]>>;

/** The same for the provider's events that concern a customer (`audience.ts`), which may also tell of other customers. */
const OF_PROVIDER: Fields = {
  ...QUOTING,
  'freeze.set': ['reason'],
  'freeze.released': ['reason'],
  'campaign.started': ['reason', 'clusters'],
  'tunnel-keys.switched': ['lockedOut'],
} satisfies Partial<Record<AuditKind, string[]>>;

interface Event {
  readonly kind: string;
  readonly customerId: string | null;
  readonly actor: Actor;
  readonly data: Readonly<Record<string, unknown>>;
}

/** Whether events of this kind can be withheld at all, which saves parsing the others. */
export const mayBeWithheld = (scope: Scope, kind: string): boolean => scope.kind === 'customer' && kind in OF_PROVIDER;

/** Whether the event has words that this reader may not see. It then gets no leaf, which would contain them. */
export const isWithheld = (scope: Scope, { kind, customerId, actor, data }: Event): boolean =>
  mayBeWithheld(scope, kind) &&
  (customerId === null || (kind in QUOTING && actor.kind === 'token' && data['byCustomer'] !== true));

/** The event without those words. The request's id goes too, or a guess at them could be checked against the event's hash. */
export const eventFor = <E extends Event>(scope: Scope, event: E): E =>
  isWithheld(scope, event)
    ? {
        ...event,
        actor: { ...event.actor, requestId: '' },
        data: {
          ...event.data,
          ...Object.fromEntries((OF_PROVIDER[event.kind] ?? []).map((field) => [field, WITHHELD])),
        },
      }
    : event;
