import { Injectable } from '@nestjs/common';
import { Clock, iso } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { Database } from '../platform/database/database.ts';
import { AuditStore } from '../audit/audit.store.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { ScanHost } from './scan-host.ts';
import { SightingsStore, type ScannedHost } from './sightings.store.ts';
import { CertificatesStore } from './certificates.store.ts';

/** Hosts scanned per run: twenty a minute are 28,800 a day, and each host is due once a day. */
const PER_RUN = 20;
const AT_ONCE = 4;

const PER_TRANSACTION = 100;

/** Records each expired certificate once in the audit log, so that none expires silently (invariant 17). */
@Injectable()
export class RecordExpiry {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  async run(): Promise<void> {
    for (let found = PER_TRANSACTION; found === PER_TRANSACTION;) found = await this.recordSome();
  }

  private recordSome(): Promise<number> {
    return this.database.write(async (tx) => {
      const now = this.clock.now();
      const expired = await this.certificates.newlyExpired(tx, EVERYTHING, now, PER_TRANSACTION);
      for (const certificate of expired) {
        const { id: certificateId, customerId, serial, sha256, keySha256, state, notAfter } = certificate;
        if (!(await this.certificates.recordExpired(tx, certificateId, now))) continue;
        await this.audit.record(tx, THE_SERVICE, customerId, {
          kind: 'certificate.expired',
          data: { certificateId, serial, sha256, keySha256, state, notAfter: iso(notAfter ?? now) },
        });
      }
      return expired.length;
    });
  }
}

/** Once a minute, records expired certificates and scans hosts for certificates: each host once a day, and after each job that changed it. */
@Injectable()
export class WatchCertificates {
  /** Hosts that a job has changed since the last run, by id. */
  private readonly changed = new Map<string, ScannedHost>();
  private readonly repeat: Repeat;

  constructor(
    private readonly database: Database,
    private readonly sightings: SightingsStore,
    private readonly scan: ScanHost,
    private readonly expiry: RecordExpiry,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('scan-certificates', (signal) => this.run(signal));
  }

  /** Queues the hosts that a job changed for the next scan. */
  async afterJob(about: { readonly clusterId: string | null; readonly arbiterId: string }): Promise<void> {
    for (const scanned of await this.sightings.hostsOf(this.database.read, about))
      this.changed.set(scanned.host.id, scanned);
  }

  private async run(signal: AbortSignal): Promise<void> {
    await this.expiry.run();
    await this.repeat.each(await this.due(), AT_ONCE, (host) => this.scan.run(host, signal));
  }

  private async due(): Promise<ScannedHost[]> {
    const changed = [...this.changed.values()].slice(0, PER_RUN);
    for (const { host } of changed) this.changed.delete(host.id);
    const due = await this.sightings.due(this.database.read, this.clock.now(), PER_RUN);
    return [...new Map([...changed, ...due].map((scanned) => [scanned.host.id, scanned])).values()];
  }
}
