import { Injectable } from '@nestjs/common';
import { RolloversStore } from '../campaigns/rollovers.store.ts';
import type { Certificate, CertificateAuthority } from '../certificates/certificate.entity.ts';
import { SERVER_COMMON_NAME } from '../certificates/rules/subject.ts';
import { keyOfCertificate } from '../certificates/x509/describe-certificate.ts';
import { warning, type Finding } from '../kernel/finding.ts';
import { rankOf } from './rules/choose.ts';
import { afterFailure, judgeRenewal, type Due, type Remembered, type Resting } from './rules/progress.ts';
import { needOfTarget, type CaState, type OnRecord, type RenewalInput, type TargetNeed } from './rules/reasons.ts';
import { Clock, DAY_MS, MINUTE_MS, plus, type Instant } from '../kernel/time.ts';
import type { Job } from '../changes/engine/records/job.entity.ts';
import { PLANNED_WITHIN_MS } from '../changes/engine/plan/request-job.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { subjectsOf } from '../inventory/clusters/rules/node-subject.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { Database, type Session } from '../platform/database/database.ts';
import { CertificatesInUseStore } from './certificates-in-use.store.ts';
import { ConnectedNodes } from './connected-nodes.ts';
import { RenewalPolicies } from './renewal-policies.ts';
import type { Renewal } from './renewal.entity.ts';
import { RenewalsStore } from './renewals.store.ts';
import { RotationSchedules } from './rotation-schedules.ts';
import type { Hours } from './rules/begin.ts';

/** Only the process that ran a job reports its end. If that process died, this check finds out. */
export const JOB_CHECK_MS = 5 * MINUTE_MS;

/** `judged` is null while a job for the target is under way. */
export interface Evaluated {
  readonly row: Renewal;
  readonly judged: Due | Resting | null;
}

/** Everything that the decision about one target is based on. */
interface Gathered {
  readonly inputs: readonly RenewalInput[];
  readonly hours: Hours;
  /** The state of its vote. When it changes, a rotation that was refused may now be allowed. */
  readonly vote: string;
}

/** The names of its hosts, the subject that their certificates should have, and which of them are connected. */
interface TargetHosts {
  readonly customerId: string | null;
  readonly expectedSubject: string;
  readonly hosts: ReadonlyMap<string, string>;
  readonly connected: ReadonlyMap<string, boolean | null>;
}

/** Decides what one target needs now, and records it. */
@Injectable()
export class EvaluateRenewal {
  constructor(
    private readonly database: Database,
    private readonly renewals: RenewalsStore,
    private readonly inUse: CertificatesInUseStore,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly policies: RenewalPolicies,
    private readonly schedules: RotationSchedules,
    private readonly connections: ConnectedNodes,
    private readonly rollovers: RolloversStore,
    private readonly clock: Clock,
  ) {}

  /** @returns null when the target no longer needs renewal, or was changed in the meantime */
  async run(row: Renewal): Promise<Evaluated | null> {
    const now = this.clock.now();
    const evaluated = await this.evaluate(row, now);
    const isSaved = await this.database.write(async (tx) => {
      if (evaluated) return this.renewals.save(tx, evaluated.row);
      await this.renewals.delete(tx, row.id);
      return false;
    });
    if (!evaluated || !isSaved) return null;
    return { ...evaluated, row: { ...evaluated.row, version: evaluated.row.version + 1 } };
  }

  private async evaluate(row: Renewal, now: Instant): Promise<Evaluated | null> {
    const session = this.database.read;
    const gathered = await (row.kind === 'cluster'
      ? this.gatherCluster(session, row.id)
      : this.gatherInstance(session, row.id));
    if (!gathered) return null;
    const target = needOfTarget(gathered.inputs, now);
    const job = row.state === 'asked' && row.jobId !== null ? await this.inUse.job(session, row.jobId) : null;
    if (row.state === 'asked' && isUnderWay(row, job, now))
      return { row: { ...row, nextCheckAt: plus(now, JOB_CHECK_MS), updatedAt: now }, judged: null };
    const remembered = row.state === 'asked' && target?.need ? afterJob(row, job, now) : row;
    const judged = judgeRenewal(target, remembered, gathered, now);
    return { row: rowOf(row, target, judged, now), judged };
  }

  private async gatherCluster(session: Session, id: string): Promise<Gathered | null> {
    const cluster = await this.clusters.find(session, EVERYTHING, id);
    if (cluster?.state !== 'onboarded') return null;
    const target = {
      customerId: cluster.customerId,
      expectedSubject: `CN=${cluster.name}`,
      hosts: subjectsOf(cluster.nodes),
      connected: await this.connections.of(cluster),
    };
    const { customerId, arbiterId } = cluster;
    const hours = await this.schedules.hoursOf(session, { clusterId: id, customerId, arbiterId });
    const inputs = await this.inputs(session, 'cluster', id, target);
    return { inputs, hours, vote: await this.inUse.voteOf(session, id) };
  }

  private async gatherInstance(session: Session, id: string): Promise<Gathered | null> {
    const instance = await this.arbiters.findInstance(session, id);
    const arbiter = instance && (await this.arbiters.find(session, EVERYTHING, instance.arbiterId));
    if (!arbiter || instance.state !== 'prepared') return null;
    const target = {
      customerId: null,
      expectedSubject: `CN=${SERVER_COMMON_NAME}`,
      hosts: new Map([[arbiter.id, arbiter.name]]),
      connected: new Map<string, null>(),
    };
    const served = await this.clusters.ofInstance(session, EVERYTHING, id);
    const subject = { arbiterId: arbiter.id, customerId: instance.customerId };
    const hours = await this.schedules.hoursOfQnetd(session, subject, served);
    return { inputs: await this.inputs(session, 'instance', id, target), hours, vote: '' };
  }

  private async inputs(session: Session, kind: Renewal['kind'], id: string, target: TargetHosts) {
    const certificates = await this.inUse.of(session, { kind, id });
    const authorities = await this.inUse.issuersOf(session, certificates);
    const inCampaign = await this.casInCampaigns(session, authorities);
    const { customerId, expectedSubject, hosts, connected } = target;
    const key = { kind: kind === 'cluster' ? 'client' : 'server', customerId } as const;
    const { policy, since: policySince } = await this.policies.inForce(session, key);
    return certificates.flatMap((certificate): RenewalInput[] => {
      const hostId = certificate.nodeId ?? '';
      const host = hosts.get(hostId);
      const authority = authorities.find((one) => one.id === certificate.caId);
      const onRecord = host === undefined ? null : recordOf(certificate, host);
      if (!onRecord || !authority) return [];
      const ca = caStateOf(authority, inCampaign);
      const isConnected = connected.get(hostId) ?? null;
      return [{ certificate: onRecord, policy, policySince, ca, expectedSubject, connected: isConnected }];
    });
  }

  /** CAs whose certificates a campaign replaces in waves. Automatic renewal must not get ahead of those waves. */
  private async casInCampaigns(
    session: Session,
    authorities: readonly CertificateAuthority[],
  ): Promise<ReadonlySet<string>> {
    const retiring = authorities.filter(({ retiringAt }) => retiringAt !== null);
    const rollovers = await Promise.all(retiring.map(({ instanceId }) => this.rollovers.underWay(session, instanceId)));
    return new Set(rollovers.flatMap((one) => (one?.clients === 'waves' ? [one.fromCaId] : [])));
  }
}

/** A frozen job still holds its target until a person decides. */
const isUnderWay = ({ askedAt }: Renewal, job: Job | null, now: Instant): boolean =>
  job === null ? now < plus(askedAt ?? now, PLANNED_WITHIN_MS) : ['queued', 'running', 'frozen'].includes(job.state);

const afterJob = (row: Renewal, job: Job | null, now: Instant): Remembered =>
  job === null ? row : afterFailure(row, job.finding ?? leftDue(row, job), row.windowMs, now);

const leftDue = ({ reason }: Renewal, { id: jobId, state, kind }: Job): Finding =>
  warning('rotation_left_it_due', kind, { jobId, state, reason: reason ?? '' });

const rowOf = (row: Renewal, target: TargetNeed | null, judged: Due | Resting, now: Instant): Renewal => {
  const { permission: _, ...progress } = { permission: null, ...judged };
  return {
    ...row,
    ...progress,
    serials: target?.serials ?? [],
    dueCount: target?.serials.length ?? 0,
    rank: judged.reason === null ? 2 : rankOf(row.kind, judged.reason),
    endsAt: target?.endsAt ?? null,
    lastCallAt: target?.lastCallAt ?? null,
    windowMs: target?.windowMs ?? DAY_MS,
    updatedAt: now,
  };
};

/**
 * A user who revokes a certificate because its key leaked, or because its node should not have one, does not want the service to issue
 * another to that node. Only the reason `superseded` asks for a replacement.
 */
export const isWithdrawn = ({ state, revocationReason }: Certificate): boolean =>
  state === 'revoked' && revocationReason !== 'superseded';

const recordOf = (certificate: Certificate, host: string): OnRecord | null => {
  const { serial, purpose, subject, notBefore, notAfter, createdAt: issuedAt, state, pem } = certificate;
  if (notBefore === null || notAfter === null || isWithdrawn(certificate)) return null;
  const revokedAt = state === 'revoked' ? (certificate.revokedAt ?? issuedAt) : null;
  const key = pem === null ? null : keyOfCertificate(pem);
  return { serial, purpose, host, subject, notBefore, notAfter, issuedAt, revokedAt, key };
};

const caStateOf = (
  { id, retiringAt, distrustedAt, notAfter, createdAt }: CertificateAuthority,
  inCampaign: ReadonlySet<string>,
): CaState => {
  if (distrustedAt !== null) return { state: 'distrusted', since: distrustedAt, notAfter };
  if (retiringAt !== null && !inCampaign.has(id)) return { state: 'retiring', since: retiringAt, notAfter };
  return { state: 'in-use', since: createdAt, notAfter };
};
