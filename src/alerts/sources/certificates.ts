import { Injectable } from '@nestjs/common';
import { customersOfOwnQnetds } from '../../certificates/own-qnetds.store.ts';
import { ArbitersStore } from '../../inventory/arbiters/arbiters.store.ts';
import type { Certificate } from '../../certificates/certificate.entity.ts';
import { RefusedClients } from '../../certificates/refused-clients.ts';
import { ClustersStore, type ClusterWithNodes } from '../../inventory/clusters/clusters.store.ts';
import { subjectsOf } from '../../inventory/clusters/rules/node-subject.ts';
import {
  certificateSymptoms,
  SOON_MS,
  type InstalledCertificate,
  type RefusedNode,
  type KnownRenewal,
} from '../rules/certificate-symptoms.ts';
import type { AlertRuleName } from '../rules/rule.ts';
import type { AlertSubject } from '../rules/symptom.ts';
import type { Presence } from '../../votes/rules/vote-state.ts';
import { MINUTE_MS, plus, type Instant } from '../../kernel/time.ts';
import type { Session } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { ConnectedNodes } from '../../renewal/connected-nodes.ts';
import type { Renewal } from '../../renewal/renewal.entity.ts';
import type { AlertSource, SubjectStatus } from '../alert-source.ts';
import { AlertsStore } from '../alerts.store.ts';
import { WatchedStore } from '../watched.store.ts';

/** Finds certificates by their end. Checking every five minutes is enough, because they live for months. */
@Injectable()
export class CertificatesSource implements AlertSource {
  readonly everyMs = 5 * MINUTE_MS;
  readonly rules: readonly AlertRuleName[] = ['certificate_expired', 'certificate_ends_soon'];

  constructor(
    private readonly watched: WatchedStore,
    private readonly alerts: AlertsStore,
    private readonly clusters: ClustersStore,
    private readonly arbiters: ArbitersStore,
    private readonly refused: RefusedClients,
    private readonly connections: ConnectedNodes,
  ) {}

  async due(session: Session, now: Instant): Promise<readonly AlertSubject[]> {
    const ending = await this.watched.endingCertificates(session, plus(now, SOON_MS));
    const suspects = (await this.refused.suspects(session)).map((id) => ({ kind: 'cluster' as const, id }));
    return this.alerts.withAlerts(session, this.rules, [...ending, ...suspects]);
  }

  statusOf(session: Session, subject: AlertSubject, now: Instant): Promise<SubjectStatus | null> {
    return subject.kind === 'arbiter' ? this.ofArbiter(session, subject, now) : this.ofCluster(session, subject, now);
  }

  private async ofCluster(session: Session, subject: AlertSubject, now: Instant): Promise<SubjectStatus | null> {
    const cluster = await this.clusters.find(session, EVERYTHING, subject.id);
    if (!cluster) return null;
    const hosts = subjectsOf(cluster.nodes);
    const certificates = await this.watched.installedCertificates(session, subject);
    const installed = installedOf(certificates, (one) => hosts.get(one.nodeId ?? '') ?? one.subject);
    const vote = await this.watched.vote(session, cluster.id);
    const renewal = renewalOf(await this.watched.renewal(session, subject));
    const refused = await this.refusedOf(session, cluster);
    const owner = `Cluster ${cluster.name}`;
    const symptoms = certificateSymptoms(
      { owner, installed, hasVote: hasVoteBy(vote?.presence), renewal, refused },
      now,
    );
    const { customerId, arbiterId } = cluster;
    return { customerId, clusterId: cluster.id, arbiterId, jobId: null, symptoms };
  }

  /** Leaves out expired certificates, which have their own finding. */
  private async refusedOf(session: Session, cluster: ClusterWithNodes): Promise<RefusedNode[]> {
    const refused = (await this.refused.of(session, [cluster])).filter(({ cause }) => cause !== 'ended');
    const connected = await this.connections.of(cluster);
    const hosts = subjectsOf(cluster.nodes);
    return refused.map((client) => ({
      ...client,
      address: hosts.get(client.hostId) ?? client.address,
      connected: connected.get(client.hostId) ?? null,
    }));
  }

  private async ofArbiter(session: Session, subject: AlertSubject, now: Instant): Promise<SubjectStatus | null> {
    const arbiter = await this.arbiters.find(session, EVERYTHING, subject.id);
    if (!arbiter) return null;
    const certificates = await this.watched.installedCertificates(session, subject);
    const customers = await customersOfOwnQnetds(session, certificates);
    const installed = installedOf(certificates, ({ caId }) => {
      const customer = customers.get(caId);
      return customer ? `${arbiter.name} (qnetd of ${customer.name})` : arbiter.name;
    });
    const renewal = renewalOf(await this.watched.renewal(session, subject));
    const owner = `Arbiter ${arbiter.name}`;
    const symptoms = certificateSymptoms({ owner, installed, hasVote: null, renewal, refused: [] }, now);
    return { customerId: null, clusterId: null, arbiterId: arbiter.id, jobId: null, symptoms };
  }
}

const hasVoteBy = (presence: Presence | undefined): boolean | null =>
  presence === undefined || presence === 'unknown' ? null : presence !== 'absent';

/** The window is computed from the end of the certificates. */
const renewalOf = (row: Renewal | null): KnownRenewal | null =>
  row && { windowMs: row.endsAt === null ? null : row.windowMs, finding: row.finding };

const installedOf = (
  certificates: readonly Certificate[],
  hostOf: (certificate: Certificate) => string,
): InstalledCertificate[] =>
  certificates.flatMap((certificate) => {
    const { serial, notBefore, notAfter } = certificate;
    return notBefore === null || notAfter === null ? [] : [{ serial, notBefore, notAfter, host: hostOf(certificate) }];
  });
