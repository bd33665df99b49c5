import type { Chooser } from '../../kernel/chooser.ts';
import { count, flag, id, instant, table, word, type Row } from '../../platform/database/table.ts';

/**
 * An SSH host key that a user has confirmed, or still has to. There is one row per registered host, so an address that two customers
 * use is confirmed twice.
 */
export const HostKey = table('host_keys', {
  id: id().primary(),
  customerId: id().nullable().indexed(),
  address: word(),
  port: count(),
  /** The id of the jump host or tunnel through which it is reached; null for a direct connection. */
  via: id().nullable(),
  /** Who chose its address, port and route. Read it with `chooserOf`. */
  chosenBy: word<Chooser>().default('provider'),
  status: word<'unconfirmed' | 'confirmed'>().indexed(),
  /** In OpenSSH's format; null until the host was first reached. */
  fingerprint: word().nullable().indexed({ name: 'host_keys_fingerprint' }),
  /** What the host presented instead of the confirmed key at the last login. It is never trusted. */
  changedTo: word().nullable(),
  seenAt: instant().nullable(),
  confirmedAt: instant().nullable(),
  /** Only a customer has confirmed it, which does not count for a credential of the provider. */
  byCustomer: flag().default(false),
  version: count(),
  createdAt: instant(),
});
export type HostKey = Row<typeof HostKey>;

export type HostPlace = Pick<HostKey, 'customerId' | 'address' | 'port' | 'via'>;
