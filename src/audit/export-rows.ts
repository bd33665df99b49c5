import type { Actor, TokenActor } from '../kernel/actor.ts';
import { withoutMapping } from '../kernel/ip-address.ts';
import { instant, iso } from '../kernel/time.ts';
import { cefLine } from './rules/export/cef.ts';
import { csvRecord } from './rules/export/csv.ts';
import { severityOf } from './rules/export/severity.ts';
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
    customerId: event.customer_id,
    actor: JSON.parse(event.actor) as Actor,
    data: JSON.parse(event.data) as Record<string, unknown>,
  };
  const shown = eventFor(scope, whole);
  return shown === whole ? event : { ...event, actor: canonicalJson(shown.actor), data: canonicalJson(shown.data) };
};

export interface NamedEvent extends StoredEvent {
  readonly by: Actor;
  readonly actorName: string | null;
  readonly customerName: string | null;
}

const actorOf = ({ by }: NamedEvent): Partial<Record<Exclude<keyof TokenActor, 'kind'> | 'jobId', string>> & Actor =>
  by;

const addressOf = (event: NamedEvent): string => withoutMapping(actorOf(event).remoteAddress ?? '');

const dataOf = ({ data }: StoredEvent): Record<string, unknown> => JSON.parse(data) as Record<string, unknown>;

/** An event as a receiver of the log gets it. */
export const feedEvent = (event: NamedEvent): Readonly<Record<string, unknown>> => {
  const { id, kind, by: actor, actorName, customerName } = event;
  const data = dataOf(event);
  return {
    seq: Number(event.seq),
    id,
    at: iso(instant(Number(event.at))),
    kind,
    severity: severityOf(kind, actor.kind, data),
    actor,
    actorName,
    customerId: event.customer_id,
    customerName,
    data,
    leafHash: event.leaf_hash,
  };
};

const CSV_COLUMNS: Readonly<Record<string, (event: NamedEvent) => string | null | undefined>> = {
  seq: ({ seq }) => String(seq),
  id: ({ id }) => id,
  at: ({ at }) => iso(instant(Number(at))),
  kind: ({ kind }) => kind,
  customerId: (event) => event.customer_id,
  actor: ({ by }) => by.kind,
  tokenId: (event) => actorOf(event).tokenId,
  issuer: (event) => actorOf(event).issuer,
  subject: (event) => actorOf(event).subject,
  jobId: (event) => actorOf(event).jobId,
  requestId: (event) => actorOf(event).requestId,
  remoteAddress: addressOf,
  data: ({ data }) => data,
  leafHash: (event) => event.leaf_hash,
  actorName: ({ actorName }) => actorName,
  customerName: ({ customerName }) => customerName,
};

export const CSV_HEAD = csvRecord(Object.keys(CSV_COLUMNS));

/** An event as a record of CSV. */
export const csvEvent = (event: NamedEvent): string =>
  csvRecord(Object.values(CSV_COLUMNS).map((valueOf) => valueOf(event) ?? ''));

const isV4 = (address: string): boolean => /^\d{1,3}(\.\d{1,3}){3}$/.test(address);
/** `customer.created` reads "Customer created". */
const nameOf = (kind: string): string => kind.charAt(0).toUpperCase() + kind.slice(1).replaceAll(/[.-]/g, ' ');

/** An event as a line of CEF. */
export const cefEvent = (event: NamedEvent): string => {
  const actor = actorOf(event);
  const address = addressOf(event);
  const custom = (at: number, label: string, value: string | null): Record<string, string | null> =>
    value === null ? {} : { [`cs${at}Label`]: label, [`cs${at}`]: value };
  return cefLine({
    signatureId: event.kind,
    name: nameOf(event.kind),
    severity: severityOf(event.kind, actor.kind, dataOf(event)),
    extension: {
      rt: String(event.at),
      externalId: event.id,
      cn1Label: 'seq',
      cn1: String(event.seq),
      suid: actor.tokenId ?? null,
      suser: event.actorName,
      src: isV4(address) ? address : null,
      ...(address !== '' && !isV4(address) ? { c6a2Label: 'Source IPv6 Address', c6a2: address } : {}),
      ...custom(1, 'customerId', event.customer_id),
      ...custom(2, 'actor', actor.kind),
      ...custom(3, 'jobId', actor.jobId ?? null),
      ...custom(4, 'requestId', actor.requestId ?? null),
      ...custom(5, 'data', event.data),
      ...custom(6, 'leafHash', event.leaf_hash),
      ...(event.customerName !== null && { flexString1Label: 'customerName', flexString1: event.customerName }),
    },
  });
};
