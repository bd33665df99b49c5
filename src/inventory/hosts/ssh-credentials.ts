import { Injectable, type OnModuleInit } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import { Customers } from '../../customers/customers.ts';
import type { Actor } from '../../kernel/actor.ts';
import { requireMatch } from '../../kernel/expected-version.ts';
import { nameKey } from '../../kernel/folded.ts';
import { Clock } from '../../kernel/time.ts';
import { Keyring, seal } from '../../platform/crypto/sealing.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { generateSshKey, type SshKeyPair } from '../../platform/crypto/ssh-keys.ts';
import { isForeignKeyViolation } from '../../platform/database/constraint.ts';
import { alreadyExists, createOnce, lockCreation, type Created } from '../../platform/database/create-once.ts';
import { Database, type Session, type Transaction } from '../../platform/database/database.ts';
import { findFromEarlierAttempt, ownerFor, type Caller } from '../../kernel/caller.ts';
import { conflict, notFound } from '../../kernel/refusal.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { checkCredential } from './check-credential.ts';
import { credentialValues, type CredentialChange, type NewCredential } from './hosts.schema.ts';
import { HostsStore } from './hosts.store.ts';
import { otherKeyPlace, ReachHosts, sealedKeyPlace } from './reach-hosts.ts';
import { automaticName, commentFor, isAutomatic, isGenerated, preferred } from './rules/default-credential.ts';
import type { SshCredential } from './ssh-credential.entity.ts';
import type { ChangedValues } from '../../audit/rules/values.ts';

type Asker = Pick<Caller, 'scope' | 'actor'>;
type Wanted = Pick<SshCredential, 'name' | 'customerId' | 'user'> & Pick<NewCredential, 'privateKey' | 'isShared'>;
type Happening = 'changed' | 'deleted' | 'rotation-begun' | 'rotation-cancelled' | 'key-switched' | 'rotation-ended';

/** The SSH logins for hosts. Nothing here touches a host. */
@Injectable()
export class SshCredentials implements OnModuleInit {
  constructor(
    private readonly database: Database,
    private readonly hosts: HostsStore,
    private readonly customers: CustomersStore,
    private readonly entries: Customers,
    private readonly audit: AuditStore,
    private readonly keyring: Keyring,
    private readonly reach: ReachHosts,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.entries.beforeDelete(
      (tx, actor, customerId) => this.deleteAutomatic(tx, actor, customerId),
      (session, customerId) => this.automaticOf(session, customerId),
    );
  }

  /**
   * Stores the private key sealed. The API only ever returns the public key and its fingerprint.
   * @throws a problem: `invalid_ssh_key` with the reason, 404 for a customer outside the caller's scope, 409 `already_exists`
   */
  async create(caller: Caller, asked: NewCredential): Promise<Created<SshCredential>> {
    const before = await findFromEarlierAttempt(caller, (scope, id) =>
      this.hosts.findCredential(this.database.read, scope, id),
    );
    if (before) return { ...before, isNew: true };
    const customerId = ownerFor(caller, asked.customerId);
    const credential = await this.draft({ ...asked, customerId }, caller.newResourceId ?? undefined);
    const { user, isShared, generate } = asked;
    return this.database.write(async (tx) => {
      if (customerId !== null) await this.customers.require(tx, caller.scope, customerId);
      return createOnce(tx, {
        noun: 'SSH credential',
        twins: () => this.twinsOf(tx, credential),
        asked: { user, isShared, generate, privateKey: generate ? undefined : credential.fingerprint },
        settingsOf: (twin) => ({ ...twin, generate: isGenerated(twin), privateKey: twin.fingerprint }),
        insert: () => this.insert(tx, caller.actor, credential),
      });
    });
  }

  /** Those of the same owner with the same name, oldest first. */
  private async twinsOf(tx: Transaction, { name, customerId }: Wanted): Promise<SshCredential[]> {
    const all = await this.hosts.credentialsOf(tx, EVERYTHING, customerId);
    return all.filter((one) => nameKey(one.name) === nameKey(name)).toSorted((a, b) => a.id.localeCompare(b.id));
  }

  /**
   * The customer's own credential for this user. It is generated if there is none.
   * @throws a problem: 404 for a customer outside the caller's scope
   */
  async ofCustomer({ scope, actor }: Asker, customerId: string, user = 'root'): Promise<SshCredential> {
    const find = async (session: Session) =>
      preferred(await this.hosts.credentialsOf(session, scope, customerId), user);
    const known = await find(this.database.read);
    if (known) return known;
    const customer = await this.customers.require(this.database.read, scope, customerId);
    const credential = await this.draft({ name: automaticName(user, customer.name), customerId, user });
    return this.database.write(async (tx) => {
      // Two requests at once must get the same key.
      if (!(await this.customers.hold(tx, customerId))) throw notFound('customer');
      return (await find(tx)) ?? this.insert(tx, actor, credential);
    });
  }

  /**
   * What a customer's new hosts may get if no credential is named, best first: its own, the provider's that its nodes already use, and
   * the shared ones. No other key may open them (invariant 51).
   */
  async candidatesFor({ scope }: Pick<Caller, 'scope'>, customerId: string): Promise<SshCredential[][]> {
    const { read } = this.database;
    const ofProvider = await this.hosts.credentialsOf(read, scope, null);
    const usedIds = await this.hosts.credentialIdsOfNodes(read, customerId);
    return [
      await this.hosts.credentialsOf(read, scope, customerId),
      ofProvider.filter(({ id }) => usedIds.includes(id)),
      ofProvider.filter(({ isShared }) => isShared),
    ];
  }

  /** The best candidate, or else a new key for this customer alone. @param user without it, any user, but root first */
  async defaultFor(asker: Asker, customerId: string, user?: string): Promise<SshCredential> {
    await this.customers.require(this.database.read, asker.scope, customerId);
    const [found] = (await this.candidatesFor(asker, customerId)).flatMap((some) => preferred(some, user) ?? []);
    return found ?? this.ofCustomer(asker, customerId, user);
  }

  /** A credential of the customer with the same user and key as the provider's. The caller must begin its rotation. */
  async copyFor(
    tx: Transaction,
    actor: Actor,
    source: SshCredential,
    { customerId, customerName }: { readonly customerId: string; readonly customerName: string },
  ): Promise<SshCredential> {
    const id = randomUUIDv7();
    const usual = automaticName(source.user, customerName);
    // A fleet file tells a customer's credentials apart by their names.
    const isTaken = (await this.twinsOf(tx, { ...source, name: usual, customerId })).length > 0;
    const name = isTaken ? `${usual} (${id.slice(-6)})` : usual;
    const publicKey = source.publicKey.replace(commentFor(source.id), commentFor(id));
    const key = this.keyColumns(id, { ...source, publicKey, privateKey: this.reach.privateKey(source) });
    return this.insert(tx, actor, { ...source, ...key, id, name, customerId, version: 1, createdAt: this.clock.now() });
  }

  async change(
    caller: Caller,
    id: string,
    ifMatch: string | undefined,
    { privateKey, ...change }: CredentialChange,
  ): Promise<SshCredential> {
    return this.database.write(async (tx) => {
      await lockCreation(tx, 'SSH credential');
      const before = await this.hold(tx, caller, id);
      requireMatch(ifMatch, before.version);
      const pair = checkCredential(before.customerId, { ...change, privateKey });
      const key = pair && this.keyColumns(id, pair);
      const twins = await this.twinsOf(tx, { ...before, ...change });
      // Duplicates that are stored already can still be edited.
      if (twins[0] && twins.every((twin) => twin.id !== id)) throw alreadyExists('SSH credential', twins[0], []);
      if (before.rotation && (key || change.user !== undefined)) throw conflict('key_rotation_under_way');
      const after = await this.hosts.changeCredential(tx, before, { ...change, ...key });
      await this.record(tx, caller.actor, 'changed', after, credentialValues(before, after));
      return after;
    });
  }

  /** Deletes a credential that no host uses, which the foreign keys check. */
  async delete(caller: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    const deleting = this.database.shred(async (tx) => {
      const credential = await this.hold(tx, caller, id);
      requireMatch(ifMatch, credential.version);
      await this.hosts.deleteCredential(tx, id);
      await this.record(tx, caller.actor, 'deleted', credential, credentialValues(credential, null));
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

  async record(
    tx: Transaction,
    actor: Actor,
    what: Happening,
    credential: SshCredential,
    values?: ChangedValues,
  ): Promise<void> {
    const { id: credentialId, customerId, name, user, isShared, fingerprint, rotation } = credential;
    const data = { credentialId, name, user, isShared, fingerprint, otherFingerprint: rotation?.fingerprint ?? null };
    await this.audit.record(tx, actor, customerId, { kind: `ssh-credential.${what}`, data, values });
  }

  private async draft(
    { name, customerId, user, privateKey, isShared = false }: Wanted,
    id: string = randomUUIDv7(),
  ): Promise<SshCredential> {
    const pair = checkCredential(customerId, { isShared, privateKey }) ?? (await generateSshKey(commentFor(id)));
    return {
      id,
      name,
      customerId,
      isShared,
      user,
      ...this.keyColumns(id, pair),
      rotation: null,
      sealedOtherKey: null,
      version: 1,
      createdAt: this.clock.now(),
    };
  }

  private async insert(tx: Transaction, actor: Actor, credential: SshCredential): Promise<SshCredential> {
    await this.hosts.insertCredential(tx, credential);
    const { id: credentialId, customerId, name, user, isShared, fingerprint } = credential;
    const data = { credentialId, name, user, isShared, fingerprint, generated: isGenerated(credential) };
    await this.audit.record(tx, actor, customerId, {
      kind: 'ssh-credential.created',
      data,
      values: credentialValues(null, credential),
    });
    return credential;
  }

  /** Nobody has asked for these, so they must not keep their customer from being deleted. */
  private async deleteAutomatic(tx: Transaction, actor: Actor, customerId: string): Promise<void> {
    for (const credential of await this.automaticOf(tx, customerId)) {
      await this.hosts.deleteCredential(tx, credential.id);
      await this.record(tx, actor, 'deleted', credential, credentialValues(credential, null));
    }
  }

  private async automaticOf(session: Session, customerId: string): Promise<SshCredential[]> {
    return (await this.hosts.credentialsOf(session, EVERYTHING, customerId)).filter(isAutomatic);
  }
}
