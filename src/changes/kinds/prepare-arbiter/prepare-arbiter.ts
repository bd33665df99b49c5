import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { probeArbiter } from '../../engine/hosts/probe-hosts.ts';
import type { JobKind, PlanRequest } from '../../engine/job-kind.ts';
import { customerOption } from '../../engine/plan/instance-of-job.ts';
import { recordPreparation } from './record-preparation.ts';
import {
  clientsOf,
  hasOurDatabase,
  mayServeClusters,
  obstaclesOf,
  servesOurs,
  unknownCertificate,
} from './rules/obstacles.ts';
import { inStages, refusal, type Plan, type PlannedStep, type Stage, type PinnedHost } from '../../rules/jobs/plan.ts';
import { enableQnetd, noteUnit } from '../../steps/start-at-boot.ts';
import { InstanceContents } from '../../steps/qnetd/instance-contents.ts';
import { proveQnetd, probedPort } from '../../steps/qnetd/prove-qnetd.ts';
import { startQnetd } from '../../steps/qnetd/run-qnetd.ts';
import type { ArbiterFacts } from '../../../corosync/facts/arbiter-facts.ts';
import { placeOf } from '../../../corosync/qnetd/instance-place.ts';
import type { Arbiter } from '../../../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { awaitsNewHost } from '../../../inventory/arbiters/rules/former-host.ts';
import { voteAddressOf } from '../../../inventory/arbiters/rules/vote-address.ts';
import { hasError, info, warning, fail, succeed, type Finding, type Result } from '../../../kernel/finding.ts';
import { Clock } from '../../../kernel/time.ts';
import { Database } from '../../../platform/database/database.ts';
import { builderOf, TrustFlags } from '../../../corosync/qnetd/nss.ts';
import { DependenciesStore } from '../../../inventory/arbiters/dependencies.store.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { trustAuthority } from '../../steps/certificates/trust-authority.ts';
import { needsOfOthers, stillNeeded } from '../../steps/former-hosts/rules/needs.ts';
import { ServerCertificates } from '../../steps/former-hosts/server-certificates.ts';
import { planStop } from '../../steps/former-hosts/stop-old-host.ts';

/** What has to happen before qnetd starts on a host. */
interface BeforeStart {
  readonly stage: Stage;
  readonly otherHost?: PinnedHost;
}

const options = z.strictObject(customerOption);
type Request = PlanRequest<z.output<typeof options>>;

@Injectable()
export class PrepareArbiter implements JobKind<z.output<typeof options>> {
  readonly name = 'prepare-arbiter';
  readonly description =
    'Installs qnetd on an arbiter, with a certificate of Umpire’s CA. It requires TLS and runs unprivileged. On a host that replaces a lost one, it brings the qnetd back as it was.';
  readonly about = 'arbiter';
  readonly changes = true;
  readonly options = options;

  constructor(
    private readonly database: Database,
    private readonly contents: InstanceContents,
    private readonly arbiters: ArbitersStore,
    private readonly dependencies: DependenciesStore,
    private readonly servers: ServerCertificates,
    private readonly clock: Clock,
  ) {}

  async plan(request: Request): Promise<Plan> {
    const { arbiter, instance } = request.target;
    const seen = await probeArbiter(arbiter, instance, request.openHost, this.clock);
    const { found } = seen;
    if ('unreachable' in found) return refusal([found.unreachable]);
    const findings = obstaclesOf(found.facts, seen);
    if (hasError(findings)) return refusal(findings);
    const isServing = seen.prepared && !awaitsNewHost(instance) && servesOurs(found.facts);
    const isReady = isServing && !(await this.contents.standbyCertificate(found.facts));
    if (!isReady) return this.planStart(request, found.facts, findings);
    const unit = found.facts.units.get(seen.place.unit);
    if (unit && unit.enabled !== 'enabled') return { steps: inStages(enabling(arbiter)), findings, quorum: null };
    return { steps: [], findings: [...findings, info('already_prepared', arbiter.name)], quorum: null };
  }

  private async planStart(request: Request, facts: ArbiterFacts, findings: readonly Finding[]): Promise<Plan> {
    const resumed = await this.resume(request, facts);
    if (resumed) return { steps: resumed, findings, quorum: null };
    const before = await this.beforeStart(request);
    if (!before.ok) return refusal(before.findings);
    const { stage, otherHost } = before.value;
    const { arbiter, instance } = request.target;
    const isServing = mayServeClusters(facts, placeOf(instance).unit);
    const unrecorded = isServing ? await this.contents.standbyCertificate(facts) : null;
    if (!unrecorded && clientsOf(facts) > 0) return refusal([unknownCertificate(arbiter.name)]);
    const steps = await (unrecorded
      ? this.adopt(request, facts, unrecorded.id, stage)
      : this.stepsFor(request, facts, stage));
    const stopsStock = facts.stockRuns && steps.some(({ input }) => input['quietStock'] === true);
    const warnings = stopsStock ? [warning('stock_qnetd_stops', arbiter.name)] : [];
    return { steps, findings: [...findings, ...warnings], quorum: null, otherHost };
  }

  /** Fails if the machine still serves clusters of another arbiter, or if the host that it replaces cannot be stopped. */
  private async beforeStart({ target, openHost, openOther }: Request): Promise<Result<BeforeStart>> {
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
  private async resume(request: Request, facts: ArbiterFacts): Promise<PlannedStep[] | null> {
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

  /** A job that was given up, or that a restore has forgotten, has started this qnetd. It keeps running with its certificate. */
  private async adopt(
    request: Request,
    facts: ArbiterFacts,
    keptCertificateId: string,
    beforeStart: Stage,
  ): Promise<PlannedStep[]> {
    const { arbiter, instance } = request.target;
    const { id, name } = arbiter;
    const { unit } = placeOf(instance);
    const replacedId = instance.state === 'prepared' ? instance.serverCertificateId : null;
    return inStages(
      ...(await this.contents.revocationStages(instance, arbiter)),
      ...(await this.contents.portStages(request, arbiter)),
      beforeStart,
      [proveQnetd(name, id, { ...probedPort(arbiter, instance), keptCertificateId })],
      facts.units.get(unit)?.enabled === 'enabled' ? [] : [noteUnit(name, id, { unit })],
      enabling(arbiter),
      [recordPreparation(name, { instanceId: instance.id, keptCertificateId, replacedId })],
    );
  }

  private async stepsFor(request: Request, facts: ArbiterFacts, beforeStart: Stage): Promise<PlannedStep[]> {
    const { arbiter, instance } = request.target;
    const { id, name } = arbiter;
    const { packages, contents, tidying, keptCertificateId } = await this.contents.plan(request, arbiter, facts);
    const unit = facts.units.get(placeOf(instance).unit);
    const before = {
      wasEnabled: unit?.enabled === 'enabled',
      wasActive: unit?.active === 'active',
      wasSetUp: instance.state === 'prepared' && !awaitsNewHost(instance) && hasOurDatabase(facts),
    };
    const isMasked = unit?.enabled.startsWith('masked') ?? false;
    const isUnusual = isMasked || (!before.wasEnabled && (before.wasActive || before.wasSetUp));
    const quietStock = (await this.arbiters.instanceFor(this.database.read, id, null)) === null;
    const replacedId = instance.state === 'prepared' ? instance.serverCertificateId : null;
    return inStages(
      packages,
      ...contents,
      beforeStart,
      isUnusual ? [noteUnit(name, id, { unit: placeOf(instance).unit })] : [],
      isMasked ? enabling(arbiter) : [],
      [startQnetd(name, id, { ...before, wasOurs: servesOurs(facts), quietStock, address: voteAddressOf(arbiter) })],
      [proveQnetd(name, id, { ...probedPort(arbiter, instance), keptCertificateId })],
      tidying,
      [recordPreparation(name, { instanceId: instance.id, keptCertificateId, replacedId })],
    );
  }
}

const enabling = (arbiter: Arbiter): Stage => [
  enableQnetd(arbiter.name, arbiter.id, { address: voteAddressOf(arbiter) }),
];
