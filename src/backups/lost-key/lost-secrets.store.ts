import { In, IsNull } from 'typeorm';
import { IdempotentAnswer } from '../../access/idempotency.entity.ts';
import { SealedStore } from '../../access/sealing/sealed.store.ts';
import { AuditCheckpointRow, AuditLogKeyRow } from '../../audit/audit-checkpoint.entity.ts';
import { CertificateAuthority } from '../../certificates/certificate.entity.ts';
import { QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { TunnelKey } from '../../inventory/tunnels/tunnel.entity.ts';
import type { Instant } from '../../kernel/time.ts';
import { unseal, type Keyring } from '../../platform/crypto/sealing.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';

/** The ids of the rows that have a secret which cannot be opened, by table. */
export type LostSecrets = ReadonlyMap<string, readonly string[]>;

/** The changes that only a lost key makes necessary. */
export class LostSecretsStore {
  private readonly sealed = new SealedStore();

  async find(session: Session, keyring: Keyring | null): Promise<LostSecrets> {
    const lost = new Map<string, string[]>();
    for (const column of this.sealed.columns(session)) {
      const texts = await this.sealed.notSealedWith(session, column, 'none', { skipped: 0, limit: 1e9 });
      const closed = texts.filter(({ sealed, place }) => keyring === null || !unseal(sealed, place, keyring).ok);
      const ids = [...(lost.get(column.table) ?? []), ...closed.map(({ place }) => place.id)];
      if (ids.length > 0) lost.set(column.table, [...new Set(ids)]);
    }
    return lost;
  }

  /** A repeated request is then treated like one whose answer was lost in a crash. */
  async dropAnswers(tx: Transaction): Promise<void> {
    await tx.manager.updateAll(IdempotentAnswer, { status: null, sealedAnswer: null });
  }

  /** The service creates new ones when it starts. */
  async dropTunnelKeys(tx: Transaction, names: readonly string[]): Promise<void> {
    await tx.manager.delete(TunnelKey, { name: In(names) });
  }

  /** A qnetd that is not prepared has no rollover. Its CA is given up, so that its preparation creates another. */
  async dropCaKey(tx: Transaction, id: string, now: Instant): Promise<void> {
    await tx.manager.update(CertificateAuthority, { id }, { sealedPrivateKey: null });
    const { instanceId } = await tx.manager.findOneByOrFail(CertificateAuthority, { id });
    if (await tx.manager.existsBy(QnetdInstance, { id: instanceId, state: 'prepared' })) return;
    const givenUp = { issuingSince: null, distrustedAt: now };
    await tx.manager.update(CertificateAuthority, { id, distrustedAt: IsNull() }, givenUp);
  }

  async replaceLogKey(tx: Transaction, { key, ...values }: AuditLogKeyRow): Promise<void> {
    await tx.manager.update(AuditLogKeyRow, { key }, values);
  }

  async replaceCheckpointText(tx: Transaction, id: string, text: string): Promise<void> {
    await tx.manager.update(AuditCheckpointRow, { id }, { text });
  }
}
