import { Injectable } from '@nestjs/common';
import { In, IsNull, MoreThan, Not, Raw } from 'typeorm';
import { AuditEventRow } from '../../audit/audit-event.entity.ts';
import type { Instant } from '../../kernel/time.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';
import { entityRows, insertRows, lockIfShared, plainRows, rowWhere, updateRow } from '../../platform/database/rows.ts';
import type { Page, PageRequest, Filter } from '../../platform/database/page.ts';
import { covers, ownedBy, type Scope } from '../../kernel/scope.ts';
import { HostKey, type HostPlace } from './host-key.entity.ts';
import { InstallationRow } from './installation.entity.ts';
import { SshCredential } from './ssh-credential.entity.ts';
import { optional } from '../../platform/database/index-choice.ts';
import { listPage } from '../../platform/database/list.ts';
import type { ListFilter } from '../../kernel/list-filter.ts';

/** Every table with a foreign key to credentials. */
const CREDENTIAL_USERS = `SELECT id FROM nodes WHERE credential_id = ? UNION ALL SELECT id FROM arbiters WHERE credential_id = ?
  UNION ALL SELECT id FROM jump_hosts WHERE credential_id = ? LIMIT 1`;

type Confirmation = Pick<HostKey, 'fingerprint' | 'byCustomer'>;

/** SSH credentials and host keys, each within a scope, and the id by which hosts know this installation. */
@Injectable()
export class HostsStore {
  async findCredential(session: Session, scope: Scope, id: string): Promise<SshCredential | null> {
    const credential = await rowWhere(session, SshCredential, { id });
    return credential && covers(scope, credential.customerId) ? credential : null;
  }

  pageOfCredentials(
    session: Session,
    scope: Scope,
    filter: ListFilter,
    request: PageRequest,
  ): Promise<Page<SshCredential>> {
    return listPage(session, { table: SshCredential }, scope, filter, request);
  }

  async insertCredential(tx: Transaction, credential: SshCredential): Promise<void> {
    await insertRows(tx, SshCredential, credential);
  }

  /** Reads the credential and locks it until this transaction ends. */
  holdCredential(tx: Transaction, scope: Scope, id: string): Promise<SshCredential | null> {
    return tx.manager.findOne(SshCredential, { where: { id, ...ownedBy(scope) }, ...lockIfShared(tx) });
  }

  /** The credentials of one customer, or with null those of the MSP. */
  async credentialsOf(session: Session, scope: Scope, customerId: string | null): Promise<SshCredential[]> {
    return covers(scope, customerId)
      ? session.manager.findBy(SshCredential, { customerId: customerId ?? IsNull() })
      : [];
  }

  async credentialIdsOfNodes(session: Session, customerId: string): Promise<string[]> {
    const sql = 'SELECT DISTINCT credential_id AS id FROM nodes WHERE customer_id = ?';
    return (await plainRows<{ id: string }>(session, sql, [customerId])).map(({ id }) => id);
  }

  credentialsInRotation(session: Session): Promise<SshCredential[]> {
    return session.manager.findBy(SshCredential, { sealedOtherKey: Not(IsNull()) });
  }

  /** Those of these keys whose private half the service has, in any credential. */
  async heldAmong<Key extends { readonly fingerprint: string }>(
    session: Session,
    keys: readonly Key[],
  ): Promise<Key[]> {
    const credentials = await session.manager.find(SshCredential, {
      select: { id: true, fingerprint: true, rotation: true },
      where: [
        { fingerprint: In([...new Set(keys.map(({ fingerprint }) => fingerprint))]) },
        { rotation: Not(IsNull()) },
      ],
    });
    const held = new Set(credentials.flatMap(({ fingerprint, rotation }) => [fingerprint, rotation?.fingerprint]));
    return keys.filter(({ fingerprint }) => held.has(fingerprint));
  }

  /** @param held from `holdCredential` */
  async changeCredential(tx: Transaction, held: SshCredential, change: Partial<SshCredential>): Promise<SshCredential> {
    const values = { ...change, version: held.version + 1 };
    await updateRow(tx, SshCredential, { id: held.id }, values);
    return { ...held, ...values };
  }

  async isCredentialUsed(session: Session, id: string): Promise<boolean> {
    return (await plainRows(session, CREDENTIAL_USERS, [id, id, id])).length > 0;
  }

  async deleteCredential(tx: Transaction, id: string): Promise<void> {
    await tx.manager.delete(SshCredential, { id });
  }

  /** The keys that were confirmed for a customer's address on this route, newest first. They come from the audit log, which also remembers deleted hosts. */
  async confirmations(session: Session, { customerId, address, port, via }: HostPlace): Promise<Confirmation[]> {
    // Most events belong to no customer, so the index of kinds is the better one for those.
    const owned = customerId === null ? `customer_id || '' IS NULL AND ${optional('kind')}` : 'customer_id = ?';
    const events = await entityRows(
      session,
      AuditEventRow,
      `WHERE kind = 'host-key.confirmed' AND data LIKE ? AND ${owned} ORDER BY seq DESC`,
      [`%"${address}"%`, ...(customerId === null ? [] : [customerId])],
    );
    return events
      .filter(({ data }) => data['address'] === address && data['port'] === port && (data['via'] ?? null) === via)
      .map(({ data }) => ({ fingerprint: String(data['fingerprint']), byCustomer: data['byCustomer'] === true }));
  }

  /** The credential of the node or the jump host that has this key. null for an arbiter. */
  async credentialIdOfHost(session: Session, hostKeyId: string): Promise<string | null> {
    const sql = `SELECT credential_id AS id FROM nodes WHERE host_key_id = ?
      UNION ALL SELECT credential_id FROM jump_hosts WHERE host_key_id = ?`;
    const [credential] = await plainRows<{ id: string }>(session, sql, [hostKeyId, hostKeyId]);
    return credential?.id ?? null;
  }

  async findHostKey(session: Session, scope: Scope, id: string): Promise<HostKey | null> {
    const hostKey = await rowWhere(session, HostKey, { id });
    return hostKey && covers(scope, hostKey.customerId) ? hostKey : null;
  }

  /** The customer of each registered host that has shown one of these keys, confirmed or not; null for the provider. Takes no scope, because it guards other customers' hosts. */
  async ownersOfKeys(session: Session, fingerprints: readonly string[]): Promise<(string | null)[]> {
    const keys = await session.manager.findBy(HostKey, [
      { fingerprint: In(fingerprints) },
      { changedTo: In(fingerprints) },
    ]);
    return keys.map(({ customerId }) => customerId);
  }

  /** The records of a customer's hosts at this place. The provider's own hosts are left out. */
  async hostKeysAt(session: Session, { customerId, address, port, via }: HostPlace): Promise<HostKey[]> {
    if (customerId === null) return [];
    const keys = await entityRows(session, HostKey, 'WHERE customer_id = ? AND address = ?', [customerId, address]);
    return keys.filter((key) => key.port === port && key.via === via);
  }

  /** The names and addresses at which the server reaches arbiters and their jump hosts, and at which nodes reach arbiters. */
  async addressesOfProvider(session: Session): Promise<string[]> {
    const sql = `SELECT address FROM host_keys WHERE customer_id IS NULL AND via IS NULL
      UNION ALL SELECT COALESCE(vote_address, address) FROM arbiters`;
    return (await plainRows<{ address: string }>(session, sql, [])).map(({ address }) => address);
  }

  /** A key that has changed is listed with the unconfirmed ones. */
  pageOfHostKeys(
    session: Session,
    scope: Scope,
    { status, ...filter }: ListFilter & Filter<HostKey, 'status'>,
    request: PageRequest,
  ): Promise<Page<HostKey>> {
    const isConfirmed = (column: string): string => `(${column} = 'confirmed' AND changed_to IS NULL)`;
    const wanted = status && Raw((column) => `${status === 'confirmed' ? '' : 'NOT '}${isConfirmed(column)}`);
    return listPage(session, { table: HostKey }, scope, filter, request, { other: { status: wanted } });
  }

  /**
   * Host keys that were never read, because the host was unreachable when it was registered.
   * @param after the last id of the previous call, or an empty string
   */
  unreadHostKeys(session: Session, after: string, limit: number): Promise<HostKey[]> {
    const where = { fingerprint: IsNull(), id: MoreThan(after) };
    return session.manager.find(HostKey, { where, order: { id: 'ASC' }, take: limit });
  }

  async insertHostKey(tx: Transaction, hostKey: HostKey): Promise<void> {
    await insertRows(tx, HostKey, hostKey);
  }

  /** @returns false when the row no longer has the version that the change was made on */
  async updateHostKey(tx: Transaction, hostKey: HostKey, expectedVersion: number): Promise<boolean> {
    const { id, customerId: _owner, createdAt: _created, ...change } = hostKey;
    return (await tx.manager.update(HostKey, { id, version: expectedVersion }, change)).affected === 1;
  }

  /** Does nothing if somebody has changed the key meanwhile. The version stays, so that this fails no user's change. */
  async storeChangedTo(tx: Transaction, { id, version }: HostKey, changedTo: string | null): Promise<void> {
    await tx.manager.update(HostKey, { id, version }, { changedTo });
  }

  async deleteHostKey(tx: Transaction, id: string): Promise<void> {
    await tx.manager.delete(HostKey, { id });
  }

  findInstallation(session: Session): Promise<InstallationRow | null> {
    return session.manager.findOneBy(InstallationRow, { key: 'this' });
  }

  insertInstallation(tx: Transaction, id: string, createdAt: Instant): Promise<void> {
    return insertRows(tx, InstallationRow, { key: 'this', id, createdAt });
  }
}
