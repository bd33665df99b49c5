import { Injectable } from '@nestjs/common';
import { Cluster } from '../../../inventory/clusters/cluster.entity.ts';
import type { Session } from '../../../platform/database/database.ts';
import { ownedBy, type Scope } from '../../../kernel/scope.ts';
import { VoteStateRow } from '../../store/vote.entity.ts';

/** A cluster of an arbiter with its last evaluated vote state. */
export interface ClusterWithVote extends Pick<Cluster, 'id' | 'name' | 'customerId' | 'instanceId' | 'state'> {
  readonly vote: Pick<VoteStateRow, 'state' | 'freshUntil'> | null;
}

@Injectable()
export class RiskStore {
  /** All clusters served by an arbiter. Their nodes are left out, because there may be thousands of clusters. */
  async servedBy(session: Session, scope: Scope, arbiterId: string): Promise<ClusterWithVote[]> {
    const clusters = await session.manager.find(Cluster, {
      select: { id: true, name: true, customerId: true, instanceId: true, state: true },
      where: { arbiterId, ...ownedBy(scope) },
      order: { id: 'ASC' },
    });
    const states = await session.manager
      .createQueryBuilder(VoteStateRow, 's')
      .select(['s.clusterId', 's.state', 's.freshUntil'])
      .innerJoin(Cluster.tableName, 'c', 'c.id = s.clusterId AND c.arbiterId = :arbiterId', { arbiterId })
      .where(ownedBy(scope))
      .getMany();
    const votes = new Map(states.map((row) => [row.clusterId, row]));
    return clusters.map((cluster) => ({ ...cluster, vote: votes.get(cluster.id) ?? null }));
  }
}
