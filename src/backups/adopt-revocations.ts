import { Injectable } from '@nestjs/common';
import { unwrap } from '../certificates/authorities.ts';
import { CertificatesStore } from '../certificates/certificates.store.ts';
import { ImportRevocations } from '../certificates/import-revocations.ts';
import { Revocations } from '../certificates/revocations.ts';
import { hasNoKey } from '../certificates/rules/found-authority.ts';
import { readInstalledList } from '../certificates/rules/installed-list.ts';
import { caNickname, TrustFlags } from '../corosync/qnetd/nss.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import type { HostSession } from '../inventory/hosts/host-session.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import type { Finding } from '../kernel/finding.ts';
import { SECOND_MS } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import { AdoptCertificates } from './adopt-certificates.ts';
import { adoptedDetail } from './rules/differences.ts';
import type { SeenInstance } from './survey-hosts.ts';

const READ_MS = 45 * SECOND_MS;

/** Records what a qnetd refuses: the certificates on its revocation lists, and those that it distrusts one by one. */
@Injectable()
export class AdoptRevocations {
  constructor(
    private readonly database: Database,
    private readonly store: CertificatesStore,
    private readonly certificates: AdoptCertificates,
    private readonly revocations: Revocations,
    private readonly lists: ImportRevocations,
  ) {}

  async run(host: HostSession, arbiter: Arbiter, instance: QnetdInstance, seen: SeenInstance): Promise<Finding[]> {
    const subject = `${arbiter.name}:${instance.port}`;
    const { jobId } = seen;
    const findings: Finding[] = [];
    for (const authority of await this.store.trustedOf(this.database.read, instance.id)) {
      // A CA without its key signs no further list. The rollover that it needs ends all its certificates.
      if (hasNoKey(authority)) continue;
      const { id: caId, generation } = authority;
      const known = await this.revocations.lastNumber(caId);
      const printed = await host.wait(
        SCRIPTS.lookRevocations,
        [seen.database, caNickname(generation), String(known)],
        READ_MS,
      );
      const list = unwrap(readInstalledList(printed, subject));
      const isNewer = list.number > known;
      // A standby's first list has a higher number, but no further entry.
      const topic = isNewer && (await this.hasNewEntry(caId, list.serials)) ? 'certificates' : 'routine';
      await this.lists.run(list, { caId, arbiterId: arbiter.id, jobId, actor: THE_SERVICE });
      const what = `Its revocation list has number ${list.number}, and ${list.serials.length} entries.`;
      if (isNewer) findings.push(adoptedDetail(topic, subject, what));
    }
    const place = {
      purpose: 'client',
      state: 'revoked',
      customerId: instance.customerId,
      arbiterId: arbiter.id,
      clusterId: null,
      nodeId: null,
      jobId,
    } as const;
    await this.database.write(async (tx) => {
      for (const refused of seen.certificates.filter(({ trust }) => trust === TrustFlags.blockedCertificate)) {
        const found = await this.certificates.one(tx, instance.id, refused, place);
        if (!found?.isChanged) continue;
        const { serial, subject: owner } = found.certificate;
        findings.push(adoptedDetail('certificates', subject, `It refuses certificate ${serial} (${owner}).`));
      }
    });
    return findings;
  }

  private async hasNewEntry(caId: string, serials: readonly string[]): Promise<boolean> {
    for (const serial of serials)
      if (!(await this.store.findBySerial(this.database.read, caId, serial))?.revokedAt) return true;
    return false;
  }
}
