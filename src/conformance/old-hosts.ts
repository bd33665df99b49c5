import { Inject, Injectable } from '@nestjs/common';
import { qnetdArguments } from '../changes/steps/former-hosts/rules/needs.ts';
import { ServerCertificates } from '../changes/steps/former-hosts/server-certificates.ts';
import type { Arbiter, QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore } from '../inventory/arbiters/dependencies.store.ts';
import type { Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { Database } from '../platform/database/database.ts';
import { runChecks, type CheckedNow } from './rules/check.ts';
import { OLD_HOST_CHECK } from './rules/old-host-check.ts';

/** Checks from the records what is left to do after a host took over the address of another. */
@Injectable()
export class CheckOldHosts {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly dependencies: DependenciesStore,
    private readonly servers: ServerCertificates,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /** @returns no check for an instance that never had a takeover */
  async run(arbiter: Arbiter, instance: QnetdInstance, subject: string): Promise<readonly CheckedNow[]> {
    const hosts = instance.formerHosts.filter(({ kind }) => kind === 'taken-over');
    if (hosts.length === 0) return [];
    const session = this.database.read;
    const trusted = await this.arbiters.trustedCaIds(session, instance.id);
    const able = hosts.filter(({ caIds }) => caIds.some((id) => trusted.includes(id)));
    const certificates = await this.servers.withIds(able.map(({ certificateId }) => certificateId));
    const clusters = (await this.dependencies.dependents(session)).filter(({ dependencies }) =>
      dependencies.some(({ kind, instanceId }) => kind === 'taken-over' && instanceId === instance.id),
    );
    const seen = {
      certificates: certificates.flatMap(({ notBefore, notAfter }) =>
        notBefore === null || notAfter === null ? [] : [{ notBefore, notAfter }],
      ),
      clusters: clusters.map(({ name }) => name),
      rollover: `umpire campaign ca-rollover --arbiter ${qnetdArguments(arbiter.name, instance.customerId)} --reason takeover`,
      now: this.clock.now(),
    };
    return runChecks([OLD_HOST_CHECK], subject, { seen });
  }
}
