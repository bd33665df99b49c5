import type { ClientRow } from './arbiter-risk.ts';
import { invalid } from '../../../kernel/refusal.ts';

/** Clients have no ids in a database, so the key is built from their own data. It stays the same from one reading to the next. */
const keyOf = ({ instanceId, clusterName, client }: ClientRow): string =>
  JSON.stringify([
    instanceId,
    clusterName,
    String(client.nodeId).padStart(10, '0'),
    // Tells apart two clients that claim to be the same node.
    `${client.address}:${client.port}`,
  ]);

export interface ClientPage {
  readonly items: readonly ClientRow[];
  readonly nextCursor: string | null;
}

/**
 * One page of clients, sorted by instance, cluster, node id and address.
 * @param cursor `nextCursor` of the previous page
 * @throws `invalid_cursor`
 */
export const clientPage = (rows: readonly ClientRow[], limit: number, cursor: string | undefined): ClientPage => {
  const after = cursor === undefined ? '' : keyIn(cursor);
  const keyed = rows
    .map((row) => ({ row, key: keyOf(row) }))
    .filter(({ key }) => key > after)
    .toSorted((a, b) => (a.key < b.key ? -1 : 1));
  const last = keyed[limit - 1];
  return {
    items: keyed.slice(0, limit).map(({ row }) => row),
    nextCursor: last && keyed.length > limit ? Buffer.from(last.key).toString('base64url') : null,
  };
};

const keyIn = (cursor: string): string => {
  const key = Buffer.from(cursor, 'base64url').toString();
  if (/^\["[0-9a-f-]{36}",".*","\d{10}",".*"\]$/s.test(key)) return key;
  throw invalid('invalid_cursor');
};
