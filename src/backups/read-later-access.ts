import type { PlainRow } from '../platform/database/rows.ts';
import { snapshotOf, type Snapshot } from '../platform/database/snapshot.ts';
import { openFile } from '../platform/database/sqlite-file.ts';
import type { DatabasePlace } from './make-backup.ts';
import type { LaterAccess } from './restores.store.ts';

/** The database that a restore replaces. */
export interface Previous extends DatabasePlace {
  /** Another server has been in use since, so this database may lack any revocation. */
  readonly isOutdated?: boolean;
}

const KNOWN =
  'access: revoked tokens, blocked users, withdrawn status pages and erasures are taken from the previous database';
const UNKNOWN =
  'access: nothing here knows all that was revoked after this backup, so every token but the first admin token is suspended. See "umpire tokens keep"';

/**
 * Notes in a backup what the previous database knows about access. Umpire applies that when it starts (invariant 43).
 * @param copy the backup as a database of this version, with its mark
 * @returns what will happen, in a sentence
 */
export const noteLaterAccess = async (copy: string, previous: Previous): Promise<string> => {
  using file = openFile(copy);
  const lastEventId = file.prepare('SELECT id FROM audit_events ORDER BY seq DESC LIMIT 1').pluck().get();
  // A database that is missing or unreadable knows nothing.
  const later = await readPrevious(previous, lastEventId).catch(() => null);
  file.prepare('UPDATE restores SET later_access = ? WHERE noticed_at IS NULL').run(later && JSON.stringify(later));
  return later?.isComplete ? KNOWN : UNKNOWN;
};

const readPrevious = async (previous: Previous, lastEventId: unknown): Promise<LaterAccess> => {
  const { databaseUrl, isOutdated } = previous;
  await using snapshot = await snapshotOf(previous);
  const access = await accessIn(snapshot);
  const isTrusted = async (): Promise<boolean> =>
    !isOutdated && (await hasEvent(snapshot, lastEventId)) && (databaseUrl !== null || (await isIntact(snapshot)));
  return { ...access, isComplete: access.isComplete && (await isTrusted().catch(() => false)) };
};

/** Reads whole rows, because the database may be of an earlier version or, in a rollback, of a later one. */
const accessIn = async (snapshot: Snapshot): Promise<LaterAccess> => {
  const read = <Row>(from: string): Promise<Row[]> =>
    Array.fromAsync(snapshot.rows(`SELECT * FROM ${from}`), (row) => asEntity(row) as Row);
  const restores = await read<{ noticedAt: number | null; laterAccess?: LaterAccess | null }>('restores');
  const revoked = (await read<{ id: string }>('revoked_tokens')).map(({ id }) => id);
  const erasures = await read<{ customerId: string }>(`audit_events WHERE kind = 'customer.erased'`);
  const erased = erasures.map(({ customerId }) => customerId);
  // An earlier restore may have brought a backup that lacked the token or the customer.
  const withEarlier = (list: 'revokedIds' | 'erasedIds', ids: readonly string[]): string[] => [
    ...new Set([...ids, ...restores.flatMap(({ laterAccess }) => laterAccess?.[list] ?? [])]),
  ];
  // If Umpire has not started since the last restore, the tables are still those of that backup.
  const unnoticed = restores.find(({ noticedAt }) => noticedAt === null);
  const state = unnoticed?.laterAccess ?? {
    isComplete: !unnoticed,
    tokens: await read<LaterAccess['tokens'][number]>('tokens'),
    agents: await read<LaterAccess['agents'][number]>('agent_tokens'),
    blocked: await read<LaterAccess['blocked'][number]>('refused_subjects'),
    statusPages: await read<LaterAccess['statusPages'][number]>('status_pages'),
  };
  return { ...state, revokedIds: withEarlier('revokedIds', revoked), erasedIds: withEarlier('erasedIds', erased) };
};

const JSON_COLUMNS = ['scopes', 'lineage', 'later_access'];

/** Leaves out the names of tokens, because those of a customer must not outlive its erasure. */
const asEntity = ({ name: _, ...row }: PlainRow): unknown =>
  Object.fromEntries(
    Object.entries(row).map(([column, value]) => [
      column.replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase()),
      JSON_COLUMNS.includes(column) ? JSON.parse(String(value)) : value,
    ]),
  );

/** Only a database with the last event of the backup continues it. Any other one is older, or of another installation. */
const hasEvent = async (snapshot: Snapshot, eventId: unknown): Promise<boolean> => {
  for await (const { id } of snapshot.rows('SELECT id FROM audit_events ORDER BY seq DESC'))
    if (id === eventId) return true;
  return false;
};

const isIntact = async (snapshot: Snapshot): Promise<boolean> =>
  (await Array.fromAsync(snapshot.rows('PRAGMA quick_check(1)')))[0]?.['quick_check'] === 'ok';
