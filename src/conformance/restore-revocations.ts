import { Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { Authorities } from '../certificates/authorities.ts';
import { ImportRevocations } from '../certificates/import-revocations.ts';
import { Revocations } from '../certificates/revocations.ts';
import { hasNoKey } from '../certificates/rules/found-authority.ts';
import { HostWork } from '../changes/engine/hosts/host-work.ts';
import { distrustCertificate } from '../changes/steps/certificates/distrust-certificates.ts';
import { publishAgain } from '../changes/steps/certificates/publish-revocations.ts';
import { placeOf } from '../corosync/qnetd/instance-place.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { awaitsNewHost } from '../inventory/arbiters/rules/former-host.ts';
import type { HostSession } from '../inventory/hosts/host-session.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { Database } from '../platform/database/database.ts';
import { KeptConnections } from '../votes/read/kept-connections.ts';
import { Watchers } from '../votes/store/watchers/watchers.ts';
import { CompareRevocations } from './compare-revocations.ts';
import { EarlyChecks } from './watch-conformance.ts';

const ARBITERS_AT_ONCE = 8;

/** Every minute, gives each qnetd the revocations that it has lost (invariant 43). If that fails, the check `revocations_in_force` says so. */
@Injectable()
export class RestoreRevocations {
  private readonly repeat: Repeat;
  /** The instances that lacked any in the last round. */
  private readonly lacking = new Set<string>();

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly comparison: CompareRevocations,
    private readonly revocations: Revocations,
    private readonly learning: ImportRevocations,
    private readonly authorities: Authorities,
    private readonly connections: KeptConnections,
    private readonly work: HostWork,
    private readonly early: EarlyChecks,
    private readonly watchers: Watchers,
    private readonly audit: AuditStore,
    loops: Loops,
  ) {
    this.repeat = loops.add('restore-revocations', (stop) => this.run(stop));
  }

  private async run(stop: AbortSignal): Promise<void> {
    await Promise.all([this.connections.closeIdle(), this.watchers.refresh()]);
    const watched = (await this.arbiters.all(this.database.read)).filter(({ id }) => this.watchers.owns(id));
    await this.repeat.each(watched, ARBITERS_AT_ONCE, async (arbiter) => {
      const instances = await this.arbiters.preparedOf(this.database.read, arbiter.id);
      // A job may be replacing the database.
      const serving = instances.filter((one) => !one.jobId && !awaitsNewHost(one));
      await this.repeat.each(serving, 1, (instance) => this.check(arbiter, instance, stop));
    });
  }

  private async check(arbiter: Arbiter, instance: QnetdInstance, stop: AbortSignal): Promise<void> {
    const revoked = await this.comparison.recorded(instance);
    if (revoked.length === 0) return;
    const read = (host: HostSession) => this.comparison.accepted(host, instance, revoked);
    const accepted = await this.connections.read(arbiter, stop, read);
    if (!accepted.ok) return;
    const serials = accepted.value.map(({ serial }) => serial);
    const isLacking = serials.length > 0;
    const hasChanged = isLacking !== this.lacking.has(instance.id);
    if (isLacking && hasChanged) {
      const data = { arbiterId: arbiter.id, port: instance.port, serials };
      await this.database.write((tx) =>
        this.audit.record(tx, THE_SERVICE, null, { kind: 'revocation-list.outdated', data }),
      );
    }
    this.lacking[isLacking ? 'add' : 'delete'](instance.id);
    try {
      for (const caId of new Set(accepted.value.map(({ authority }) => authority.id)))
        await this.work.run('ca', caId, stop, (visit) =>
          visit(arbiter, (host) => this.restore(host, arbiter, instance, caId)),
        );
    } finally {
      if (hasChanged) this.early.checkSoon({ arbiterId: arbiter.id, clusterId: null });
    }
  }

  /** Compares again, because a job may have been undone since the first comparison. */
  private async restore(host: HostSession, arbiter: Arbiter, instance: QnetdInstance, caId: string): Promise<void> {
    const revoked = (await this.comparison.recorded(instance)).filter(({ authority }) => authority.id === caId);
    const accepted = await this.comparison.accepted(host, instance, revoked);
    const authority = accepted[0]?.authority;
    if (!authority) return;
    const qnetd = placeOf(instance);
    const { revocations, learning, authorities } = this;
    const place = { host: () => host, hostId: arbiter.id, subject: arbiter.name, qnetd, input: { caId } };
    try {
      if (!hasNoKey(authority))
        await publishAgain(
          { revocations, learning, authorities },
          { ...place, job: { id: randomUUIDv7() }, actor: THE_SERVICE },
        );
    } finally {
      // qnetd reads a list only once a minute, but these entries at each handshake. They also need no key of the CA.
      for (const { serial, pem } of accepted) if (pem !== null) await distrustCertificate(host, qnetd, serial, pem);
    }
  }
}
