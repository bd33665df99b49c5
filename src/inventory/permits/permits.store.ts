import { Injectable } from '@nestjs/common';
import { IsNull, LessThan, Not } from 'typeorm';
import { ownedBy, type Scope } from '../../kernel/scope.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { entityRows, insertRows, lockIfShared } from '../../platform/database/rows.ts';
import { Cluster } from '../clusters/cluster.entity.ts';
import { PermitRow, Signer } from './permit.entity.ts';
import type { Restriction } from './rules/restriction.ts';

export type RestrictedCluster = Pick<Cluster, 'id' | 'name' | 'customerId'> & { readonly restriction: Restriction };

@Injectable()
export class PermitsStore {
  signers(session: Session): Promise<Signer[]> {
    return entityRows(session, Signer, 'ORDER BY id', []);
  }

  /** Also locks them, so that signers and permits change one after the other. */
  holdSigners(tx: Transaction): Promise<Signer[]> {
    return tx.manager.find(Signer, { order: { id: 'ASC' }, ...lockIfShared(tx) });
  }

  insertSigner(tx: Transaction, signer: Signer): Promise<void> {
    return insertRows(tx, Signer, signer);
  }

  async deleteSigner(tx: Transaction, id: string): Promise<void> {
    await tx.manager.delete(Signer, { id });
  }

  /** In the order in which they were issued. */
  permits(session: Session): Promise<PermitRow[]> {
    return entityRows(session, PermitRow, 'ORDER BY issued_at, id', []);
  }

  insertPermit(tx: Transaction, permit: PermitRow): Promise<void> {
    return insertRows(tx, PermitRow, permit);
  }

  async deleteRoutine(tx: Transaction): Promise<void> {
    await tx.manager.delete(PermitRow, { kind: 'routine' });
  }

  async closeWindow(tx: Transaction, id: string, closedAt: Instant): Promise<void> {
    await tx.manager.update(PermitRow, { id }, { closedAt });
  }

  async deleteWindowsIssuedBefore(tx: Transaction, at: Instant): Promise<void> {
    await tx.manager.delete(PermitRow, { kind: 'window', issuedAt: LessThan(at) });
  }

  async restrictedClusters(session: Session, scope: Scope): Promise<RestrictedCluster[]> {
    const clusters = await session.manager.find(Cluster, {
      select: { id: true, name: true, customerId: true, restriction: true },
      where: { restriction: Not(IsNull()), ...ownedBy(scope) },
      order: { id: 'ASC' },
    });
    return clusters.flatMap(({ id, name, customerId, restriction }) =>
      restriction ? [{ id, name, customerId, restriction }] : [],
    );
  }

  /** @param restriction null if it was lifted */
  async storeRestriction(tx: Transaction, id: string, restriction: Restriction | null, at: Instant): Promise<void> {
    await tx.manager.update(Cluster, { id }, { restriction, updatedAt: at });
    await tx.manager.increment(Cluster, { id }, 'version', 1);
  }
}
