import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { answer } from '../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import { hostFailure } from '../../inventory/hosts/host-session.ts';
import type { HostRef } from '../../inventory/hosts/reach-hosts.ts';
import type { KeyRotation, SshCredential } from '../../inventory/hosts/ssh-credential.entity.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { error, type Finding } from '../../kernel/finding.ts';
import { Database } from '../../platform/database/database.ts';
import type { Visit } from '../../changes/host-work.ts';
import { KeyUsersStore, type KeyUser } from './key-users.store.ts';
import { ProveGroup } from './prove-group.ts';

export type Rotating = SshCredential & { readonly rotation: KeyRotation };

const GROUPS_AT_ONCE = 16;

/** Carries out one phase of a key rotation on hosts. Repeating it does no harm. */
@Injectable()
export class ExchangeKeys {
  constructor(
    private readonly database: Database,
    private readonly users: KeyUsersStore,
    private readonly proof: ProveGroup,
    private readonly audit: AuditStore,
  ) {}

  /** @returns a finding for each host that is not done */
  async run(visit: Visit, credential: Rotating, hosts: readonly KeyUser[], ended: AbortSignal): Promise<Finding[]> {
    const { rotation, user } = credential;
    const needed = await this.users.groupsNeeding(this.database.read, rotation.fingerprint, user);
    const exchange = async (host: KeyUser): Promise<Finding | null> => {
      if (rotation.phase === 'installing') return this.install(visit, credential, host);
      return needed.has(host.groupId) ? stillNeeded(host) : this.remove(visit, credential, host);
    };
    const findings: Finding[] = [];
    const groups = Map.groupBy(hosts, ({ groupId }) => groupId).entries();
    const takeGroups = async () => {
      for (const [groupId, group] of groups) {
        // A cancellation only takes the new key away again.
        const obstacle = rotation.phase === 'withdrawing' ? null : await this.proof.obstacle(groupId, ended);
        // The hosts of a group take turns, because they may write to the same file.
        for (const host of group) {
          const finding = obstacle ?? (await exchange(host).catch(hostFailure));
          if (finding) findings.push({ ...finding, params: { ...finding.params, hostId: host.id } });
        }
      }
    };
    await Promise.all(Array.from({ length: GROUPS_AT_ONCE }, takeGroups));
    return findings;
  }

  /** Logs in with one key to add the second. Only a login with the second counts, so a person may also have added it. */
  private async install(visit: Visit, credential: Rotating, host: HostRef): Promise<Finding | null> {
    const failure = await this.edit(visit, credential, host, 'add').catch(hostFailure);
    const isAccepted = await accepts(visit, { ...host, withOtherKey: !host.withOtherKey });
    return isAccepted ? null : (failure ?? notAccepted(host));
  }

  /** The key that goes is removed through a login with the key that stays, so this cannot lock the service out. */
  private async remove(visit: Visit, credential: Rotating, host: HostRef): Promise<Finding | null> {
    const withOther = { ...host, withOtherKey: true };
    // The host may have been registered, or restored from a snapshot, since the new key was installed.
    const failure = (await accepts(visit, host)) ? null : await this.install(visit, credential, withOther);
    // A cancellation must be able to end although the credential never worked on this host.
    if (failure)
      return failure.code === 'ssh_authentication_failed' && credential.rotation.phase === 'withdrawing'
        ? null
        : failure;
    await this.edit(visit, credential, host, 'remove');
    return (await accepts(visit, withOther)) ? stillAccepted(host) : null;
  }

  /** Adds or removes the key that this login does not use. */
  private edit(visit: Visit, credential: Rotating, host: HostRef, action: 'add' | 'remove'): Promise<null> {
    const { id: credentialId, customerId, user, rotation } = credential;
    const [own, key] = host.withOtherKey ? [rotation, credential] : [credential, rotation];
    const data = { credentialId, hostId: host.id, address: host.address, action, fingerprint: key.fingerprint };
    return visit(host, async (session) => {
      await this.database.write((tx) =>
        this.audit.record(tx, THE_SERVICE, customerId, { kind: 'ssh-credential.host-change-begun', data }),
      );
      const payload = { PAYLOAD_OWN: own.publicKey, PAYLOAD_KEY: key.publicKey };
      await session.change(SCRIPTS.authorizeKey, { args: [action, user], payload });
      return null;
    });
  }
}

/** Whether a new login can run a script as root. @throws SshFailure if the host cannot tell */
const accepts = async (visit: Visit, host: HostRef): Promise<boolean> => {
  try {
    return answer(await visit(host, (session) => session.read(SCRIPTS.lookLogin)), 'user') === '0';
  } catch (thrown) {
    if (hostFailure(thrown).code === 'ssh_authentication_failed') return false;
    throw thrown;
  }
};

const notAccepted = ({ address }: HostRef): Finding => error('new_key_refused', address);

const stillAccepted = ({ address }: HostRef): Finding => error('old_key_still_accepted', address);

const stillNeeded = ({ address }: HostRef): Finding => error('old_key_still_needed', address);
