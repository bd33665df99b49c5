import { Injectable } from '@nestjs/common';
import type { Certificate } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { IssueCertificate } from '../../../certificates/issue-certificate.ts';
import { revokedNickname } from '../../../corosync/qnetd/nss.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database, type Transaction } from '../../../platform/database/database.ts';

/** Running this twice has the same result as running it once. */
export const refuseServers = async (
  host: HostSession,
  database: string,
  certificates: readonly Certificate[],
): Promise<void> => {
  if (certificates.length === 0) return;
  const lines = certificates.map(({ serial, pem }) => `${revokedNickname(serial)} ${base64In(pem ?? '')}`);
  await host.change(SCRIPTS.refuseServers, { args: [database], payload: { PAYLOAD_SERVERS: lines.join('\n') } });
};

const base64In = (pem: string): string => pem.replaceAll(/-----[A-Z ]+-----|\s/g, '');

/** Tells the certificates of an instance's hosts apart. They share their CA and their subject, so a node can only refuse them one by one. */
@Injectable()
export class ServerCertificates {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly issuer: IssueCertificate,
    private readonly clock: Clock,
  ) {}

  /**
   * Every certificate that a former host may have: also those of its undone jobs, which may not have reached it any more. Those of a
   * standby's copies are not among them, because a standby must be able to take over the address.
   */
  async ofFormerHosts({ id, arbiterId, serverCertificateId }: QnetdInstance): Promise<Certificate[]> {
    const session = this.database.read;
    const caIds = (await this.certificates.generationsOf(session, id)).map((ca) => ca.id);
    const replaced = await this.certificates.replacedOn(session, arbiterId, caIds, this.clock.now());
    return replaced.filter((certificate) => certificate.id !== serverCertificateId);
  }

  /** For an instance whose host is replaced. A job that was given up may have installed a certificate there without recording that. */
  async discardUnconfirmed(tx: Transaction, { id, arbiterId, jobId }: QnetdInstance): Promise<void> {
    const caIds = (await this.certificates.generationsOf(tx, id)).map((ca) => ca.id);
    for (const certificate of await this.certificates.notInstalledOn(tx, arbiterId, caIds))
      if (certificate.jobId !== jobId) await this.issuer.drop(tx, certificate);
  }

  async withIds(ids: readonly (string | null)[]): Promise<Certificate[]> {
    const known = ids.filter((id) => id !== null);
    const found = await Promise.all(known.map((id) => this.certificates.find(this.database.read, EVERYTHING, id)));
    return found.filter((certificate) => certificate !== null);
  }
}
