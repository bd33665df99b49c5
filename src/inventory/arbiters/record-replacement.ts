import { Injectable } from '@nestjs/common';
import { EVERYTHING } from '../../kernel/scope.ts';
import type { Transaction } from '../../platform/database/database.ts';
import type { QnetdInstance } from './arbiter.entity.ts';
import { ArbitersStore } from './arbiters.store.ts';
import { DependenciesStore, newDependency } from './dependencies.store.ts';
import { isLeftBehind, withNewHost } from './rules/dependency.ts';
import { afterReplacement, type HostReplacement } from './rules/former-host.ts';

/** Records that an arbiter has another machine: which certificates the old one has, and which clusters still depend on it. */
@Injectable()
export class RecordReplacement {
  constructor(
    private readonly arbiters: ArbitersStore,
    private readonly dependencies: DependenciesStore,
  ) {}

  async run(tx: Transaction, arbiterId: string, replacement: HostReplacement): Promise<void> {
    for (const { id } of await this.arbiters.instancesOf(tx, EVERYTHING, arbiterId)) {
      // No job can take one of its clusters from here on.
      const instance = await this.arbiters.findForUse(tx, id);
      if (instance?.state === 'prepared') await this.record(tx, instance, replacement);
    }
  }

  /** A person has confirmed that the arbiter's old hosts are off, so they no longer have to be stopped. */
  async confirmOff(tx: Transaction, arbiterId: string): Promise<void> {
    for (const { id, formerHosts } of await this.arbiters.instancesOf(tx, EVERYTHING, arbiterId)) {
      if (!formerHosts.some(({ stopAt }) => stopAt)) continue;
      await this.dependencies.storeFormerHosts(
        tx,
        id,
        formerHosts.map((host) => ({ ...host, stopAt: undefined })),
      );
    }
  }

  private async record(tx: Transaction, instance: QnetdInstance, replacement: HostReplacement): Promise<void> {
    const clusters = await this.dependencies.usersOf(tx, instance.id);
    const isNeededThere = clusters
      .flatMap(({ dependencies }) => dependencies)
      .some((dependency) => isLeftBehind(dependency, instance.id) && dependency.address === replacement.newAddress);
    const caIds = await this.arbiters.trustedCaIds(tx, instance.id);
    const { formerHosts, added } = afterReplacement(instance, replacement, { caIds, isNeededThere });
    await this.dependencies.storeFormerHosts(tx, instance.id, formerHosts);
    const kind = added?.kind === 'left' ? 'left-behind' : 'taken-over';
    for (const { id } of clusters)
      await this.dependencies.change(tx, id, (before) => [
        ...withNewHost(before, instance.id, replacement),
        ...(added ? [newDependency(kind, instance, added)] : []),
      ]);
  }
}
