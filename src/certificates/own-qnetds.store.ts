import type { Session } from '../platform/database/database.ts';
import { marks, plainRows } from '../platform/database/rows.ts';
import type { Certificate } from './certificate.entity.ts';

type Customer = Readonly<{ id: string; name: string }>;

const CUSTOMERS = `SELECT a.id AS ca_id, c.id, c.name FROM certificate_authorities a
  JOIN qnetd_instances i ON i.id = a.instance_id JOIN customers c ON c.id = i.customer_id`;

/**
 * A server certificate belongs to the provider, also if its qnetd serves only one customer.
 * @returns that customer for each such certificate, by the id of its CA
 */
export const customersOfOwnQnetds = async (
  session: Session,
  certificates: readonly Certificate[],
): Promise<ReadonlyMap<string, Customer>> => {
  const caIds = [...new Set(certificates.filter(({ purpose }) => purpose === 'server').map(({ caId }) => caId))];
  if (caIds.length === 0) return new Map();
  const rows = await plainRows<Customer & { ca_id: string }>(
    session,
    `${CUSTOMERS} WHERE a.id IN (${marks(caIds)})`,
    caIds,
  );
  return new Map(rows.map(({ ca_id: caId, ...customer }) => [caId, customer]));
};
