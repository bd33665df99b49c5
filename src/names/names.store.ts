import { Injectable } from '@nestjs/common';
import { chunksOf } from '../kernel/chunks.ts';
import { covers, type Scope } from '../kernel/scope.ts';
import type { Session } from '../platform/database/database.ts';
import { marks, plainRows } from '../platform/database/rows.ts';

const ROWS = {
  customer: 'SELECT id, name, id AS owner FROM customers',
  cluster: 'SELECT id, name, customer_id AS owner FROM clusters',
  arbiter: 'SELECT id, name, NULL AS owner FROM arbiters',
  jumpHost: 'SELECT id, name, customer_id AS owner FROM jump_hosts',
  credential: 'SELECT id, name, customer_id AS owner FROM ssh_credentials',
  token: `SELECT * FROM (SELECT id, name, customer_id AS owner FROM tokens
    UNION ALL SELECT id, name, customer_id FROM revoked_tokens) AS ever`,
} as const;
export type Nameable = keyof typeof ROWS;

/** Limits how many different statements are prepared. */
const AT_ONCE = 50;

@Injectable()
export class NamesStore {
  /** The names of these things by id, as far as they exist within the scope. */
  async of(session: Session, scope: Scope, kind: Nameable, ids: readonly string[]): Promise<Map<string, string>> {
    const names = new Map<string, string>();
    for (const some of chunksOf(ids, AT_ONCE)) {
      const sql = `${ROWS[kind]} WHERE id IN (${marks(some)})`;
      for (const { id, name, owner } of await plainRows<{ id: string; name: string; owner: string | null }>(
        session,
        sql,
        some,
      ))
        if (covers(scope, owner)) names.set(id, name);
    }
    return names;
  }
}
