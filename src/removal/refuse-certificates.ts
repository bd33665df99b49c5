import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Certificate } from '../certificates/certificate.entity.ts';
import { CertificatesStore } from '../certificates/certificates.store.ts';
import { lifeEvent } from '../certificates/life-event.ts';
import { placeOf } from '../corosync/qnetd/instance-place.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { THE_SERVICE, type Actor } from '../kernel/actor.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import { HostWork, type Visit } from '../changes/engine/hosts/host-work.ts';
import { distrustCertificate } from '../changes/steps/certificates/distrust-certificates.ts';
import { ForgetStore } from './forget.store.ts';

const AT_ONCE = 8;

/** Revokes the certificates of deleted hosts. If their arbiter cannot be told at once, this tries again every minute. */
@Injectable()
export class RefuseCertificates {
  private readonly repeat: Repeat;

  constructor(
    private readonly database: Database,
    private readonly store: ForgetStore,
    private readonly certificates: CertificatesStore,
    private readonly arbiters: ArbitersStore,
    private readonly work: HostWork,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('revoke-deleted-nodes', (signal) => this.run(signal));
  }

  /** Does what is due now. Never rejects. */
  wake(): Promise<void> {
    return this.repeat.wake();
  }

  /** Puts the certificate on all future revocation lists. @param hasArbiter false if no arbiter is left to refuse it */
  async order(tx: Transaction, actor: Actor, certificate: Certificate, hasArbiter = true): Promise<void> {
    const { id: certificateId, customerId, serial, sha256, state, revokedAt } = certificate;
    if (state === 'reserved') return this.turn(tx, actor, certificate, 'discarded');
    if (revokedAt === null) {
      const reason = 'cessationOfOperation';
      await this.certificates.change(tx, certificateId, { revokedAt: this.clock.now(), revocationReason: reason });
      const data = { certificateId, serial, sha256, reason };
      await this.audit.record(tx, actor, customerId, { kind: 'certificate.revocation-ordered', data });
    }
    if (!hasArbiter) await this.turn(tx, actor, certificate, 'revoked');
  }

  private async run(stop: AbortSignal): Promise<void> {
    const byCa = Map.groupBy(await this.store.awaitingRefusal(this.database.read), ({ caId }) => caId);
    await this.repeat.each([...byCa], AT_ONCE, ([caId, certificates]) =>
      this.work.run('ca', caId, stop, async (visit) => {
        for (const certificate of certificates) await this.refuse(visit, certificate);
      }),
    );
  }

  private async refuse(visit: Visit, certificate: Certificate): Promise<void> {
    const session = this.database.read;
    const authority = await this.certificates.findAuthority(session, certificate.caId);
    const instance = authority && (await this.arbiters.findInstance(session, authority.instanceId));
    // The job may be replacing the database.
    if (instance?.jobId) return;
    const arbiter = instance && (await this.arbiters.find(session, EVERYTHING, instance.arbiterId));
    if (arbiter && instance.state === 'prepared') {
      const { serial, pem } = certificate;
      await visit(arbiter, (host) => distrustCertificate(host, placeOf(instance), serial, pem ?? ''));
    }
    await this.database.write((tx) => this.turn(tx, THE_SERVICE, certificate, 'revoked'));
  }

  private async turn(
    tx: Transaction,
    actor: Actor,
    certificate: Certificate,
    state: 'revoked' | 'discarded',
  ): Promise<void> {
    await this.certificates.change(tx, certificate.id, { state });
    await this.audit.record(tx, actor, certificate.customerId, lifeEvent(state, certificate));
  }
}
