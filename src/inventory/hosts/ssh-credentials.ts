import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import type { Actor } from '../../kernel/actor.ts';
import { demandMatch } from '../../kernel/expected-version.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { Keyring } from '../../platform/crypto/kek.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { seal } from '../../platform/crypto/sealing.ts';
import { Secret } from '../../platform/crypto/secret.ts';
import { generateSshKey, readSshKey, type SshKeyPair } from '../../platform/crypto/ssh-keys.ts';
import { isForeignKeyViolation } from '../../platform/database/constraint.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { ownerFor, type Caller } from '../../kernel/caller.ts';
import { conflict, invalid, notFound } from '../../kernel/refusal.ts';
import type { CredentialChange, NewCredential } from './hosts.schema.ts';
import { HostsStore } from './hosts.store.ts';
import { otherKeyPlace, sealedKeyPlace } from './reach-hosts.ts';
import type { SshCredential } from './ssh-credential.entity.ts';

type Happening = 'changed' | 'deleted' | 'rotation-begun' | 'rotation-cancelled' | 'key-switched' | 'rotation-ended';

/** The SSH logins for hosts. Nothing here touches a host. */
@Injectable()
export class SshCredentials {
  constructor(
    private readonly database: Database,
    private readonly hosts: HostsStore,
    private readonly customers: CustomersStore,
    private readonly audit: AuditStore,
    private readonly keyring: Keyring,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /**
   * Stores the private key sealed. The API only ever returns the public key and its fingerprint.
   * @throws a problem: `invalid_ssh_key` with the reason, or 404 for a customer outside the caller's scope
   */
  async create(caller: Caller, asked: NewCredential): Promise<SshCredential> {
    const customerId = ownerFor(caller, asked.customerId);
    const id = randomUUIDv7();
    const pair = asked.privateKey === undefined ? await generateSshKey(`umpire-${id}`) : given(asked.privateKey);
    const credential: SshCredential = {
      id,
      name: asked.name,
      customerId,
      user: asked.user,
      ...this.keyColumns(id, pair),
      rotation: null,
      sealedOtherKey: null,
      version: 1,
      createdAt: this.clock.now(),
    };
    await this.database.write(async (tx) => {
      if (customerId !== null && !(await this.customers.find(tx, caller.scope, customerId))) throw notFound('customer');
      await this.hosts.insertCredential(tx, credential);
      const { name, user, fingerprint } = credential;
      const data = { credentialId: id, name, user, fingerprint, generated: asked.privateKey === undefined };
      await this.audit.record(tx, caller.actor, customerId, { kind: 'ssh-credential.created', data });
    });
    return credential;
  }

  async change(
    caller: Caller,
    id: string,
    ifMatch: string | undefined,
    { privateKey, ...change }: CredentialChange,
  ): Promise<SshCredential> {
    const key = privateKey === undefined ? null : this.keyColumns(id, given(privateKey));
    return this.database.write(async (tx) => {
      const before = await this.hold(tx, caller, id);
      demandMatch(ifMatch, before.version);
      if (before.rotation && (key || change.user !== undefined)) throw conflict('key_rotation_under_way');
      const after = await this.hosts.changeCredential(tx, before, { ...change, ...key });
      await this.record(tx, caller.actor, 'changed', after);
      return after;
    });
  }

  /** Deletes a credential that no host uses, which the foreign keys check. */
  async delete(caller: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    const deleting = this.database.shred(async (tx) => {
      const credential = await this.hold(tx, caller, id);
      demandMatch(ifMatch, credential.version);
      await this.hosts.deleteCredential(tx, id);
      await this.record(tx, caller.actor, 'deleted', credential);
    });
    await deleting.catch((thrown: unknown) => {
      if (!isForeignKeyViolation(thrown)) throw thrown;
      throw conflict('credential_in_use');
    });
  }

  async hold(tx: Transaction, { scope }: Caller, id: string): Promise<SshCredential> {
    const credential = await this.hosts.holdCredential(tx, scope, id);
    if (!credential) throw notFound('SSH credential');
    return credential;
  }

  keyColumns(id: string, { privateKey, publicKey, fingerprint }: SshKeyPair) {
    return { sealedPrivateKey: seal(privateKey, sealedKeyPlace(id), this.keyring), publicKey, fingerprint };
  }

  sealOther(id: string, { privateKey }: SshKeyPair): string {
    return seal(privateKey, otherKeyPlace(id), this.keyring);
  }

  async record(tx: Transaction, actor: Actor, what: Happening, credential: SshCredential): Promise<void> {
    const { id: credentialId, customerId, name, user, fingerprint, rotation } = credential;
    const data = { credentialId, name, user, fingerprint, otherFingerprint: rotation?.fingerprint ?? null };
    await this.audit.record(tx, actor, customerId, { kind: `ssh-credential.${what}`, data });
  }
}

const given = (privateKey: string): SshKeyPair => {
  const read = readSshKey(new Secret(privateKey), 'privateKey');
  if (read.ok) return read.value;
  throw invalid('invalid_ssh_key', { cause: read.findings[0]?.message }).withFindings(read.findings);
};
