import type { Actor, TokenActor } from '../kernel/actor.ts';
import { instant, iso } from '../kernel/time.ts';
import { cefLine } from './rules/export/cef.ts';
import { csvRecord } from './rules/export/csv.ts';
import { canonicalJson, hashedOf, leafText } from './rules/leaf.ts';
import { sha256Base64 } from '../platform/crypto/digest.ts';
import type { StoredEvent } from './audit.store.ts';
import type { Scope } from '../kernel/scope.ts';
import { eventFor, mayBeWithheld } from './rules/withheld.ts';

/** The leaf of an event, computed from its row. */
export const leafOf = ({ seq, id, at, kind, customer_id: customerId, actor, data }: StoredEvent): string =>
  leafText({ seq: Number(seq), id, at: instant(Number(at)), kind, customerId, actor, data });

/** Whether the row still matches its hash. */
export const isAsWritten = (event: StoredEvent): boolean => {
  try {
    return sha256Base64(hashedOf(leafOf(event))) === event.leaf_hash;
  } catch {
    // The time is invalid.
    return false;
  }
};

/** @returns the same object if the reader may see all of it */
export const storedEventFor = (scope: Scope, event: StoredEvent): StoredEvent => {
  if (!mayBeWithheld(scope, event.kind)) return event;
  const whole = {
    kind: event.kind,
    actor: JSON.parse(event.actor) as Actor,
    data: JSON.parse(event.data) as Record<string, unknown>,
  };
  const shown = eventFor(scope, whole);
  return shown === whole ? event : { ...event, actor: canonicalJson(shown.actor), data: canonicalJson(shown.data) };
};

type ActorFields = Partial<Record<keyof TokenActor | 'jobId', string>>;
const actorOf = ({ actor }: StoredEvent): ActorFields => JSON.parse(actor) as ActorFields;

export const CSV_HEAD = csvRecord([
  'seq',
  'id',
  'at',
  'kind',
  'customerId',
  'actor',
  'tokenId',
  'issuer',
  'subject',
  'jobId',
  'requestId',
  'remoteAddress',
  'data',
  'leafHash',
]);

/** An event as a record of CSV. */
export const csvEvent = (event: StoredEvent): string => {
  const actor = actorOf(event);
  return csvRecord([
    String(event.seq),
    event.id,
    iso(instant(Number(event.at))),
    event.kind,
    event.customer_id ?? '',
    actor.kind ?? '',
    actor.tokenId ?? '',
    actor.issuer ?? '',
    actor.subject ?? '',
    actor.jobId ?? '',
    actor.requestId ?? '',
    actor.remoteAddress ?? '',
    event.data,
    event.leaf_hash,
  ]);
};

const isV4 = (address: string): boolean => /^\d{1,3}(\.\d{1,3}){3}$/.test(address);
/** `customer.created` reads "Customer created". */
const nameOf = (kind: string): string => kind.charAt(0).toUpperCase() + kind.slice(1).replaceAll(/[.-]/g, ' ');
/** No audit event is an alarm by itself. */
const SEVERITY = 3;

/** An event as a line of CEF. */
export const cefEvent = (event: StoredEvent): string => {
  const actor = actorOf(event);
  const address = (actor.remoteAddress ?? '').replace(/^::ffff:(?=\d+\.)/, '');
  const custom = (at: number, label: string, value: string | null): Record<string, string | null> =>
    value === null ? {} : { [`cs${at}Label`]: label, [`cs${at}`]: value };
  return cefLine({
    vendor: 'Umpire',
    product: 'umpire',
    version: '1',
    signatureId: event.kind,
    name: nameOf(event.kind),
    severity: SEVERITY,
    extension: {
      rt: String(event.at),
      externalId: event.id,
      cn1Label: 'seq',
      cn1: String(event.seq),
      suid: actor.tokenId ?? null,
      suser: actor.subject ?? null,
      src: isV4(address) ? address : null,
      ...(address !== '' && !isV4(address) ? { c6a2Label: 'Source IPv6 Address', c6a2: address } : {}),
      ...custom(1, 'customerId', event.customer_id),
      ...custom(2, 'actor', actor.kind ?? null),
      ...custom(3, 'jobId', actor.jobId ?? null),
      ...custom(4, 'requestId', actor.requestId ?? null),
      ...custom(5, 'data', event.data),
      ...custom(6, 'leafHash', event.leaf_hash),
    },
  });
};
