import { Injectable } from '@nestjs/common';
import { In, IsNull, MoreThan } from 'typeorm';
import { Certificate, type CertificateState } from '../certificates/certificate.entity.ts';
import { Job } from '../changes/engine/records/job.entity.ts';
import { ConformanceRow } from '../conformance/conformance.store.ts';
import { MaintenanceWindowRow } from '../inventory/maintenance/maintenance-window.entity.ts';
import { InvitationLine } from '../inventory/tunnels/tunnel.entity.ts';
import type { Instant } from '../kernel/time.ts';
import { Onboarding } from '../onboardings/onboarding.entity.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { entityRows } from '../platform/database/rows.ts';
import { indexed } from '../platform/database/index-choice.ts';
import { Renewal } from '../renewal/renewal.entity.ts';
import { RotationSchedule } from '../renewal/rotation-schedules.store.ts';
import { InstanceStateRow, VoteStateRow } from '../votes/store/vote.entity.ts';

type Owner = { readonly clusterId: string } | { readonly arbiterId: string };

const UNREVOKED = In<CertificateState>(['reserved', 'issued', 'installed']);

/** What other rooms keep about a node, a cluster or an arbiter. Callers have checked the scope of that owner. */
@Injectable()
export class ForgetStore {
  /** Includes jobs that move a cluster to one of these instances. */
  async openJobs(session: Session, id: string, instanceIds: readonly string[]): Promise<Job[]> {
    const jobs = await session.manager.find(Job, {
      where: { state: In(['queued', 'running', 'frozen']) },
      order: { id: 'ASC' },
    });
    return jobs.filter(
      (job) => [job.clusterId, job.arbiterId].includes(id) || instanceIds.includes(job.plan.toInstanceId ?? ''),
    );
  }

  certificates(session: Session, owner: Owner & { readonly nodeId?: string }): Promise<Certificate[]> {
    const state = 'arbiterId' in owner ? indexed(UNREVOKED) : UNREVOKED;
    return session.manager.find(Certificate, { where: { ...owner, state }, order: { id: 'ASC' } });
  }

  /** Revoked certificates of deleted nodes, which their arbiter does not refuse yet. A job that holds their cluster may still undo that. */
  awaitingRefusal(session: Session): Promise<Certificate[]> {
    const where = `WHERE revoked_at > 0 AND state IN ('issued', 'installed') AND purpose = 'client'
      AND NOT EXISTS (SELECT 1 FROM nodes WHERE nodes.id = certificates.node_id)
      AND NOT EXISTS (SELECT 1 FROM clusters c WHERE c.id = certificates.cluster_id AND c.job_id IS NOT NULL)`;
    return entityRows(session, Certificate, where, []);
  }

  /** Whether one of these qnetds had clients when it was last read. */
  hasClients(session: Session, instanceIds: readonly string[]): Promise<boolean> {
    return session.manager.existsBy(InstanceStateRow, { instanceId: In(instanceIds), clients: MoreThan(0) });
  }

  /** How many invitations would bring a cluster to this arbiter. */
  async invitations({ manager }: Session, arbiterId: string, now: Instant): Promise<number> {
    const unfinished = await manager.findBy(Onboarding, { arbiterId, clusterId: IsNull() });
    const reusable = await manager.countBy(InvitationLine, { arbiterId, isRevoked: false, expiresAt: MoreThan(now) });
    return unfinished.filter(({ given }) => given.invitationIds.length > 0).length + reusable;
  }

  vote(session: Session, clusterId: string): Promise<VoteStateRow | null> {
    return session.manager.findOneBy(VoteStateRow, { clusterId });
  }

  /** Maintenance windows that have begun stay, because reports on the past need them. */
  async deleteOf(tx: Transaction, owner: Owner, now: Instant): Promise<void> {
    await tx.manager.delete(RotationSchedule, owner);
    await tx.manager.delete(MaintenanceWindowRow, { ...owner, from: MoreThan(now) });
    await tx.manager.delete(ConformanceRow, { subjectId: 'clusterId' in owner ? owner.clusterId : owner.arbiterId });
  }

  /** @param id of a cluster or an instance */
  async deleteWatches(tx: Transaction, id: string): Promise<void> {
    await tx.manager.delete(Renewal, { id });
    await tx.manager.delete(InstanceStateRow, { instanceId: id });
  }
}
