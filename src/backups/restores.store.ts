import { Injectable } from '@nestjs/common';
import { Between, IsNull, MoreThanOrEqual, Not } from 'typeorm';
import type { Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import type { AgentToken } from '../access/agent-token.entity.ts';
import type { RefusedSubject } from '../access/refused-subject.entity.ts';
import type { Token } from '../access/token.entity.ts';
import type { Finding } from '../kernel/finding.ts';
import { id, instant, json, table, word, type Row } from '../platform/database/table.ts';

/** `backup`: the database says itself that it is one. `hosts`: an arbiter knows of later events. `request`: a person said so. */
export const RESTORE_CAUSES = ['backup', 'hosts', 'request'] as const;

/** What the database that a restore has replaced knew about access. */
export interface LaterAccess {
  /** Whether it was intact and continued the backup. Only then has all that it lacks been revoked, and nothing else. */
  readonly isComplete: boolean;
  readonly tokens: readonly Omit<Token, 'name'>[];
  readonly agents: readonly AgentToken[];
  readonly blocked: readonly RefusedSubject[];
  readonly statusPages: readonly { readonly customerId: string; readonly keyHash: string }[];
  readonly revokedIds: readonly string[];
  readonly erasedIds: readonly string[];
}

/** One time that the database was older than the hosts. */
export const Restore = table('restores', {
  id: id().primary(),
  cause: word<(typeof RESTORE_CAUSES)[number]>(),
  /** When the service froze itself; null in a backup that no service has been started from yet. */
  noticedAt: instant().nullable(),
  /** null until the hosts have been read. */
  comparedAt: instant().nullable(),
  /** What was changed in the records. */
  adopted: json<readonly Finding[]>(),
  /** What a person has to look at. */
  unresolved: json<readonly Finding[]>(),
  /** null unless `umpire restore` could read the previous database. */
  laterAccess: json<LaterAccess>().nullable(),
});
export type Restore = Row<typeof Restore>;

/** Makes a copy of the database start frozen, however it is put back. An earlier mark is replaced, because its `laterAccess` grows old. */
export const MARK_AS_BACKUP = `REPLACE INTO restores (rowid, id, cause, adopted, unresolved)
  VALUES ((SELECT rowid FROM restores WHERE noticed_at IS NULL), ?, 'backup', '[]', '[]')`;

/** Restores belong to no customer, so they are read without a scope. */
@Injectable()
export class RestoresStore {
  /** The mark of a backup, if no service has started from it yet. */
  unnoticed(session: Session): Promise<Restore | null> {
    return session.manager.findOneBy(Restore, { noticedAt: IsNull() });
  }

  latest(session: Session): Promise<Restore | null> {
    return session.manager.findOne(Restore, {
      where: { noticedAt: Not(IsNull()) },
      order: { noticedAt: 'DESC', id: 'DESC' },
    });
  }

  /** Whether a restore was noticed in this period. */
  anyBetween(session: Session, from: Instant, to: Instant): Promise<boolean> {
    return session.manager.existsBy(Restore, { noticedAt: Between(from, to) });
  }

  comparedSince(session: Session, from: Instant): Promise<Restore[]> {
    return session.manager.find(Restore, { where: { comparedAt: MoreThanOrEqual(from) }, order: { id: 'ASC' } });
  }

  /** The customers that were erased in a database that a restore has replaced. */
  async erasedCustomerIds(session: Session): Promise<Set<string>> {
    return new Set((await session.manager.find(Restore)).flatMap(({ laterAccess }) => laterAccess?.erasedIds ?? []));
  }

  async put(tx: Transaction, restore: Restore): Promise<void> {
    await tx.manager.save(Restore, restore, { transaction: false });
  }
}
