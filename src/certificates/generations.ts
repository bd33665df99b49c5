import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Actor } from '../kernel/actor.ts';
import { Clock } from '../kernel/time.ts';
import type { Transaction } from '../platform/database/database.ts';
import type { CertificateAuthority } from './certificate.entity.ts';
import { CertificatesStore } from './certificates.store.ts';

/** Two generations of one CA: the current one and its successor. */
export interface Succession {
  readonly from: CertificateAuthority;
  readonly to: CertificateAuthority;
}

/** Decides which generation of a CA issues, and which is no longer trusted. Nothing here touches a host. */
@Injectable()
export class Generations {
  constructor(
    private readonly certificates: CertificatesStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** The new generation begins to issue. By now, its arbiter and all nodes must trust it. */
  async beginIssuing(tx: Transaction, { from, to }: Succession, actor: Actor): Promise<void> {
    const now = this.clock.now();
    await this.certificates.updateAuthority(tx, to.id, { issuingSince: now });
    await this.certificates.updateAuthority(tx, from.id, { retiringAt: now });
    await this.audit.record(tx, actor, null, { kind: 'ca.issuing', data: auditData(to) });
  }

  /** The old generation issues again. Certificates from the new one stay valid, because both are trusted. */
  async withdrawIssuing(tx: Transaction, { from, to }: Succession, actor: Actor): Promise<void> {
    if (to.issuingSince === null) return;
    await this.certificates.updateAuthority(tx, to.id, { issuingSince: null });
    await this.certificates.updateAuthority(tx, from.id, { retiringAt: null });
    await this.audit.record(tx, actor, null, { kind: 'ca.issuing-withdrawn', data: auditData(to) });
  }

  /** The old generation is no longer installed on any host. */
  async distrust(tx: Transaction, { from }: Succession, actor: Actor): Promise<void> {
    await this.certificates.updateAuthority(tx, from.id, { distrustedAt: this.clock.now() });
    await this.audit.record(tx, actor, null, { kind: 'ca.distrusted', data: auditData(from) });
  }

  /**
   * Retires all CAs of a removed instance. Their sealed keys are deleted. The service cannot delete a key in a token, so the audit log
   * records where it is.
   */
  async retire(tx: Transaction, instanceId: string, actor: Actor): Promise<void> {
    for (const authority of await this.certificates.generationsOf(tx, instanceId)) {
      await this.certificates.updateAuthority(tx, authority.id, {
        sealedPrivateKey: null,
        issuingSince: null,
        distrustedAt: authority.distrustedAt ?? this.clock.now(),
      });
      const { keyUri } = authority;
      const data = auditData(authority);
      if (keyUri === null) await this.audit.record(tx, actor, null, { kind: 'ca.key-shredded', data });
      else await this.audit.record(tx, actor, null, { kind: 'ca.key-left-in-token', data: { ...data, keyUri } });
    }
  }
}

export const auditData = ({ id: caId, instanceId, generation, sha256 }: CertificateAuthority) => ({
  caId,
  instanceId,
  generation,
  sha256,
});
