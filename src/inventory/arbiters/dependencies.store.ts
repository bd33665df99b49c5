import { Injectable } from '@nestjs/common';
import { placeOf } from '../../corosync/qnetd/instance-place.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { entityRows, lockIfShared, plainRows, updateRow } from '../../platform/database/rows.ts';
import { Cluster } from '../clusters/cluster.entity.ts';
import { HostKey } from '../hosts/host-key.entity.ts';
import { Arbiter, QnetdInstance } from './arbiter.entity.ts';
import { isNeeded, type Dependency } from './rules/dependency.ts';
import { isSameMachine, type FormerHost, type Machine } from './rules/former-host.ts';
import { voteAddressOf } from './rules/vote-address.ts';

/** A cluster without a device needs no qnetd. */
const HAS_DEVICE = `(state = 'onboarded' OR job_id IS NOT NULL)`;

const MOVING = `SELECT c.id FROM jobs j JOIN clusters c ON c.id = j.cluster_id AND c.job_id = j.id
  WHERE j.state IN ('queued', 'running', 'frozen') AND c.instance_id <> ? AND (j.instance_id = ? OR j.plan LIKE ?)`;

const MOVE = `SELECT instance_id, plan FROM jobs WHERE id = ? AND plan LIKE '%"toInstanceId":"%'`;

/** A qnetd with its arbiter. */
export interface HostedQnetd {
  readonly arbiter: Arbiter;
  readonly instance: QnetdInstance;
}

/** A cluster, and a qnetd that it needs. */
export interface QnetdNeed {
  readonly cluster: Cluster;
  readonly dependency: Dependency;
}

export const newDependency = (
  kind: Dependency['kind'],
  instance: QnetdInstance,
  { address, hostKey, certificateId }: Machine & Pick<Dependency, 'certificateId'>,
): Dependency => {
  const instanceId = instance.id;
  return { id: randomUUIDv7(), kind, instanceId, address, hostKey, unit: placeOf(instance).unit, certificateId };
};

/** Which qnetds clusters depend on besides their recorded one. This is about arbiters, so callers have checked for the MSP's scope. */
@Injectable()
export class DependenciesStore {
  /** The clusters that have any dependency, in order of registration. */
  dependents(session: Session): Promise<Cluster[]> {
    return entityRows(session, Cluster, `WHERE dependencies <> '[]' AND ${HAS_DEVICE} ORDER BY id`, []);
  }

  async needs(session: Session): Promise<QnetdNeed[]> {
    return (await this.dependents(session)).flatMap((cluster) =>
      cluster.dependencies.filter(isNeeded).map((dependency) => ({ cluster, dependency })),
    );
  }

  /** Which clusters still need a qnetd on the present host of this arbiter. */
  async needsAt(session: Session, host: Arbiter): Promise<QnetdNeed[]> {
    const machine = await this.machineOf(session, host);
    return (await this.needs(session)).filter(({ dependency }) => isSameMachine(dependency, machine));
  }

  async machineOf(session: Session, arbiter: Arbiter): Promise<Machine> {
    const key = await session.manager.findOneBy(HostKey, { id: arbiter.hostKeyId });
    return { address: voteAddressOf(arbiter), hostKey: key?.fingerprint ?? null };
  }

  /** The clusters whose nodes may use this instance, also those that a job is moving there. */
  async usersOf(session: Session, instanceId: string): Promise<Cluster[]> {
    const arriving = `job_id IN (SELECT id FROM jobs WHERE jobs.id = clusters.job_id AND plan LIKE ?)`;
    const where = `WHERE (instance_id = ? OR ${arriving}) AND ${HAS_DEVICE} ORDER BY id`;
    return entityRows(session, Cluster, where, [instanceId, `%"toInstanceId":"${instanceId}"%`]);
  }

  /** The clusters whose nodes may use this instance although another is on record: a move between the two is open, or was given up. */
  async visitorIdsOf(session: Session, instanceId: string): Promise<string[]> {
    const values = [instanceId, `%"toInstanceId":"${instanceId}"%`];
    const moving = await plainRows<{ id: string }>(session, MOVING, [instanceId, ...values]);
    const stranded = (await this.needs(session)).filter(
      ({ cluster, dependency }) => dependency.instanceId === instanceId && cluster.instanceId !== instanceId,
    );
    return [...new Set([...moving.map(({ id }) => id), ...stranded.map(({ cluster }) => cluster.id)])];
  }

  /** The reverse: the qnetds that the nodes of this cluster may use although another is on record. */
  async otherQnetdsOf(session: Session, { jobId, instanceId, dependencies }: Cluster): Promise<HostedQnetd[]> {
    const open = jobId === null ? [] : await plainRows<{ instance_id: string; plan: string }>(session, MOVE, [jobId]);
    const ids = new Set([
      ...dependencies.filter(({ kind }) => kind === 'unfinished-move').map((dependency) => dependency.instanceId),
      ...open.flatMap((job) => [job.instance_id, (JSON.parse(job.plan) as { toInstanceId: string }).toInstanceId]),
    ]);
    ids.delete(instanceId);
    const qnetds: HostedQnetd[] = [];
    for (const id of ids) {
      const instance = await session.manager.findOneBy(QnetdInstance, { id });
      const arbiter = instance && (await session.manager.findOneBy(Arbiter, { id: instance.arbiterId }));
      if (instance && arbiter) qnetds.push({ arbiter, instance });
    }
    return qnetds;
  }

  /** Jobs and promotions may do this at once in different processes, so the row is locked before it is read. */
  async change(
    tx: Transaction,
    id: string,
    change: (before: readonly Dependency[]) => readonly Dependency[],
  ): Promise<void> {
    const cluster = await tx.manager.findOne(Cluster, { where: { id }, ...lockIfShared(tx) });
    if (cluster) await updateRow(tx, Cluster, { id }, { dependencies: change(cluster.dependencies) });
  }

  remove(tx: Transaction, clusterId: string, ids: readonly string[]): Promise<void> {
    return this.change(tx, clusterId, (before) => before.filter(({ id }) => !ids.includes(id)));
  }

  storeFormerHosts(tx: Transaction, id: string, formerHosts: readonly FormerHost[]): Promise<void> {
    return updateRow(tx, QnetdInstance, { id }, { formerHosts });
  }
}
