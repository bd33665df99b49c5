import { Injectable } from '@nestjs/common';
import type { Access, AccessVerdict, RemovalAttempt } from './access.ts';
import { KeyUsersStore } from './key-users.store.ts';
import { RemoveKey } from './remove-key.ts';
import { RemoveTunnel } from './remove-tunnel.ts';
import { gateLeft } from './rules/gate-on-node.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import { hostFailure } from '../../../inventory/hosts/host-session.ts';
import type { Finding } from '../../../kernel/finding.ts';
import { Database } from '../../../platform/database/database.ts';

/**
 * Takes the gate off a restricted node after the key. Each call of the open login runs the gate, so this is the last one. On a node whose
 * tunnel goes too, that call does both.
 */
@Injectable()
export class RemoveGate implements Access {
  constructor(
    private readonly database: Database,
    private readonly users: KeyUsersStore,
    private readonly keys: RemoveKey,
    private readonly tunnels: RemoveTunnel,
  ) {}

  async evaluate(node: Node): Promise<AccessVerdict> {
    const isRemovable =
      (await this.users.isRestricted(this.database.read, node.clusterId)) &&
      (await this.keys.evaluate(node)).isRemovable &&
      !(await this.tunnels.evaluate(node)).isRemovable;
    return { isRemovable, left: null };
  }

  /** The command that removes the key also removes the gate. */
  untouched(): Promise<null> {
    return Promise.resolve(null);
  }

  commandFor(): Promise<null> {
    return Promise.resolve(null);
  }

  async remove(node: Node, { session, signal }: RemovalAttempt): Promise<Finding | null> {
    if (!(await this.evaluate(node)).isRemovable) return null;
    try {
      await session.change(SCRIPTS.removeGate);
      return null;
    } catch (thrown) {
      signal.throwIfAborted();
      return gateLeft(node.address, hostFailure(thrown), true);
    }
  }
}
