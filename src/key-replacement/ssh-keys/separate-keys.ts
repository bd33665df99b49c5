import { Injectable } from '@nestjs/common';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { Nodes } from '../../inventory/clusters/nodes.ts';
import type { SshCredential } from '../../inventory/hosts/ssh-credential.entity.ts';
import { SshCredentials } from '../../inventory/hosts/ssh-credentials.ts';
import { JumpHosts } from '../../inventory/jump-hosts/jump-hosts.ts';
import type { Caller } from '../../kernel/caller.ts';
import { warning, type Finding } from '../../kernel/finding.ts';
import { conflict, forbidden } from '../../kernel/refusal.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { KeyRotations } from './key-rotations.ts';
import type { CustomerKeyUse } from './rules/shared-keys.ts';
import { SharedKeysStore } from './shared-keys.store.ts';

/**
 * Gives each customer that shares a key unasked a key of its own. Its hosts move to a copy of the provider's credential, which is then
 * rotated. So they can be reached at every moment, and no customer waits for another.
 */
@Injectable()
export class SeparateKeys {
  constructor(
    private readonly database: Database,
    private readonly sharedKeys: SharedKeysStore,
    private readonly credentials: SshCredentials,
    private readonly clusters: ClustersStore,
    private readonly nodes: Nodes,
    private readonly jumpHosts: JumpHosts,
    private readonly rotations: KeyRotations,
  ) {}

  /** Repeating it has the rotations that are under way try again now. @returns those rotations, and why customers were left out */
  async run(caller: Caller): Promise<{ items: SshCredential[]; findings: Finding[] }> {
    if (caller.scope.kind !== 'all') throw forbidden('forbidden', { detail: 'Only the provider can separate keys.' });
    const separated = await this.database.write(async (tx) => {
      const [items, findings]: [SshCredential[], Finding[]] = [[], []];
      for (const use of await this.sharedKeys.unasked(tx)) {
        const begun = await this.separate(tx, caller, use);
        if ('code' in begun) findings.push(begun);
        else items.push(begun);
      }
      return { items, findings };
    });
    void this.rotations.wake();
    return separated;
  }

  private async separate(tx: Transaction, caller: Caller, use: CustomerKeyUse): Promise<SshCredential | Finding> {
    const { scope, actor } = caller;
    const held = await this.credentials.hold(tx, caller, use.credentialId);
    if (held.customerId !== null) return this.rotations.beginIn(tx, actor, held);
    // The second key of that rotation would stay on the hosts that leave it.
    if (held.rotation) throw conflict('key_rotation_under_way');
    const clusters = (await this.clusters.ofCustomer(tx, scope, use.customerId)).filter(({ nodes }) =>
      nodes.some(({ credentialId }) => credentialId === held.id),
    );
    // A job goes on with the credential that it began with.
    const busy = clusters.find(({ jobId }) => jobId !== null);
    if (busy) return warning('cluster_busy', `${use.customerName}/${busy.name}`);
    const copy = await this.credentials.copyFor(tx, actor, held, use);
    for (const cluster of clusters) await this.nodes.replaceCredential(tx, actor, cluster, held.id, copy.id);
    await this.jumpHosts.replaceCredential(tx, actor, use.customerId, held.id, copy.id);
    return this.rotations.beginIn(tx, actor, copy, true);
  }
}
