import { Injectable } from '@nestjs/common';
import type { Certificate, CertificateAuthority } from '../certificates/certificate.entity.ts';
import { CertificatesStore } from '../certificates/certificates.store.ts';
import { RevocationListsStore } from '../certificates/revocation-lists.store.ts';
import { JobsStore } from '../changes/engine/records/jobs.store.ts';
import { placeOf } from '../corosync/qnetd/instance-place.ts';
import { caNickname } from '../corosync/qnetd/nss.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import type { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import type { HostSession } from '../inventory/hosts/host-session.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Clock, SECOND_MS } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';

const READ_MS = 15 * SECOND_MS;

export interface RevokedSerial {
  readonly authority: CertificateAuthority;
  readonly serial: string;
  /** null if it was issued after the backup that this database was restored from. */
  readonly pem: string | null;
}

/** Compares what a qnetd refuses with what is on record as revoked. An arbiter that was restored refuses less (invariant 43). */
@Injectable()
export class CompareRevocations {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly lists: RevocationListsStore,
    private readonly jobs: JobsStore,
    private readonly clock: Clock,
  ) {}

  /** Leaves out what an open job has revoked, because its undo may take that back. */
  async recorded({ id }: QnetdInstance): Promise<RevokedSerial[]> {
    const session = this.database.read;
    const revoked: RevokedSerial[] = [];
    for (const authority of await this.certificates.trustedOf(session, id)) {
      const known = await this.certificates.refusedUnder(session, EVERYTHING, [authority.id], this.clock.now());
      const found = await this.lists.foundOf(session, authority.id);
      revoked.push(
        ...(await this.finalAmong(known)).map(({ serial, pem }) => ({ authority, serial, pem })),
        ...found.flatMap(({ certificateId, serial }) => (certificateId ? [] : { authority, serial, pem: null })),
      );
    }
    return revoked;
  }

  /** Those of them that qnetd would accept. @throws SshFailure, HostRefusal */
  async accepted(
    host: HostSession,
    instance: QnetdInstance,
    revoked: readonly RevokedSerial[],
  ): Promise<RevokedSerial[]> {
    const nicknames = new Set(revoked.map(({ authority }) => caNickname(authority.generation)));
    const printed = await host.wait(SCRIPTS.lookRefusals, [placeOf(instance).database, ...nicknames], READ_MS);
    const refused = new Set(printed.split('\n'));
    return revoked.filter(({ serial }) => !refused.has(serial));
  }

  private async finalAmong(certificates: readonly Certificate[]): Promise<Certificate[]> {
    const open = certificates.length > 0 ? await this.jobs.open(this.database.read) : [];
    return certificates.filter(
      ({ clusterId, revokedAt }) =>
        !open.some((job) => job.clusterId === clusterId && revokedAt !== null && job.createdAt <= revokedAt),
    );
  }
}
