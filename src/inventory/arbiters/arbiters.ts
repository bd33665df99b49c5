import { Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import { requireMatch, requireWritten } from '../../kernel/expected-version.ts';
import { error, warning, type Finding } from '../../kernel/finding.ts';
import { QNETD_PORT } from '../../corosync/qnetd/nss.ts';
import type { Actor } from '../../kernel/actor.ts';
import { Clock } from '../../kernel/time.ts';
import { HostsStore } from '../hosts/hosts.store.ts';
import { HostKeys } from '../hosts/host-keys.ts';
import { Routes } from '../hosts/routes.ts';
import { isSameEndpoint } from '../hosts/rules/ssh-endpoint.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { isUniqueViolation } from '../../platform/database/constraint.ts';
import { createOnce, type Created } from '../../platform/database/create-once.ts';
import { Database, type Session, type Transaction } from '../../platform/database/database.ts';
import { findFromEarlierAttempt, type Caller } from '../../kernel/caller.ts';
import { conflict, forbidden, invalid } from '../../kernel/refusal.ts';
import type { Arbiter } from './arbiter.entity.ts';
import { arbiterValues, type ArbiterChange, type NewArbiter } from './arbiters.schema.ts';
import { ArbitersStore } from './arbiters.store.ts';
import { isStandby, newInstance } from './ensure-instance.ts';
import { DependenciesStore } from './dependencies.store.ts';
import { RecordReplacement } from './record-replacement.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import type { HostKey } from '../hosts/host-key.entity.ts';
import { CheckVoteAddress } from './check-vote-address.ts';
import { voteAddressOf } from './rules/vote-address.ts';
import { nameKey } from '../../kernel/folded.ts';

type ArbiterWithKey = Arbiter & { readonly hostKey: HostKey | null };

/** What a repeated registration must agree with. */
const settingsOf = (entry: ArbiterWithKey) => {
  const { address, voteAddress, sshPort, via, credentialId, isolation, standbyFor, hostKey } = entry;
  // A fingerprint in a request confirms the key, so a key that was only seen is not the same.
  const hostKeyFingerprint = hostKey?.status === 'confirmed' ? hostKey.fingerprint : null;
  return { address, voteAddress, sshPort, via, credentialId, hostKeyFingerprint, isolation, standbyFor };
};

@Injectable()
export class Arbiters {
  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly hosts: HostsStore,
    private readonly hostKeys: HostKeys,
    private readonly routes: Routes,
    private readonly dependencies: DependenciesStore,
    private readonly replacement: RecordReplacement,
    private readonly voteAddresses: CheckVoteAddress,
    private readonly audit: AuditStore,
    private readonly clock: Clock,
  ) {}

  /** Only adds the entry. A `prepare-arbiter` job sets up the host. */
  async register(caller: Caller, asked: NewArbiter): Promise<{ arbiter: Created<Arbiter> }> {
    if (caller.scope.kind === 'customer')
      throw forbidden('forbidden', {
        detail: 'Arbiters belong to the provider. Use a token that is not restricted to one customer.',
      });
    const before = await findFromEarlierAttempt(caller, (scope, id) =>
      this.arbiters.find(this.database.read, scope, id),
    );
    return { arbiter: before ? { ...before, isNew: true } : await this.create(caller, asked) };
  }

  private async create(caller: Caller, asked: NewArbiter): Promise<Created<Arbiter>> {
    await this.requireCredential(caller, asked.credentialId);
    await this.routes.require(asked.via, null);
    const hostKey = await this.hostKeys.prepare(caller.scope, null, { ...asked, address: asked.address.toLowerCase() });
    const { name, address, sshPort, credentialId, standbyFor = null } = asked;
    // A standby gets no shared instance of its own.
    const isolation = standbyFor === null ? asked.isolation : 'per-customer';
    const id = caller.newResourceId ?? randomUUIDv7();
    const arbiter = {
      id,
      name,
      address: address.toLowerCase(),
      voteAddress: asked.voteAddress ?? null,
      sshPort,
      via: hostKey.via,
      credentialId,
      hostKeyId: hostKey.id,
      isolation,
      standbyFor,
      version: 1,
      createdAt: this.clock.now(),
    };
    const registering = this.database.write((tx) =>
      createOnce<ArbiterWithKey>(tx, {
        noun: 'arbiter',
        twins: () => this.entriesCalled(tx, name),
        asked: { ...settingsOf({ ...arbiter, hostKey }), hostKeyFingerprint: asked.hostKeyFingerprint },
        settingsOf,
        insert: () => this.insert(tx, caller.actor, arbiter, hostKey),
      }),
    );
    return registering.catch(explainTakenName(name));
  }

  private async entriesCalled(tx: Transaction, name: string): Promise<ArbiterWithKey[]> {
    const called = (await this.arbiters.all(tx)).filter((one) => nameKey(one.name) === nameKey(name));
    return Array.fromAsync(called, async (arbiter) => ({
      ...arbiter,
      hostKey: await this.hosts.findHostKey(tx, EVERYTHING, arbiter.hostKeyId),
    }));
  }

  private async insert(tx: Transaction, actor: Actor, arbiter: Arbiter, hostKey: HostKey): Promise<ArbiterWithKey> {
    const { id, standbyFor } = arbiter;
    if (standbyFor !== null) await this.requirePlaceBeside(tx, standbyFor, hostKey);
    await this.requireFreeAddress(tx, arbiter);
    await this.hostKeys.insert(tx, actor, hostKey);
    await this.voteAddresses.requireFree(tx, arbiter);
    await this.arbiters.insert(tx, arbiter);
    // Each customer's own instance is created with their first cluster.
    if (arbiter.isolation === 'shared')
      await this.arbiters.insertInstance(tx, newInstance(id, { customerId: null, port: QNETD_PORT }));
    await this.record(tx, actor, null, arbiter);
    return { ...arbiter, hostKey };
  }

  /** Changes only the entry. @returns with a finding for the clusters whose corosync.conf names the previous address */
  async change(
    caller: Caller,
    id: string,
    ifMatch: string | undefined,
    change: ArbiterChange,
  ): Promise<{ arbiter: Arbiter; findings: Finding[] }> {
    const before = await this.arbiters.require(this.database.read, caller.scope, id);
    requireMatch(ifMatch, before.version);
    const { arbiter, save } = await this.draftChange(caller, before, change);
    const changing = this.database.write(async (tx) => {
      const old = await this.dependencies.machineOf(tx, before);
      if (!isSameEndpoint(arbiter, before)) await this.requireFreeAddress(tx, arbiter);
      if (nameKey(arbiter.name) !== nameKey(before.name) && (await this.entriesCalled(tx, arbiter.name)).length > 0)
        throw conflict('name_taken', { name: arbiter.name });
      await save(tx);
      const newAddress = voteAddressOf(arbiter);
      if (arbiter.address === before.address && newAddress === old.address) return [];
      const served = await this.arbiters.onboardedClusterIds(tx, id);
      // With another key as well, it is another machine, and the old one may still vote.
      const isOtherMachine = (change.hostKeyFingerprint ?? old.hostKey) !== old.hostKey;
      if (newAddress === old.address) {
        if (isOtherMachine && served.length > 0) throw conflict('rebuild_needed', { address: newAddress });
        return [];
      }
      await this.voteAddresses.requireFree(tx, arbiter);
      if (isOtherMachine) await this.replacement.run(tx, id, { old, newAddress, isReturn: false });
      return served;
    });
    const clusterIds = await changing.catch(explainTakenName(arbiter.name));
    return { arbiter, findings: clusterIds.length > 0 ? [oldAddressInUse(before, clusterIds)] : [] };
  }

  /** The entry as it would be after a change, and a function that saves it. */
  async draftChange(
    caller: Caller,
    before: Arbiter,
    { hostKeyFingerprint, ...change }: ArbiterChange,
  ): Promise<{ arbiter: Arbiter; save: (tx: Transaction) => Promise<void> }> {
    const arbiter = { ...before, ...change, version: before.version + 1 };
    await this.requireCredential(caller, arbiter.credentialId);
    await this.routes.require(change.via, null);
    const hostKey = await this.hostKeys.prepareChange(caller.scope, before.hostKeyId, {
      ...arbiter,
      hostKeyFingerprint,
    });
    const save = async (tx: Transaction): Promise<void> => {
      requireWritten(await this.arbiters.update(tx, arbiter, before.version));
      if (hostKey) await this.hostKeys.update(tx, caller.actor, hostKey);
      await this.record(tx, caller.actor, before, arbiter);
    };
    return { arbiter, save };
  }

  /** Deletes the entry and its host key. */
  async remove(tx: Transaction, actor: Actor, arbiter: Arbiter): Promise<void> {
    const { id: arbiterId, name, address, credentialId, hostKeyId } = arbiter;
    const data = { arbiterId, name, address, credentialId };
    // First, while it is known whose standby this is.
    await this.audit.record(tx, actor, null, { kind: 'arbiter.deleted', data, values: arbiterValues(arbiter, null) });
    await this.arbiters.delete(tx, arbiterId);
    await this.hosts.deleteHostKey(tx, hostKeyId);
  }

  private record(tx: Transaction, actor: Actor, before: Arbiter | null, after: Arbiter): Promise<void> {
    const { id: arbiterId, name, address, credentialId, voteAddress } = after;
    const data = { arbiterId, name, address, credentialId, ...(voteAddress !== null && { voteAddress }) };
    const kind = before ? 'arbiter.changed' : 'arbiter.registered';
    return this.audit.record(tx, actor, null, { kind, data, values: arbiterValues(before, after) });
  }

  private async requirePlaceBeside(tx: Transaction, id: string, hostKey: HostKey): Promise<void> {
    await this.arbiters.hold(tx, id);
    const arbiter = await this.arbiters.require(tx, EVERYTHING, id);
    if (arbiter.standbyFor !== null) throw isStandby(arbiter.name);
    const present = await this.arbiters.standbyOf(tx, id);
    if (present) throw conflict('standby_exists', { name: present.name });
    const other = await this.onSameHost(tx, hostKey);
    if (other) throw hostTaken(other);
  }

  /** The host key is not compared, because machines that were cloned from one image have the same. */
  private async requireFreeAddress(tx: Transaction, arbiter: Arbiter): Promise<void> {
    const other = await this.onSameHost(tx, { ...arbiter, port: arbiter.sshPort, fingerprint: null }, [arbiter.id]);
    if (other) throw hostTaken(other);
  }

  /** An arbiter with this address, port and route, or with this host key. */
  async onSameHost(
    session: Session,
    { address, port, via, fingerprint }: Pick<HostKey, 'address' | 'port' | 'via' | 'fingerprint'>,
    exceptIds: readonly string[] = [],
  ): Promise<Arbiter | null> {
    for (const other of await this.arbiters.all(session)) {
      const key = await this.hosts.findHostKey(session, EVERYTHING, other.hostKeyId);
      const isSame =
        isSameEndpoint(other, { address, sshPort: port, via }) ||
        (fingerprint !== null && key?.fingerprint === fingerprint);
      if (isSame && !exceptIds.includes(other.id)) return other;
    }
    return null;
  }

  private async requireCredential({ scope }: Caller, id: string): Promise<void> {
    const credential = await this.hosts.findCredential(this.database.read, scope, id);
    if (credential?.customerId !== null) throw invalid(error('credential_not_found', 'credentialId'));
  }
}

export const hostTaken = ({ name }: Arbiter) => conflict('host_taken', { name });

const oldAddressInUse = (before: Arbiter, clusterIds: readonly string[]): Finding =>
  warning('clusters_use_old_address', before.name, { clusterIds, address: voteAddressOf(before) });

const explainTakenName =
  (name: string) =>
  (thrown: unknown): never => {
    if (!isUniqueViolation(thrown)) throw thrown;
    throw conflict('name_taken', { name });
  };
