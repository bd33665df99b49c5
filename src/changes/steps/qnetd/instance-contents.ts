import { Injectable } from '@nestjs/common';
import type { Certificate } from '../../../certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../certificates/certificates.store.ts';
import { Revocations } from '../../../certificates/revocations.ts';
import { SERVER_COMMON_NAME } from '../../../certificates/rules/subject.ts';
import { lifeStage } from '../../../certificates/rules/profile.ts';
import type { PlanRequest } from '../../engine/job-kind.ts';
import { JobsStore } from '../../engine/records/jobs.store.ts';
import type { Stage } from '../../rules/jobs/plan.ts';
import { distrustCertificates } from '../certificates/distrust-certificates.ts';
import { installCertificate, instancePlace, issueCertificate, requestKey } from '../certificates/host-certificate.ts';
import { publishRevocations } from '../certificates/publish-revocations.ts';
import { forgetPackages, installPackages } from '../install-packages.ts';
import { DecideAdmitted } from '../port/decide-admitted.ts';
import { putFirewall } from '../port/firewall.ts';
import { setRedirect } from '../port/set-redirect.ts';
import type { ArbiterFacts } from '../../../corosync/facts/arbiter-facts.ts';
import { placeOf } from '../../../corosync/qnetd/instance-place.ts';
import { builderOf } from '../../../corosync/qnetd/nss.ts';
import type { Arbiter, QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Clock } from '../../../kernel/time.ts';
import { sha256 } from '../../../platform/crypto/digest.ts';
import { Database } from '../../../platform/database/database.ts';

/** What it takes to give a host an instance, up to the start of its qnetd. */
export interface InstanceStages {
  readonly packages: Stage;
  readonly contents: readonly Stage[];
  readonly tidying: Stage;
  readonly digest: string;
  /** The certificate of a standby's copy that is up to date and therefore stays; null if a new database is built. */
  readonly keptCertificateId: string | null;
}

/** Works out from the records alone what an instance consists of, so that any host can be given it. */
@Injectable()
export class InstanceContents {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly revocations: Revocations,
    private readonly clusters: ClustersStore,
    private readonly jobs: JobsStore,
    private readonly admitted: DecideAdmitted,
    private readonly clock: Clock,
  ) {}

  /** Changes whenever a copy of the instance has to. */
  async digestOf(instance: QnetdInstance): Promise<string> {
    const { id, firewalled, admit, redirect } = instance;
    const session = this.database.read;
    const { trusted, listed, revoked } = await this.trustOf(instance);
    const issuer = await this.certificates.issuerOf(session, id);
    const served = firewalled ? await this.clusters.namesAtInstance(session, EVERYTHING, id) : [];
    const ids = [revoked, served].map((rows) => rows.map((row) => row.id).toSorted());
    // Copies that earlier releases made stay up to date.
    const redirects = redirect ? [redirect] : [];
    return sha256(JSON.stringify([issuer?.id, trusted, listed, ids, firewalled, admit, ...redirects]));
  }

  /** The certificate in the host's database, if it is not on record as installed: that of a standby, or of a job that was given up. */
  async standbyCertificate({ database }: ArbiterFacts): Promise<Certificate | null> {
    const jobId = builderOf(database);
    const built = jobId ? await this.certificates.allOfJob(this.database.read, EVERYTHING, jobId) : [];
    return built.find(({ purpose, state }) => purpose === 'server' && state === 'issued') ?? null;
  }

  async plan(request: PlanRequest<unknown>, host: Arbiter, facts: ArbiterFacts): Promise<InstanceStages> {
    const { jobId, target } = request;
    const { instance } = target;
    const needed = [
      'corosync-qnetd',
      'libnss3-tools',
      ...(instance.firewalled || instance.redirect ? ['nftables'] : []),
    ];
    const packages = needed.filter((name) => !facts.packages.has(name));
    const record = `/var/lib/umpire/packages-${jobId}`;
    const digest = await this.digestOf(instance);
    const kept = await this.standbyCertificate(facts);
    const keptCertificateId = kept && (await this.isUpToDate(kept, digest)) ? kept.id : null;
    return {
      packages: packages.length > 0 ? [installPackages(host.name, host.id, { packages, record })] : [],
      contents: [
        ...(keptCertificateId === null ? await this.databaseStages(request, host) : []),
        ...(await this.portStages(request, host)),
      ],
      tidying: packages.length > 0 ? [forgetPackages(host.name, host.id, { record })] : [],
      digest,
      keptCertificateId,
    };
  }

  private async isUpToDate({ jobId, notBefore, notAfter }: Certificate, digest: string): Promise<boolean> {
    const job = await this.jobs.find(this.database.read, EVERYTHING, jobId);
    const isYoung =
      notBefore !== null && notAfter !== null && lifeStage({ notBefore, notAfter }, this.clock.now()) === 'valid';
    return isYoung && job?.state === 'done' && job.plan.copyOf === digest;
  }

  private async databaseStages({ jobId, target: { instance } }: PlanRequest<unknown>, host: Arbiter): Promise<Stage[]> {
    const { id, name } = host;
    const place = instancePlace(jobId, placeOf(instance));
    const order = {
      purpose: 'server',
      arbiterId: id,
      instanceId: instance.id,
      commonName: SERVER_COMMON_NAME,
    } as const;
    return [
      [requestKey(name, id, place)],
      [issueCertificate(name, id, order)],
      [installCertificate(name, id, place)],
      // A new database trusts everything that our CAs have signed, including what was revoked since.
      ...(await this.revocationStages(instance, host)),
    ];
  }

  async revocationStages(instance: QnetdInstance, { id, name }: Arbiter): Promise<Stage[]> {
    const { listed, revoked } = await this.trustOf(instance);
    return [
      ...listed.map((caId) => [publishRevocations(name, id, { caId, revoke: null })]),
      revoked.length > 0 ? [distrustCertificates(name, id, revoked)] : [],
    ];
  }

  async portStages({ target }: PlanRequest<unknown>, host: Arbiter): Promise<Stage[]> {
    const { instance } = target;
    const redirecting = instance.redirect ? [setRedirect(host, instance, instance.redirect)] : [];
    const { firewalled, port, admit, serviceAddresses } = instance;
    if (!firewalled) return [redirecting];
    const further = [...admit, ...serviceAddresses];
    const { admitted, keepsOthers } = await this.admitted.run(target, {
      connected: { kind: 'known', value: [] },
      further,
    });
    return [[putFirewall(host.name, host.id, { port, admitted, keepsOthers, wasFirewalled: true })], redirecting];
  }

  private async trustOf({ id }: QnetdInstance) {
    const session = this.database.read;
    const trusted = (await this.certificates.trustedOf(session, id)).map((ca) => ca.id);
    const isListed = await Promise.all(trusted.map((caId) => this.revocations.isNeeded(caId)));
    const revoked = await this.certificates.refusedUnder(session, EVERYTHING, trusted, this.clock.now());
    return { trusted, listed: trusted.filter((_, index) => isListed[index]), revoked };
  }
}
