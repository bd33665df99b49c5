import { Injectable } from '@nestjs/common';
import type { ArbiterFacts } from '../../../corosync/facts/arbiter-facts.ts';
import { placeOf } from '../../../corosync/qnetd/instance-place.ts';
import { builderOf, TrustFlags } from '../../../corosync/qnetd/nss.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { DependenciesStore } from '../../../inventory/arbiters/dependencies.store.ts';
import { awaitsNewHost } from '../../../inventory/arbiters/rules/former-host.ts';
import { fail, succeed, type Result } from '../../../kernel/finding.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import type { PlanRequest } from '../../engine/job-kind.ts';
import { InstanceContents } from '../../steps/qnetd/instance-contents.ts';
import { recordPreparation } from './record-preparation.ts';
import { servesOurs } from './rules/obstacles.ts';
import { inStages, type PinnedHost, type PlannedStep, type Stage } from '../../rules/jobs/plan.ts';
import { proveQnetd, probedPort } from '../../steps/qnetd/probe-qnetd.ts';
import { trustAuthority } from '../../steps/certificates/trust-authority.ts';
import { needsOfOthers, stillNeeded } from '../../steps/former-hosts/rules/needs.ts';
import { ServerCertificates } from '../../steps/former-hosts/server-certificates.ts';
import { planStop } from '../../steps/former-hosts/stop-old-host.ts';

/** What has to happen before qnetd starts on a host. */
export interface BeforeStart {
  readonly stage: Stage;
  readonly otherHost?: PinnedHost;
}

/** The parts of a preparation that concern the machines on which qnetds ran before. */
@Injectable()
export class PlanNewHost {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly dependencies: DependenciesStore,
    private readonly contents: InstanceContents,
    private readonly servers: ServerCertificates,
    private readonly clock: Clock,
  ) {}

  /** Fails if the machine still serves clusters of another arbiter, or if the host that it replaces cannot be stopped. */
  async beforeStart({ target, openHost, openOther }: PlanRequest<unknown>): Promise<Result<BeforeStart>> {
    const { arbiter, instance, served } = target;
    const session = this.database.read;
    const siblings = await this.arbiters.instancesOf(session, EVERYTHING, arbiter.id);
    const needs = needsOfOthers(await this.dependencies.needsAt(session, arbiter), siblings);
    if (needs.length > 0) return fail(...stillNeeded('instance_in_use', arbiter.name, 'this-host', needs));
    const old = instance.formerHosts.findLast(({ kind }) => kind === 'taken-over');
    if (!old?.stopAt || !awaitsNewHost(instance)) return succeed({ stage: [] });
    const host = { ...old.stopAt, id: instance.id, hostKeyId: arbiter.hostKeyId };
    const sessionOf = (id: string, subject: string) => (id === host.id ? openOther(host) : openHost(id, subject));
    const stop = await planStop({ host, instance, served }, sessionOf, this.clock);
    return stop.ok ? succeed({ stage: [stop.value], otherHost: host }) : stop;
  }

  /**
   * The steps for a host that the instance returns to while clusters still get their vote there: its qnetd keeps running with its
   * certificate, and learns what has changed since. The other clusters get new databases on their way back, which accept that certificate.
   * @returns null for any other host
   */
  async resume(request: PlanRequest<unknown>, facts: ArbiterFacts): Promise<PlannedStep[] | null> {
    const { arbiter, instance } = request.target;
    const former = instance.formerHosts.find(({ kind }) => kind === 'returning');
    if (!former || !awaitsNewHost(instance) || !servesOurs(facts)) return null;
    const [certificate] = await this.servers.withIds([former.certificateId]);
    if (certificate?.jobId !== builderOf(facts.database)) return null;
    const { id, name } = arbiter;
    const { id: instanceId, serverCertificateId: replacedId } = instance;
    const place = { database: placeOf(instance).database, trust: TrustFlags.caOnArbiter, stage: null };
    const trusted = await this.arbiters.trustedCaIds(this.database.read, instanceId);
    return inStages(
      ...trusted
        .filter((caId) => !former.caIds.includes(caId))
        .map((caId) => [trustAuthority(name, id, { ...place, caId })]),
      ...(await this.contents.revocationStages(instance, arbiter)),
      ...(await this.contents.portStages(request, arbiter)),
      [proveQnetd(name, id, { ...probedPort(arbiter, instance), keptCertificateId: certificate.id })],
      [recordPreparation(name, { instanceId, keptCertificateId: certificate.id, replacedId })],
    );
  }
}
