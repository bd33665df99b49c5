import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { CustomersStore } from '../../customers/customers.store.ts';
import type { Actor } from '../../kernel/actor.ts';
import { findFromEarlierAttempt, ownerFor, type Caller } from '../../kernel/caller.ts';
import { requireMatch, requireWritten } from '../../kernel/expected-version.ts';
import { error } from '../../kernel/finding.ts';
import { conflict, invalid, notFound } from '../../kernel/refusal.ts';
import type { Scope } from '../../kernel/scope.ts';
import { Clock } from '../../kernel/time.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { Database, type Session, type Transaction } from '../../platform/database/database.ts';
import { Choosers } from '../hosts/choosers.ts';
import { HostKeys } from '../hosts/host-keys.ts';
import { HostsStore } from '../hosts/hosts.store.ts';
import type { JumpHost } from './jump-host.entity.ts';
import { jumpHostValues, type JumpHostChange, type NewJumpHost } from './jump-hosts.schema.ts';
import { JumpHostsStore } from './jump-hosts.store.ts';

/** The entries of jump hosts. Nothing here logs in to one. */
@Injectable()
export class JumpHosts {
  constructor(
    private readonly database: Database,
    private readonly store: JumpHostsStore,
    private readonly customers: CustomersStore,
    private readonly hosts: HostsStore,
    private readonly hostKeys: HostKeys,
    private readonly choosers: Choosers,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  async require(session: Session, scope: Scope, id: string): Promise<JumpHost> {
    const jumpHost = await this.store.find(session, scope, id);
    if (!jumpHost) throw notFound('jump host');
    return jumpHost;
  }

  async register(caller: Caller, asked: NewJumpHost): Promise<JumpHost> {
    const before = await findFromEarlierAttempt(caller, (scope, id) => this.store.find(this.database.read, scope, id));
    if (before) return before;
    const { scope, actor } = caller;
    const { name, address, sshPort, credentialId } = asked;
    const customerId = ownerFor(caller, asked.customerId ?? undefined);
    if (customerId !== null) await this.customers.require(this.database.read, scope, customerId);
    await this.requireCredential(scope, customerId, credentialId);
    const chosenBy = await this.choosers.ofRegistration(scope, customerId, asked);
    const hostKey = await this.hostKeys.prepare(scope, customerId, { ...asked, chosenBy });
    const jumpHost: JumpHost = {
      id: caller.newResourceId ?? randomUUIDv7(),
      name,
      customerId,
      address,
      sshPort,
      credentialId,
      hostKeyId: hostKey.id,
      version: 1,
      createdAt: this.clock.now(),
    };
    await this.database.write(async (tx) => {
      await this.requireFreeName(tx, scope, jumpHost);
      await this.hostKeys.insert(tx, actor, hostKey);
      await this.store.insert(tx, jumpHost);
      await this.record(tx, actor, 'registered', jumpHost);
    });
    return jumpHost;
  }

  async change(
    { scope, actor }: Caller,
    id: string,
    ifMatch: string | undefined,
    { hostKeyFingerprint, ...change }: JumpHostChange,
  ): Promise<JumpHost> {
    const before = await this.require(this.database.read, scope, id);
    requireMatch(ifMatch, before.version);
    const jumpHost = { ...before, ...change, version: before.version + 1 };
    await this.requireCredential(scope, jumpHost.customerId, jumpHost.credentialId);
    const hostKey = await this.hostKeys.prepareChange(scope, before.hostKeyId, { ...jumpHost, hostKeyFingerprint });
    await this.database.write(async (tx) => {
      await this.requireFreeName(tx, scope, jumpHost);
      requireWritten(await this.store.update(tx, jumpHost, before.version));
      if (hostKey) await this.hostKeys.update(tx, actor, hostKey);
      await this.record(tx, actor, 'changed', jumpHost, before);
    });
    return jumpHost;
  }

  /** For two credentials with the same key, so that the confirmations of the host keys stay valid. */
  async replaceCredential(tx: Transaction, actor: Actor, customerId: string, from: string, to: string): Promise<void> {
    for (const before of await this.store.using(tx, customerId, from)) {
      const jumpHost = { ...before, credentialId: to, version: before.version + 1 };
      requireWritten(await this.store.update(tx, jumpHost, before.version));
      await this.record(tx, actor, 'changed', jumpHost, before);
    }
  }

  async delete({ scope, actor }: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      const jumpHost = await this.require(tx, scope, id);
      requireMatch(ifMatch, jumpHost.version);
      const address = await this.store.anyUser(tx, id);
      if (address !== null) throw conflict('jump_host_in_use', { name: jumpHost.name, address });
      await this.store.delete(tx, id);
      await this.hosts.deleteHostKey(tx, jumpHost.hostKeyId);
      await this.record(tx, actor, 'deleted', jumpHost);
    });
  }

  /** As for nodes, the provider's credential fits every customer, but a customer's token cannot see it. */
  private async requireCredential(scope: Scope, customerId: string | null, id: string): Promise<void> {
    const credential = await this.hosts.findCredential(this.database.read, scope, id);
    if (credential && [null, customerId].includes(credential.customerId)) return;
    const what = customerId === null ? 'SSH credential of the provider' : 'SSH credential of this customer';
    throw invalid(error('reference_not_found', 'credentialId', { what }));
  }

  private async requireFreeName(tx: Transaction, scope: Scope, { id, name, customerId }: JumpHost): Promise<void> {
    const others = await this.store.ofOwner(tx, scope, customerId);
    if (others.some((other) => other.id !== id && other.name.toLowerCase() === name.toLowerCase()))
      throw conflict('jump_host_name_taken', { name });
  }

  private async record(
    tx: Transaction,
    actor: Actor,
    what: 'registered' | 'changed' | 'deleted',
    jumpHost: JumpHost,
    before: JumpHost | null = null,
  ): Promise<void> {
    const { id: jumpHostId, customerId, name, address, sshPort, credentialId } = jumpHost;
    const values = what === 'deleted' ? jumpHostValues(jumpHost, null) : jumpHostValues(before, jumpHost);
    const data = { jumpHostId, name, address, sshPort, credentialId };
    await this.audit.record(tx, actor, customerId, { kind: `jump-host.${what}`, data, values });
  }
}
