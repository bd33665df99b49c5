import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../../audit/audit.store.ts';
import { answer } from '../../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { hostFailure, type HostSession } from '../../../inventory/hosts/host-session.ts';
import { HostsStore } from '../../../inventory/hosts/hosts.store.ts';
import type { HostRef } from '../../../inventory/hosts/reach-hosts.ts';
import type { SshCredential } from '../../../inventory/hosts/ssh-credential.entity.ts';
import type { Actor } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';
import type { Visit } from '../../engine/hosts/host-work.ts';
import type { KeyUser } from './key-users.store.ts';

type Key = Pick<SshCredential, 'publicKey' | 'fingerprint'>;

export interface KeyEdit {
  readonly actor: Actor;
  readonly host: HostRef;
  readonly credential: SshCredential;
  readonly action: 'add' | 'remove' | 'restrict' | 'lift';
  /** Whose keys to change, if not those of the credential's user. */
  readonly user?: string;
  /** The key of this login. An added key gets the options of its line. */
  readonly own: Key;
  /** One to add, or any number to change in one step. */
  readonly keys: readonly Key[];
}

/** Changes which keys a host accepts for a credential's user. */
@Injectable()
export class AuthorizedKeys {
  constructor(
    private readonly database: Database,
    private readonly hosts: HostsStore,
    private readonly audit: AuditStore,
  ) {}

  async credentialOf({ credentialId }: Pick<HostRef, 'credentialId'>): Promise<SshCredential> {
    const credential = await this.hosts.findCredential(this.database.read, EVERYTHING, credentialId);
    if (!credential) throw new Error(`the credential ${credentialId} of a host does not exist`);
    return credential;
  }

  /** @throws SshFailure, HostRefusal */
  async edit(session: HostSession, edit: KeyEdit): Promise<void> {
    const { actor, host, credential, action, own, keys, user = credential.user } = edit;
    const { id: credentialId, customerId } = credential;
    await this.database.write(async (tx) => {
      for (const { fingerprint } of keys) {
        const data = { credentialId, hostId: host.id, address: host.address, action, fingerprint };
        await this.audit.record(tx, actor, customerId, { kind: 'ssh-credential.host-change-begun', data });
      }
    });
    const payload = { PAYLOAD_OWN: own.publicKey, PAYLOAD_KEY: keys.map(({ publicKey }) => publicKey).join('\n') };
    await session.change(SCRIPTS.authorizeKey, { args: [action, user], payload });
  }
}

/** Whether a new login can run a script as root; on a jump host, whether it succeeds. @throws SshFailure if the host cannot tell */
export const accepts = async (visit: Visit, host: HostRef & Partial<Pick<KeyUser, 'kind'>>): Promise<boolean> => {
  const target = { ...host, withNewLogin: true };
  try {
    if (host.kind === 'jump-host') return await visit(target, (session) => session.open().then(() => true));
    return answer(await visit(target, (session) => session.read(SCRIPTS.lookLogin)), 'user') === '0';
  } catch (thrown) {
    if (hostFailure(thrown).code === 'ssh_authentication_failed') return false;
    throw thrown;
  }
};
