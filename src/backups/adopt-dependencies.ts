import { Injectable } from '@nestjs/common';
import type { QnetdInstance } from '../inventory/arbiters/arbiter.entity.ts';
import { DependenciesStore, newDependency } from '../inventory/arbiters/dependencies.store.ts';
import { isLeftBehind, type Dependency } from '../inventory/arbiters/rules/dependency.ts';
import type { Finding } from '../kernel/finding.ts';
import type { Transaction } from '../platform/database/database.ts';
import { leftBehind } from './rules/differences.ts';
import { namedQnetds, namesInstance } from './rules/named-qnetds.ts';
import type { SeenCluster } from './survey-hosts.ts';

/** Makes the records say which former hosts of its instance a cluster still needs: each one that any of its nodes may name. */
@Injectable()
export class AdoptDependencies {
  constructor(private readonly dependencies: DependenciesStore) {}

  /** @param address of the instance's present host */
  async run(tx: Transaction, seen: SeenCluster, instance: QnetdInstance, address: string): Promise<Finding[]> {
    const { cluster, nodes, unread } = seen;
    const named = namedQnetds(nodes);
    const needed = instance.formerHosts.filter(
      (host) => host.kind === 'left' && host.address !== address && namesInstance(named, host.address, instance),
    );
    const isOver = (one: Dependency): boolean =>
      isLeftBehind(one, instance.id) && unread.length === 0 && !namesInstance(named, one.address, instance);
    await this.dependencies.change(tx, cluster.id, (before) => [
      ...before.filter((one) => !isOver(one)),
      ...needed
        .filter((host) => !before.some((one) => isLeftBehind(one, instance.id) && one.address === host.address))
        .map((host) => newDependency('left-behind', instance, host)),
    ]);
    return needed.slice(-1).map((host) => leftBehind(cluster, host.address));
  }
}
