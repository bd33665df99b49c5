import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../../audit/audit.store.ts';
import type { Visit } from '../../engine/hosts/host-work.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import { hostFailure } from '../../../inventory/hosts/host-session.ts';
import { ReadHosts } from '../../../inventory/hosts/read-hosts.ts';
import type { SshCredential } from '../../../inventory/hosts/ssh-credential.entity.ts';
import type { Actor } from '../../../kernel/actor.ts';
import type { Finding } from '../../../kernel/finding.ts';
import type { WhyLeft } from '../../../kernel/findings/departure.ts';
import { Database } from '../../../platform/database/database.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { Access, AccessVerdict, RemovalAttempt } from './access.ts';
import { accepts, AuthorizedKeys } from './authorized-keys.ts';
import { KeyUsersStore } from './key-users.store.ts';
import { keyLeft, keysOf, removalCommand, gateLeft, type KeyOnNode, type NodeLogin } from './rules/keys-on-node.ts';
import { RemoveTunnel } from './remove-tunnel.ts';

interface KeyVerdict extends AccessVerdict {
  readonly credential: SshCredential;
  readonly login: NodeLogin;
  readonly removable: readonly KeyOnNode[];
  readonly isNeeded: boolean;
}

/**
 * Takes the service's SSH key off a node for good. Callers log in to all nodes of the cluster first, and then let them take turns: the
 * nodes of Proxmox VE share the file, so the first removal ends new logins to all of them.
 */
@Injectable()
export class RemoveKey implements Access {
  constructor(
    private readonly database: Database,
    private readonly users: KeyUsersStore,
    private readonly authorized: AuthorizedKeys,
    private readonly reader: ReadHosts,
    private readonly audit: AuditStore,
  ) {}

  async evaluate(node: Node): Promise<KeyVerdict> {
    const credential = await this.authorized.credentialOf(node);
    const isRestricted = await this.users.isRestricted(this.database.read, node.clusterId);
    const login = { user: credential.user, isRestricted };
    const keys = keysOf(credential);
    const isNeeded = await this.users.isNeededByOthers(this.database.read, credential.id, node.clusterId);
    const removable = isNeeded ? [] : keys.filter(({ isOurs }) => isOurs);
    const staying = keys.filter((key) => !removable.includes(key));
    const left =
      staying.length > 0 ? keyLeft(node, login, staying, { reason: isNeeded ? 'needed' : 'supplied' }) : null;
    return { credential, login, removable, isNeeded, isRemovable: removable.length > 0, left };
  }

  /** A refused login does not show that the key is gone: Proxmox VE refuses it while pve-cluster is stopped. */
  async untouched(node: Node, why: WhyLeft): Promise<Finding | null> {
    const { credential, login, removable, isNeeded, left } = await this.evaluate(node);
    if (await this.users.wasLeft(this.database.read, node.id)) return null;
    // Members may still use the key, so the command is guarded or left out, no matter who supplied the key.
    const staysAnyway = isNeeded || (removable.length === 0 && !['not-a-member', 'leftovers'].includes(why.reason));
    return staysAnyway ? left : keyLeft(node, login, keysOf(credential), why);
  }

  async commandFor(node: Node): Promise<string | null> {
    const { credential, login, isNeeded } = await this.evaluate(node);
    return isNeeded ? null : removalCommand(login, keysOf(credential));
  }

  async remove(node: Node, attempt: RemovalAttempt): Promise<Finding | null> {
    const { actor, session, signal } = attempt;
    const { credential, login, removable: keys, left } = await this.evaluate(node);
    if (keys.length === 0) return left;
    try {
      await session.open();
      await this.authorized.edit(session, { actor, host: node, credential, action: 'remove', own: credential, keys });
      // A rotation that has begun meanwhile may have added its key.
      const isComplete = keysOf(await this.authorized.credentialOf(node)).every(isAmong(keysOf(credential)));
      if (!isComplete) return await this.remove(node, attempt);
      if (await this.acceptsAny(node, keys, signal)) return keyLeft(node, login, keys, { reason: 'still-accepted' });
    } catch (thrown) {
      signal.throwIfAborted();
      return this.untouched(node, { reason: 'failed', detail: hostFailure(thrown).message });
    }
    if (!left) await this.record(node, actor);
    return left;
  }

  /** sshd may get its keys from more than files. */
  private async acceptsAny(node: Node, keys: readonly KeyOnNode[], signal: AbortSignal): Promise<boolean> {
    const visit: Visit = (host, work) =>
      this.reader.many([host], signal, (sessionOf) => work(sessionOf(host.id, host.address)));
    for (const { isOther } of keys) if (await accepts(visit, { ...node, withOtherKey: isOther })) return true;
    return false;
  }

  private async record({ id, clusterId, customerId, address }: Node, actor: Actor): Promise<void> {
    const data = { clusterId, nodeId: id, address };
    await this.database.write((tx) => this.audit.record(tx, actor, customerId, { kind: 'node.key-removed', data }));
  }
}

const isAmong =
  (keys: readonly KeyOnNode[]) =>
  ({ fingerprint }: KeyOnNode): boolean =>
    keys.some((key) => key.fingerprint === fingerprint);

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
      return gateLeft(node.address, hostFailure(thrown));
    }
  }
}
