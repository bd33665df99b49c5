import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Actor } from '../../kernel/actor.ts';
import type { Caller } from '../../kernel/caller.ts';
import type { Chooser } from '../../kernel/chooser.ts';
import { requireWritten } from '../../kernel/expected-version.ts';
import { error, fail, succeed, type Finding, type Result } from '../../kernel/finding.ts';
import type { HostAddress, HostKeyFingerprint } from '../../kernel/names.ts';
import { conflict, forbidden, notFound } from '../../kernel/refusal.ts';
import { EVERYTHING, type Scope } from '../../kernel/scope.ts';
import { Clock } from '../../kernel/time.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { SSH, type Ssh } from '../../platform/ssh/ssh.ts';
import { Choosers } from './choosers.ts';
import type { HostKey, HostPlace } from './host-key.entity.ts';
import { hostFailure } from './host-session.ts';
import { HostsStore } from './hosts.store.ts';
import { Routes } from './routes.ts';
import { chooserOf } from './rules/chooser.ts';
import type { SshEndpoint } from './rules/ssh-endpoint.ts';
import type { OfferedHostKey } from '../../platform/ssh/host-key.ts';
import { hostKeyValues } from './hosts.schema.ts';

interface HostToRegister extends SshEndpoint {
  readonly credentialId: string;
  /** Given by the user who registers the host, and so trusted. Without it, a user must confirm the key that the host presents. */
  readonly hostKeyFingerprint?: string;
  /** The node that has named this place, if the caller has not. */
  readonly reportedBy?: SshEndpoint | undefined;
  /** If that is known already. */
  readonly chosenBy?: Chooser;
}

const READ_MS = 5_000;
/** The route may have to log in first. */
const ROUTED_READ_MS = 10_000;
const EXPLAINED: readonly string[] = ['ssh_turned_away', 'address_not_allowed'];

/** Decides which host keys are trusted. A key becomes confirmed only through `trust`, or by inheriting from an earlier confirmation. */
@Injectable()
export class HostKeys {
  /** Asking again would cost another connection, which a host may count. */
  private readonly unread = new WeakMap<HostKey, Finding | undefined>();

  constructor(
    private readonly database: Database,
    private readonly hosts: HostsStore,
    private readonly audit: AuditStore,
    private readonly routes: Routes,
    private readonly choosers: Choosers,
    @Inject(SSH) private readonly ssh: Ssh,
    private readonly clock: Clock,
  ) {}

  /**
   * Makes the row for a host's key. Without a given fingerprint, it reads the key that the host presents now, without authenticating.
   * `ReadHostKeys` tries again later if the host is unreachable.
   */
  async prepare(scope: Scope, customerId: string | null, host: HostToRegister): Promise<HostKey> {
    const { credentialId, hostKeyFingerprint: fingerprint = null } = host;
    const place = { customerId, address: host.address, port: host.sshPort, via: host.via ?? null };
    const hostKey: HostKey = {
      id: randomUUIDv7(),
      ...place,
      chosenBy: host.chosenBy ?? (await this.choosers.of(scope, place, host.reportedBy)),
      fingerprint,
      changedTo: null,
      status: 'unconfirmed',
      confirmedAt: null,
      byCustomer: false,
      seenAt: null,
      version: 1,
      createdAt: this.clock.now(),
    };
    if (fingerprint === null) return this.withPresentedKey(hostKey, credentialId);
    return this.requireTrust(scope, hostKey, credentialId);
  }

  /**
   * Confirms a key on the word of a caller. The provider's credentials also open the hosts of other customers, so a customer must not
   * choose the hosts on which they are used.
   * @param credentialId what would log in to the host; null for an arbiter
   */
  async trust(scope: Scope, hostKey: HostKey, credentialId: string | null): Promise<Result<HostKey>> {
    const byCustomer = scope.kind === 'customer';
    if (byCustomer && (await this.needsProvider(credentialId))) return fail(credentialNotOwn(hostKey.address));
    return succeed({ ...hostKey, status: 'confirmed', changedTo: null, confirmedAt: this.clock.now(), byCustomer });
  }

  /** @throws a refusal if `trust` fails */
  async requireTrust(scope: Scope, hostKey: HostKey, credentialId: string | null): Promise<HostKey> {
    const trusted = await this.trust(scope, hostKey, credentialId);
    if (trusted.ok) return trusted.value;
    throw forbidden(credentialNotOwn(hostKey.address));
  }

  /** Whether only the provider's confirmation counts for the hosts of this credential. */
  async needsProvider(credentialId: string | null): Promise<boolean> {
    if (credentialId === null) return true;
    const credential = await this.hosts.findCredential(this.database.read, EVERYTHING, credentialId);
    return credential === null || credential.customerId === null || credential.rotation?.isSeparating === true;
  }

  /** Fills in the key that the host presents. It counts as confirmed if its tunnel has proven it, or if it was last confirmed for this place. */
  async withPresentedKey(hostKey: HostKey, credentialId: string | null): Promise<HostKey> {
    const offered = await this.offeredBy(hostKey, chooserOf(hostKey));
    if (!offered.ok) {
      this.unread.set(hostKey, offered.findings[0]);
      return hostKey;
    }
    const { fingerprint } = offered.value;
    const seen = { ...hostKey, fingerprint, seenAt: this.clock.now() };
    const needsProvider = await this.needsProvider(credentialId);
    // A customer can invite any host, so that is no more than the customer's word.
    if (!needsProvider && fingerprint === (await this.routes.onlyHostKey(hostKey.via)))
      return { ...seen, status: 'confirmed', confirmedAt: seen.seenAt, byCustomer: true };
    const confirmations = await this.hosts.confirmations(this.database.read, hostKey);
    const last = confirmations.find(({ byCustomer }) => !(byCustomer && needsProvider));
    return last?.fingerprint === fingerprint
      ? { ...seen, ...last, status: 'confirmed', confirmedAt: seen.seenAt }
      : seen;
  }

  /**
   * Prepares the key of a host whose place or credential changes. A confirmed key moves with its host, so another machine at the new
   * address gets no login. A customer's confirmation ends when the host gets a credential of the provider.
   * @returns the row for `update`; null if nothing changes
   */
  async prepareChange(scope: Scope, id: string, host: HostToRegister): Promise<HostKey | null> {
    const known = await this.hosts.findHostKey(this.database.read, EVERYTHING, id);
    if (!known) throw notFound('host key');
    const { address, sshPort: port, via = null, credentialId, hostKeyFingerprint: given } = host;
    const staysValid = given === undefined && !(known.byCustomer && (await this.needsProvider(credentialId)));
    const isMoved = address !== known.address || port !== known.port || via !== known.via;
    if (staysValid && !isMoved) return null;
    const isNamed = isMoved || (given !== undefined && scope.kind === 'all');
    const chosenBy = isNamed ? await this.choosers.ofRegistration(scope, known.customerId, host) : chooserOf(known);
    const isKept = staysValid && known.status === 'confirmed';
    const hostKey = isKept ? known : await this.prepare(scope, known.customerId, { ...host, chosenBy });
    return { ...hostKey, id, address, port, via, chosenBy, version: known.version + 1 };
  }

  async update(tx: Transaction, actor: Actor, hostKey: HostKey): Promise<void> {
    const before = await this.hosts.findHostKey(tx, EVERYTHING, hostKey.id);
    requireWritten(await this.hosts.updateHostKey(tx, hostKey, hostKey.version - 1));
    if (hostKey.fingerprint !== null) await this.record(tx, actor, hostKey, before);
  }

  async insert(tx: Transaction, actor: Actor, hostKey: HostKey): Promise<void> {
    await this.hosts.insertHostKey(tx, hostKey);
    if (hostKey.fingerprint !== null) await this.record(tx, actor, hostKey);
  }

  /** The fingerprint that the host presents, or null when it cannot be reached in time. */
  async read(host: HostPlace, chooser: Chooser): Promise<HostKeyFingerprint | null> {
    const offered = await this.offeredBy(host, chooser);
    return offered.ok ? offered.value.fingerprint : null;
  }

  async offeredBy(host: HostPlace, chooser: Chooser): Promise<Result<OfferedHostKey>> {
    try {
      const deadlineMs = host.via === null ? READ_MS : ROUTED_READ_MS;
      const options = { deadlineMs, route: await this.routes.to(host, host.customerId, chooser) };
      return succeed(await this.ssh.readHostKey(host.address as HostAddress, host.port, options));
    } catch (thrown) {
      return fail(hostFailure(thrown));
    }
  }

  /** Why `prepare` could not read this key, if there is more to say than that nothing answers a direct connection; otherwise null. */
  whyUnread(hostKey: HostKey): Finding | null {
    const failure = this.unread.get(hostKey);
    if (!failure) return null;
    const isExplained =
      'setting' in failure.params || 'connections' in failure.params || EXPLAINED.includes(failure.code);
    return hostKey.via !== null || isExplained ? failure : null;
  }

  /**
   * A user confirms the recorded key; or, by naming its fingerprint, a different key that the host presents now, for example after it was
   * reinstalled.
   * @param expected the fingerprint that the user compared on the host
   */
  async confirm({ scope, actor }: Caller, id: string, expected: string | undefined): Promise<HostKey> {
    const known = await this.hosts.findHostKey(this.database.read, scope, id);
    if (!known) throw notFound('host key');
    const renewed = expected === undefined ? null : await this.newKey(known, expected);
    const seen = renewed === null ? known : { ...known, fingerprint: renewed, seenAt: this.clock.now() };
    if (seen.fingerprint === null) throw conflict('host_key_not_seen', { address: seen.address });
    if (expected !== undefined && expected !== seen.fingerprint) throw differs(seen, expected);
    const isUpgraded = known.byCustomer && scope.kind === 'all';
    if (seen.status === 'confirmed' && renewed === null && !isUpgraded) return seen;
    const credentialId = await this.hosts.credentialIdOfHost(this.database.read, id);
    const confirmed = { ...(await this.requireTrust(scope, seen, credentialId)), version: known.version + 1 };
    return this.database.write(async (tx) => {
      const isSameLogin = credentialId === (await this.hosts.credentialIdOfHost(tx, id));
      if (!isSameLogin || !(await this.hosts.updateHostKey(tx, confirmed, known.version)))
        throw conflict('changed_meanwhile', { reason: 'host-key-changed' });
      await this.record(tx, actor, confirmed, known);
      return confirmed;
    });
  }

  /** The expected key, if it is not the recorded one but the one that the host presents now; otherwise null. */
  private async newKey(known: HostKey, expected: string): Promise<string | null> {
    if (known.fingerprint === expected) return null;
    const shown = await this.read(known, chooserOf(known));
    return shown === expected ? shown : null;
  }

  async record(tx: Transaction, actor: Actor, hostKey: HostKey, before: HostKey | null = null): Promise<void> {
    const { id: hostKeyId, customerId, address, port, via, status, byCustomer } = hostKey;
    await this.audit.record(tx, actor, customerId, {
      kind: status === 'confirmed' ? 'host-key.confirmed' : 'host-key.seen',
      values: hostKeyValues(before, hostKey),
      data: {
        hostKeyId,
        address,
        port,
        fingerprint: hostKey.fingerprint ?? '',
        ...(via && { via }),
        ...(byCustomer && { byCustomer }),
      },
    });
  }
}

const differs = ({ address, fingerprint }: HostKey, expected: string) =>
  conflict(error('host_key_differs', address, { presented: fingerprint ?? 'none', expected }));

const credentialNotOwn = (address: string) => error('credential_not_own', address);
