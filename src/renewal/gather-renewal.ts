import { Injectable } from '@nestjs/common';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { RolloversStore } from '../campaigns/rollovers.store.ts';
import type { Certificate, CertificateAuthority } from '../certificates/certificate.entity.ts';
import { subjectsOf } from '../inventory/clusters/rules/node-subject.ts';
import { ClustersStore } from '../inventory/clusters/clusters.store.ts';
import { SERVER_COMMON_NAME } from '../certificates/rules/subject.ts';
import { RotationSchedules } from './rotation-schedules.ts';
import type { Hours } from './rules/begin.ts';
import type { CaState, OnRecord, RenewalInput } from './rules/reasons.ts';
import { keyOfCertificate } from '../certificates/x509/certificate-key.ts';
import type { Session } from '../platform/database/database.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { CertificatesInUseStore } from './certificates-in-use.store.ts';
import { ConnectedNodes } from './connected-nodes.ts';
import { RenewalPolicies } from './renewal-policies.ts';
import type { Renewal } from './renewal.entity.ts';

/** Everything that the decision about one target is based on. */
export interface Gathered {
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

/** Collects what `rules/` decide from. */
@Injectable()
export class GatherRenewal {
  constructor(
    private readonly inUse: CertificatesInUseStore,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly policies: RenewalPolicies,
    private readonly schedules: RotationSchedules,
    private readonly connections: ConnectedNodes,
    private readonly rollovers: RolloversStore,
  ) {}

  /** @returns null when the target no longer has certificates to renew */
  async of(session: Session, target: Pick<Renewal, 'kind' | 'id'>): Promise<Gathered | null> {
    return target.kind === 'cluster' ? this.ofCluster(session, target.id) : this.ofInstance(session, target.id);
  }

  private async ofCluster(session: Session, id: string): Promise<Gathered | null> {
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

  private async ofInstance(session: Session, id: string): Promise<Gathered | null> {
    const instance = await this.arbiters.findInstance(session, id);
    const arbiter = instance && (await this.arbiters.find(session, EVERYTHING, instance.arbiterId));
    if (!arbiter || instance.state !== 'prepared') return null;
    const target = {
      customerId: null,
      expectedSubject: `CN=${SERVER_COMMON_NAME}`,
      hosts: new Map([[arbiter.id, arbiter.name]]),
      connected: new Map<string, null>(),
    };
    const hours = await this.schedules.hoursOf(session, { arbiterId: arbiter.id });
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

/**
 * A user who revokes a certificate because its key leaked, or because its node should not have one, does not want the service to issue
 * another to that node. Only the reason `superseded` asks for a replacement.
 */
const isWithdrawn = ({ state, revocationReason }: Certificate): boolean =>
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
