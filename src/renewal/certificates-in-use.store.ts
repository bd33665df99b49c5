import type { JobKindName } from '../changes/engine/records/job-requests.schema.ts';
import { Injectable } from '@nestjs/common';
import { In, Not } from 'typeorm';
import { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { Certificate, CertificateAuthority, type CertificateState } from '../certificates/certificate.entity.ts';
import { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { Job } from '../changes/engine/records/job.entity.ts';
import type { Session } from '../platform/database/database.ts';
import { VoteStateRow } from '../votes/store/vote.entity.ts';
import { Renewal } from './renewal.entity.ts';

/** The kind of job that replaces certificates. */
export const ROTATE = 'rotate' satisfies JobKindName;

/** All other certificates are, or were last, in a live NSS database. */
const NOT_IN_USE: readonly CertificateState[] = ['reserved', 'issued', 'discarded', 'superseded'];

/** A cluster, or a qnetd instance. */
export type HeldTarget = Pick<Renewal, 'id' | 'arbiterId'>;
export type NewTarget = Pick<Renewal, 'id' | 'kind' | 'customerId' | 'arbiterId'>;

/** The data that renewals are based on, of all customers. */
@Injectable()
export class CertificatesInUseStore {
  /** The certificate that each node of the cluster, or the qnetd instance, presents. */
  async of(session: Session, { kind, id }: Pick<Renewal, 'kind' | 'id'>): Promise<Certificate[]> {
    const shownBy =
      kind === 'cluster'
        ? { clusterId: id, purpose: 'client' as const }
        : { caId: In(await this.generationsOf(session, id)), purpose: 'server' as const };
    const certificates = await session.manager.find(Certificate, {
      where: { state: Not(In<CertificateState>(NOT_IN_USE)), ...shownBy },
      order: { id: 'ASC' },
    });
    // Only the newest of each node: an older one may not be marked as replaced.
    const newest = new Map(certificates.map((one) => [one.nodeId, one]));
    return [...newest.values()];
  }

  private async generationsOf(session: Session, instanceId: string): Promise<string[]> {
    const rows = await session.manager.find(CertificateAuthority, { select: { id: true }, where: { instanceId } });
    return rows.map(({ id }) => id);
  }

  issuersOf(session: Session, certificates: readonly Certificate[]): Promise<CertificateAuthority[]> {
    return session.manager.findBy(CertificateAuthority, { id: In(certificates.map(({ caId }) => caId)) });
  }

  async voteOf(session: Session, clusterId: string): Promise<string> {
    return (await session.manager.findOneBy(VoteStateRow, { clusterId }))?.state ?? 'unknown';
  }

  job(session: Session, id: string): Promise<Job | null> {
    return session.manager.findOneBy(Job, { id });
  }

  /** The targets of frozen jobs: nothing may change them before a person has decided. */
  async held(session: Session): Promise<HeldTarget[]> {
    const frozen = await session.manager.find(Job, { select: { id: true }, where: { state: 'frozen' } });
    if (frozen.length === 0) return [];
    const jobId = In(frozen.map(({ id }) => id));
    const instances = await session.manager.findBy(QnetdInstance, { jobId });
    const clusters = await session.manager.findBy(Cluster, [
      { jobId },
      { instanceId: In(instances.map(({ id }) => id)) },
    ]);
    // An instance is not changed while one of its clusters is.
    const waiting = clusters.map(({ instanceId: id, arbiterId }) => ({ id, arbiterId }));
    return [...instances, ...clusters, ...waiting].map(({ id, arbiterId }) => ({ id, arbiterId }));
  }

  /** Onboarded clusters and prepared qnetd instances that have no renewal yet. */
  async unwatched(session: Session, limit: number): Promise<NewTarget[]> {
    const unknown = (table: string) => `NOT EXISTS (SELECT 1 FROM renewals WHERE renewals.id = ${table}.id)`;
    const clusters = await session.manager
      .createQueryBuilder(Cluster, 'cluster')
      .select(['cluster.id', 'cluster.customerId', 'cluster.arbiterId'])
      .where("cluster.state = 'onboarded'")
      .andWhere(unknown('cluster'))
      .limit(limit)
      .getMany();
    const instances = await session.manager
      .createQueryBuilder(QnetdInstance, 'instance')
      .select(['instance.id', 'instance.arbiterId'])
      .where("instance.state = 'prepared'")
      .andWhere(unknown('instance'))
      .limit(limit)
      .getMany();
    return [
      ...clusters.map(({ id, customerId, arbiterId }) => ({ id, kind: 'cluster' as const, customerId, arbiterId })),
      ...instances.map(({ id, arbiterId }) => ({ id, kind: 'instance' as const, customerId: null, arbiterId })),
    ];
  }
}
