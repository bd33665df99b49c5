import { Injectable } from '@nestjs/common';
import type { Access, AccessVerdict, RemovalAttempt } from './access.ts';
import { KeyUsersStore } from './key-users.store.ts';
import { gateLeft, withGateRemoval, offeredCommand } from './rules/keys-on-node.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import { hostFailure } from '../../../inventory/hosts/host-session.ts';
import type { Tunnel } from '../../../inventory/tunnels/tunnel.entity.ts';
import { TunnelsStore } from '../../../inventory/tunnels/tunnels.store.ts';
import { Tunnels } from '../../../inventory/tunnels/tunnels.ts';
import type { Actor } from '../../../kernel/actor.ts';
import { warning, type Finding } from '../../../kernel/finding.ts';
import type { WhyLeft } from '../../../kernel/findings/departure.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database, type Session, type Transaction } from '../../../platform/database/database.ts';

const COMMAND = 'sh /etc/umpire-tunnel/remove';
const GATE_STAYS = { code: 'gate_not_removed', message: 'A key still needs it, or it could not be deleted.' } as const;

/**
 * Takes a node's tunnel away, first on the node and then in the records. That cuts the way back, so it comes last, and a gate that no key
 * needs goes in the same call.
 */
@Injectable()
export class RemoveTunnel implements Access {
  constructor(
    private readonly database: Database,
    private readonly store: TunnelsStore,
    private readonly tunnels: Tunnels,
    private readonly users: KeyUsersStore,
  ) {}

  async evaluate(node: Node): Promise<AccessVerdict> {
    const { read } = this.database;
    const tunnel = await this.tunnelOf(read, node);
    if (!tunnel) return { isRemovable: false, left: null };
    const isNeeded = await this.store.isUsedByOthers(read, tunnel.id, node.clusterId);
    return { isRemovable: !isNeeded, left: isNeeded ? tunnelLeft(node, { reason: 'needed' }) : null };
  }

  async untouched(node: Node, why: WhyLeft): Promise<Finding | null> {
    const { isRemovable, left } = await this.evaluate(node);
    return isRemovable ? tunnelLeft(node, why) : left;
  }

  async remove(node: Node, { actor, session, signal }: RemovalAttempt): Promise<Finding | null> {
    const { isRemovable, left } = await this.evaluate(node);
    if (!isRemovable) return left;
    let printed: string;
    try {
      printed = await session.change(SCRIPTS.removeTunnel);
    } catch (thrown) {
      signal.throwIfAborted();
      const command = withGateRemoval(COMMAND, await this.users.isRestricted(this.database.read, node.clusterId));
      return tunnelLeft(node, { reason: 'failed', detail: hostFailure(thrown).message }, command);
    }
    await this.database.write((tx) => this.deleteRecord(tx, actor, node));
    return printed.includes('the gate stays') ? gateLeft(node.address, GATE_STAYS) : null;
  }

  async commandFor(node: Node): Promise<string | null> {
    return (await this.evaluate(node)).isRemovable ? COMMAND : null;
  }

  /** From then on the tunnel leads nowhere, even if the node keeps calling. */
  async deleteRecord(tx: Transaction, actor: Actor, node: Node): Promise<void> {
    const tunnel = await this.tunnelOf(tx, node);
    if (tunnel && !(await this.store.isUsedByOthers(tx, tunnel.id, node.clusterId)))
      await this.tunnels.remove(tx, actor, tunnel, 'no longer used');
  }

  private async tunnelOf(session: Session, { via }: Node): Promise<Tunnel | null> {
    return via === null ? null : this.store.find(session, EVERYTHING, via);
  }
}

const tunnelLeft = (node: Node, why: WhyLeft, command = COMMAND): Finding =>
  warning('tunnel_left_on_node', node.address, { ...why, ...offeredCommand(node, why, command) });
