import { Injectable } from '@nestjs/common';
import { hostFailure } from '../../inventory/hosts/host-session.ts';
import type { HostRef } from '../../inventory/hosts/reach-hosts.ts';
import type { KeyRotation, SshCredential } from '../../inventory/hosts/ssh-credential.entity.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { error, type Finding } from '../../kernel/finding.ts';
import { Database } from '../../platform/database/database.ts';
import { sideBySide } from '../../platform/side-by-side.ts';
import type { Visit } from '../../changes/engine/hosts/host-work.ts';
import { notOneCluster } from '../../changes/rules/gates/one-cluster.ts';
import { accepts, AuthorizedKeys } from '../../changes/steps/access/authorized-keys.ts';
import { KeyUsersStore, type KeyUser } from '../../changes/steps/access/key-users.store.ts';
import { ClustersStore } from '../../inventory/clusters/clusters.store.ts';
import { proveOneCluster } from '../../inventory/clusters/prove-one-cluster.ts';
import { ReadHosts } from '../../inventory/hosts/read-hosts.ts';
import { CheckPermits } from '../../inventory/permits/check-permits.ts';
import { EVERYTHING } from '../../kernel/scope.ts';

export type Rotating = SshCredential & { readonly rotation: KeyRotation };

const GROUPS_AT_ONCE = 16;

/** Carries out one phase of a key rotation on hosts. Repeating it does no harm. */
@Injectable()
export class ExchangeKeys {
  constructor(
    private readonly database: Database,
    private readonly users: KeyUsersStore,
    private readonly authorized: AuthorizedKeys,
    private readonly clusters: ClustersStore,
    private readonly hosts: ReadHosts,
    private readonly permits: CheckPermits,
  ) {}

  /** @returns a finding for each host that is not done */
  async run(visit: Visit, credential: Rotating, hosts: readonly KeyUser[], ended: AbortSignal): Promise<Finding[]> {
    const { rotation, user } = credential;
    const needed = await this.users.groupsNeeding(this.database.read, rotation.fingerprint, user);
    const exchange = async (host: KeyUser): Promise<Finding | null> => {
      if (rotation.phase === 'installing') return this.install(visit, credential, host);
      if (needed.has(host.groupId)) return error('old_key_still_needed', host.address);
      return this.remove(visit, credential, host);
    };
    const findings: Finding[] = [];
    const groups = Map.groupBy(hosts, ({ groupId }) => groupId);
    await sideBySide(groups, GROUPS_AT_ONCE, async ([groupId, group]) => {
      // A cancellation only takes the new key away again.
      const obstacle =
        (await this.missingWindow(groupId)) ??
        (rotation.phase === 'withdrawing' ? null : await this.proveGroup(groupId, ended));
      // The hosts of a group take turns, because they may write to the same file.
      for (const host of group) {
        const finding = obstacle ?? (await exchange(host).catch(hostFailure));
        // Otherwise the rotation would wait for ever for a login that the service has given up.
        if (!finding || (await this.users.wasLeft(this.database.read, host.id))) continue;
        findings.push({ ...finding, params: { ...finding.params, hostId: host.id } });
      }
    });
    return findings;
  }

  /** @returns null unless the group is a restricted cluster without a window */
  private async missingWindow(groupId: string): Promise<Finding | null> {
    const cluster = await this.clusters.find(this.database.read, EVERYTHING, groupId);
    return (await this.permits.windows(cluster ? [cluster] : []))[0] ?? null;
  }

  /**
   * Keeps a new key from hosts that are on record as one cluster but are not (invariant 33).
   * A node that is away does not hold up the others: the rotation waits for it, and asks again when it is back.
   * @param groupId of a cluster, or of an arbiter, which has nothing to prove
   * @returns why no host of the group may get the key; null if they may
   */
  private async proveGroup(groupId: string, stop: AbortSignal): Promise<Finding | null> {
    const nodes = (await this.clusters.find(this.database.read, EVERYTHING, groupId))?.nodes ?? [];
    const { conflicts } = await this.hosts.many(nodes, stop, (sessionOf) =>
      proveOneCluster(nodes.map(({ id, address, nodeId }) => ({ address, nodeId, session: sessionOf(id, address) }))),
    );
    stop.throwIfAborted();
    return conflicts.map(notOneCluster)[0] ?? null;
  }

  /** Logs in with one key to add the second. Only a login with the second counts, so a person may also have added it. */
  private async install(visit: Visit, credential: Rotating, host: KeyUser): Promise<Finding | null> {
    const failure = await this.edit(visit, credential, host, 'add').catch(hostFailure);
    const isAccepted = await accepts(visit, { ...host, withOtherKey: !host.withOtherKey });
    return isAccepted ? null : (failure ?? error('new_key_refused', host.address));
  }

  /** The key that goes is removed through a login with the key that stays, so this cannot lock the service out. */
  private async remove(visit: Visit, credential: Rotating, host: KeyUser): Promise<Finding | null> {
    const withOther = { ...host, withOtherKey: true };
    // The host may have been registered, or restored from a snapshot, since the new key was installed.
    const failure = (await accepts(visit, host)) ? null : await this.install(visit, credential, withOther);
    // A cancellation must be able to end although the credential never worked on this host.
    if (failure)
      return failure.code === 'ssh_authentication_failed' && credential.rotation.phase === 'withdrawing'
        ? null
        : failure;
    const notEdited = await this.edit(visit, credential, host, 'remove').catch(hostFailure);
    // The account on a jump host may not be allowed to run anything. A person then removes the key.
    if (notEdited && host.kind !== 'jump-host') return notEdited;
    return (await accepts(visit, withOther)) ? (notEdited ?? error('old_key_still_accepted', host.address)) : null;
  }

  /** Adds or removes the key that this login does not use. */
  private async edit(visit: Visit, credential: Rotating, host: HostRef, action: 'add' | 'remove'): Promise<null> {
    const [own, key] = host.withOtherKey ? [credential.rotation, credential] : [credential, credential.rotation];
    const edit = { actor: THE_SERVICE, host, credential, action, own, keys: [key] };
    await visit(host, (session) => this.authorized.edit(session, edit));
    return null;
  }
}
