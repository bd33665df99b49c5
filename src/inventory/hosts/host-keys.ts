import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../../audit/audit.store.ts';
import type { Actor } from '../../kernel/actor.ts';
import type { Caller } from '../../kernel/caller.ts';
import { demandWritten } from '../../kernel/expected-version.ts';
import { error } from '../../kernel/finding.ts';
import type { HostAddress, HostKeyFingerprint } from '../../kernel/names.ts';
import { conflict, notFound } from '../../kernel/refusal.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import type { Clock } from '../../kernel/time.ts';
import { CLOCK } from '../../platform/clock/clock.ts';
import { randomUUIDv7 } from '../../platform/crypto/random.ts';
import { Database, type Transaction } from '../../platform/database/database.ts';
import { SSH, type Ssh } from '../../platform/ssh/ssh.ts';
import type { HostKey } from './host-key.entity.ts';
import { HostsStore } from './hosts.store.ts';
import type { OfferedHostKey } from '../../platform/ssh/host-key.ts';

interface HostToRegister {
  readonly address: string;
  readonly sshPort: number;
  /** Given by the user who registers the host, and so trusted. Without it, a user must confirm the key that the host presents. */
  readonly hostKeyFingerprint?: string;
}

const READ_MS = 5_000;

@Injectable()
export class HostKeys {
  constructor(
    private readonly database: Database,
    private readonly hosts: HostsStore,
    private readonly audit: AuditStore,
    @Inject(SSH) private readonly ssh: Ssh,
    @Inject(CLOCK) private readonly clock: Clock,
  ) {}

  /**
   * Makes the row for a host's key. Without a given fingerprint, it reads the key that the host presents now, without authenticating.
   * `ReadHostKeys` tries again later if the host is unreachable.
   */
  async prepare(customerId: string | null, host: HostToRegister): Promise<HostKey> {
    const { address, sshPort: port, hostKeyFingerprint: fingerprint = null } = host;
    const now = this.clock.now();
    const hostKey: HostKey = {
      id: randomUUIDv7(),
      customerId,
      address,
      port,
      status: fingerprint === null ? 'unconfirmed' : 'confirmed',
      fingerprint,
      seenAt: null,
      confirmedAt: fingerprint === null ? null : now,
      version: 1,
      createdAt: now,
    };
    return fingerprint === null ? this.withPresentedKey(hostKey) : hostKey;
  }

  /** Fills in the key that the host presents. It counts as confirmed if it is the one last confirmed for this customer and address. */
  async withPresentedKey(hostKey: HostKey): Promise<HostKey> {
    const fingerprint = await this.read(hostKey);
    if (fingerprint === null) return hostKey;
    const seen = { ...hostKey, fingerprint, seenAt: this.clock.now() };
    const isKnown = fingerprint === (await this.hosts.lastConfirmed(this.database.read, hostKey));
    return isKnown ? { ...seen, status: 'confirmed', confirmedAt: seen.seenAt } : seen;
  }

  /**
   * Prepares the key of a host whose address changes. A confirmed key moves with its host, so another machine at the new address gets no
   * login.
   * @returns the row for `update`; null if nothing changes
   */
  async prepareChange(id: string, host: HostToRegister): Promise<HostKey | null> {
    const known = await this.hosts.findHostKey(this.database.read, EVERYTHING, id);
    if (!known) throw notFound('host key');
    const { address, sshPort: port, hostKeyFingerprint: given } = host;
    if (given === undefined && address === known.address && port === known.port) return null;
    const isKept = given === undefined && known.status === 'confirmed';
    const hostKey = isKept ? known : await this.prepare(known.customerId, host);
    return { ...hostKey, id, address, port, version: known.version + 1 };
  }

  async update(tx: Transaction, actor: Actor, hostKey: HostKey): Promise<void> {
    demandWritten(await this.hosts.updateHostKey(tx, hostKey, hostKey.version - 1));
    if (hostKey.fingerprint !== null) await this.record(tx, actor, hostKey);
  }

  async insert(tx: Transaction, actor: Actor, hostKey: HostKey): Promise<void> {
    await this.hosts.insertHostKey(tx, hostKey);
    if (hostKey.fingerprint !== null) await this.record(tx, actor, hostKey);
  }

  /** The fingerprint that the host presents, or null when it cannot be reached in time. */
  async read(host: Pick<HostKey, 'address' | 'port'>): Promise<HostKeyFingerprint | null> {
    return (await this.offeredBy(host))?.fingerprint ?? null;
  }

  async offeredBy({ address, port }: Pick<HostKey, 'address' | 'port'>): Promise<OfferedHostKey | null> {
    try {
      return await this.ssh.readHostKey(address as HostAddress, port, { deadlineMs: READ_MS });
    } catch {
      return null;
    }
  }

  /**
   * A user confirms the recorded key; or, by naming its fingerprint, a different key that the host presents now, for example after it was
   * reinstalled.
   * @param expected the fingerprint that the user compared on the host
   */
  async confirm(caller: Caller, id: string, expected: string | undefined): Promise<HostKey> {
    const renewed = expected === undefined ? null : await this.newKey(caller, id, expected);
    return this.database.write(async (tx) => {
      const known = await this.hosts.findHostKey(tx, caller.scope, id);
      if (!known) throw notFound('host key');
      const now = this.clock.now();
      const seen = renewed === null ? known : { ...known, fingerprint: renewed, seenAt: now };
      if (seen.fingerprint === null)
        throw conflict(
          'host_key_not_seen',
          `${seen.address} has not been reachable yet, so there is no key to confirm.`,
        );
      if (expected !== undefined && expected !== seen.fingerprint) throw differs(seen, expected);
      if (seen.status === 'confirmed' && renewed === null) return seen;
      const confirmed: HostKey = { ...seen, status: 'confirmed', confirmedAt: now, version: known.version + 1 };
      if (!(await this.hosts.updateHostKey(tx, confirmed, known.version)))
        throw conflict('changed_meanwhile', 'The host key has just changed. Read it again.');
      await this.record(tx, caller.actor, confirmed);
      return confirmed;
    });
  }

  /** The expected key, if it is not the recorded one but the one that the host presents now; otherwise null. */
  private async newKey({ scope }: Caller, id: string, expected: string): Promise<string | null> {
    const known = await this.hosts.findHostKey(this.database.read, scope, id);
    if (!known || known.fingerprint === expected) return null;
    const shown = await this.read(known);
    return shown === expected ? shown : null;
  }

  async record(tx: Transaction, actor: Actor, hostKey: HostKey): Promise<void> {
    const { id: hostKeyId, customerId, address, port, status } = hostKey;
    await this.audit.record(tx, actor, customerId, {
      kind: status === 'confirmed' ? 'host-key.confirmed' : 'host-key.seen',
      data: { hostKeyId, address, port, fingerprint: hostKey.fingerprint ?? '' },
    });
  }
}

const differs = ({ address, fingerprint }: HostKey, expected: string) => {
  const message = `${address} presents the key ${fingerprint ?? 'none'}, not ${expected}. Compare them on the host itself: somebody may be intercepting the connection.`;
  return conflict('host_key_differs', message, [error('host_key_differs', address, message)]);
};
