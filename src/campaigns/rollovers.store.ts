import { Injectable } from '@nestjs/common';
import { In, LessThan } from 'typeorm';
import type { Succession } from '../certificates/generations.ts';
import { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { Certificate, CertificateAuthority } from '../certificates/certificate.entity.ts';
import type { RolloverPhase } from './rules/campaign.ts';
import type { PhaseTarget } from './rules/rollover.ts';
import { Job } from '../changes/engine/records/job.entity.ts';
import type { JobKindName } from '../changes/engine/records/job-requests.schema.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { insertRows, plainRows, type PlainRow } from '../platform/database/rows.ts';
import { Campaign, Rollover, type CampaignMember } from './campaign.entity.ts';

/** Campaigns in these states run, or can be resumed. */
const NOT_OVER = ['running', 'paused', 'stopped'] as const;
/** Jobs of these kinds install the certificates and CAs that are current when their steps run. */
const INSTALLING: readonly JobKindName[] = ['onboard', 'rotate', 'prepare-arbiter'];

interface ShownRow extends PlainRow {
  readonly cluster_id: string;
  readonly node_id: string;
  readonly ca_id: string;
  /** PostgreSQL gives a 64-bit number as text. */
  readonly created_at: number | string;
}

const SERVED = `SELECT id AS "clusterId", arbiter_id AS "arbiterId", customer_id AS "customerId"
  FROM clusters WHERE instance_id = ? AND state = 'onboarded' ORDER BY id`;
/** Certificates in other states are no longer, or not yet, in a live database. */
const SHOWN = `SELECT s.cluster_id, s.node_id, s.ca_id, s.created_at
  FROM clusters c JOIN nodes n ON n.cluster_id = c.id JOIN certificates s ON s.cluster_id = c.id AND s.node_id = n.id
  WHERE c.instance_id = ? AND c.state = 'onboarded' AND s.purpose = 'client' AND s.state IN ('installed', 'revoked')
  ORDER BY s.id`;

@Injectable()
export class RolloversStore {
  find(session: Session, id: string): Promise<Rollover | null> {
    return session.manager.findOneBy(Rollover, { id });
  }

  /** The rollover of this instance that is not over, or null. */
  async underWay(session: Session, instanceId: string): Promise<Rollover | null> {
    const rollovers = await session.manager.findBy(Rollover, { instanceId });
    if (rollovers.length === 0) return null;
    const going = await session.manager.findOneBy(Campaign, {
      id: In(rollovers.map(({ id }) => id)),
      state: In([...NOT_OVER]),
    });
    return rollovers.find(({ id }) => id === going?.id) ?? null;
  }

  async insert(tx: Transaction, rollover: Rollover): Promise<void> {
    await insertRows(tx, Rollover, rollover);
  }

  async update(tx: Transaction, { id, phase, phaseSince, overSince, waitsFor }: Rollover): Promise<void> {
    await tx.manager.update(Rollover, { id }, { phase, phaseSince, overSince, waitsFor });
  }

  instance(session: Session, id: string): Promise<QnetdInstance | null> {
    return session.manager.findOneBy(QnetdInstance, { id });
  }

  async authorities({ manager }: Session, { fromCaId, toCaId }: Rollover): Promise<Succession> {
    const from = await manager.findOneByOrFail(CertificateAuthority, { id: fromCaId });
    const to = await manager.findOneByOrFail(CertificateAuthority, { id: toCaId });
    return { from, to };
  }

  /** Everything that a phase has to reach, the arbiter first. */
  async targets(session: Session, rollover: Rollover, phase: RolloverPhase): Promise<PhaseTarget[]> {
    const arbiter = { clusterId: null, arbiterId: rollover.arbiterId, customerId: null };
    if (phase === 'server') return [arbiter];
    // Plain SQL, because this is read every few seconds during a rollover.
    const clusters = await plainRows<PhaseTarget>(session, SERVED, [rollover.instanceId]);
    return phase === 'clients' ? clusters : [arbiter, ...clusters];
  }

  /**
   * The targets that the phase has not reached yet, according to their certificates and to the campaign's jobs.
   * @param members the members of this phase
   */
  async unreached(session: Session, rollover: Rollover, members: readonly CampaignMember[]): Promise<PhaseTarget[]> {
    const { phase } = rollover;
    const targets = await this.targets(session, rollover, phase);
    if (phase === 'server') return (await this.isServerNew(session, rollover)) ? [] : targets;
    const isDone = new Set(members.filter(({ state }) => state === 'done').map(({ clusterId }) => clusterId));
    if (phase === 'distrust') return targets.filter(({ clusterId }) => !isDone.has(clusterId));
    const shown = await this.shown(session, rollover.instanceId);
    const { to } = await this.authorities(session, rollover);
    if (phase === 'clients')
      return targets.filter(({ clusterId }) => (shown.get(clusterId ?? '') ?? []).some(({ ca_id }) => ca_id !== to.id));
    // A host that received a certificate after the CA was created received that CA with it.
    return targets.filter(({ clusterId }) => {
      if (isDone.has(clusterId)) return false;
      const theirs = shown.get(clusterId ?? '') ?? [];
      return (
        clusterId === null || theirs.length === 0 || theirs.some(({ created_at }) => Number(created_at) < to.createdAt)
      );
    });
  }

  /** Unfinished jobs for this instance or its clusters that began before the phase, whoever requested them. */
  async olderJobs(session: Session, { instanceId, phaseSince }: Rollover): Promise<string[]> {
    const jobs = await session.manager.find(Job, {
      select: { id: true },
      where: {
        instanceId,
        kind: In([...INSTALLING]),
        createdAt: LessThan(phaseSince),
        state: In(['queued', 'running', 'frozen']),
      },
      order: { id: 'ASC' },
    });
    return jobs.map(({ id }) => id);
  }

  private async isServerNew(session: Session, { instanceId, toCaId }: Rollover): Promise<boolean> {
    const id = (await this.instance(session, instanceId))?.serverCertificateId;
    return id ? session.manager.existsBy(Certificate, { id, caId: toCaId }) : false;
  }

  /** The newest certificate of each node, by cluster. An older one may not be marked as replaced. */
  private async shown(session: Session, instanceId: string): Promise<ReadonlyMap<string, readonly ShownRow[]>> {
    const rows = await plainRows<ShownRow>(session, SHOWN, [instanceId]);
    const newest = new Map(rows.map((row) => [row.node_id, row]));
    return Map.groupBy(newest.values(), ({ cluster_id }) => cluster_id);
  }
}
