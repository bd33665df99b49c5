import { join } from 'node:path';
import type Sqlite from 'better-sqlite3';
import { MIGRATIONS } from '../../../migrations/migrations.ts';
import { EVERY_MS as CONFORMANCE_MS } from '../../../src/conformance/rules/judge.ts';
import { DAY_MS } from '../../../src/kernel/time.ts';
import { makeKekFile } from '../../../src/platform/config/kek-file.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { Keyring, seal } from '../../../src/platform/crypto/sealing.ts';
import { generateSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { openDatabase } from '../../../src/platform/database/open-database.ts';
import { digestOf, textOf } from '../../../src/votes/store/raw-reading.ts';
import { STOCK_PORT, type Qnetd } from '../../fleet/arbiter.ts';
import type { SimulatedCluster } from '../../fleet/cluster.ts';
import type { SimulatedHost } from '../../fleet/host.ts';
import { openStored } from './measured-service.ts';
import { ReachableFleet } from './reachable-fleet.ts';

export type Value = string | number | Uint8Array | null;
export type Row = Readonly<Record<string, Value>>;
export type Insert = (table: string, row: Row) => void;

const FIRST_PORT = 5410;
const DEVICE = JSON.stringify({ algorithm: 'ffsplit', votes: 1 });

export const inserterOf = (file: Sqlite.Database): Insert => {
  const statements = new Map<string, Sqlite.Statement>();
  return (table, row) => {
    const columns = Object.keys(row);
    const sql = `INSERT INTO ${table} ("${columns.join('", "')}") VALUES (${columns.map(() => '?').join(', ')})`;
    statements.getOrInsertComputed(sql, () => file.prepare(sql)).run(Object.values(row));
  };
};

export const keyringIn = (dataDirectory: string): Keyring => new Keyring(makeKekFile(join(dataDirectory, 'kek')).kek);

/** Writes what the service would have stored about a fleet that it onboarded long ago, and has just seen healthy. */
class Seed {
  readonly #fleet: ReachableFleet;
  readonly #insert: Insert;
  readonly #credentialId: string;
  readonly #now = Date.now();
  /** No check is due before then. The service would take a later time for the result of a wrong clock, and check everything at once. */
  readonly #later = this.#now + CONFORMANCE_MS;

  constructor(fleet: ReachableFleet, insert: Insert, credentialId: string) {
    this.#fleet = fleet;
    this.#insert = insert;
    this.#credentialId = credentialId;
  }

  write(clustersOfCustomer: number): void {
    let customers = 0;
    for (const [at, arbiter] of this.#fleet.arbiters.entries()) {
      const isShared = arbiter.qnetds.has(STOCK_PORT);
      const settings = { name: `arbiter-${at}`, isolation: isShared ? 'shared' : 'per-customer' };
      const arbiter_id = this.#addHost('arbiters', arbiter, { ...settings, version: 1, created_at: 0 });
      this.#addConformance({ subject_id: arbiter_id, kind: 'arbiter', arbiter_id });
      for (const qnetd of arbiter.qnetds.values()) {
        let instance_id: string | undefined;
        const byCustomer = Map.groupBy(qnetd.clusters, (_, index) => Math.floor(index / clustersOfCustomer));
        for (const clusters of byCustomer.values()) {
          const customer_id = this.#addNamed('customers', `customer ${(customers += 1)}`);
          instance_id ??= this.#addQnetd(qnetd, arbiter_id, isShared ? null : customer_id);
          for (const cluster of clusters) this.#addCluster(cluster, instance_id, { customer_id, arbiter_id });
        }
      }
    }
  }

  #addQnetd({ port }: Qnetd, arbiter_id: string, customer_id: string | null): string {
    const id = this.#add('qnetd_instances', { arbiter_id, customer_id, name: 'qnetd', port, state: 'prepared' });
    this.#addRenewal({ id, kind: 'instance', arbiter_id });
    return id;
  }

  #addCluster(cluster: SimulatedCluster, instance_id: string, owners: Row & { readonly customer_id: string }): void {
    const fields = { ...owners, instance_id, kind: 'corosync', state: 'onboarded', device: DEVICE };
    const id = this.#addNamed('clusters', cluster.name, fields);
    this.#addRenewal({ id, kind: 'cluster', ...owners });
    this.#addConformance({ subject_id: id, kind: 'cluster', ...owners });
    const ofCluster = { cluster_id: id, customer_id: owners.customer_id };
    for (const node of cluster.nodes) {
      const node_id = this.#addHost('nodes', node, { ...ofCluster, position: node.id, node_id: node.id });
      const raw = { tools: cluster.readingOf(node) };
      const reading = { at: this.#now, last_at: this.#now, looks: 1, digest: digestOf(raw), raw: textOf(raw) };
      this.#add('readings', { source: 'node', ...ofCluster, node_id, ...reading });
    }
  }

  #addHost(table: string, host: SimulatedHost, row: Row): string {
    const { address, sshPort: port, hostKeyFingerprint: fingerprint } = this.#fleet.placeOf(host);
    const key = { address, port, fingerprint, status: 'confirmed', version: 1, created_at: 0 };
    const login = { ssh_port: port, credential_id: this.#credentialId, host_key_id: this.#add('host_keys', key) };
    const id = this.#add(table, { address, ...login, ...row });
    this.#insert('certificate_scans', { host_id: id, scanned_at: this.#now, seen_at: this.#now, next_at: this.#later });
    return id;
  }

  #addRenewal(subject: Row): void {
    const resting = { state: 'resting', serials: '[]', due_count: 0, rank: 2, window_ms: DAY_MS, failures: 0 };
    this.#insert('renewals', { ...subject, ...resting, look_at: this.#later, version: 1, updated_at: 0 });
  }

  #addConformance(subject: Row): void {
    const result = { state: 'conformant', failed: 0, unseen: 0, checks: '[]' };
    this.#insert('conformance_results', { ...subject, ...result, checked_at: this.#now, next_at: this.#later });
  }

  #addNamed(table: string, name: string, row: Row = {}): string {
    return this.#add(table, { name, folded_name: name, ...row, version: 1, created_at: 0, updated_at: 0 });
  }

  #add(table: string, row: Row): string {
    const id = randomUUIDv7();
    this.#insert(table, { id, ...row });
    return id;
  }
}

/**
 * Starts an onboarded fleet, and writes it into a new data directory. By default there is one arbiter with a qnetd for each customer,
 * and few customers have many clusters: 15 have 30, 150 have 300, and 500 have 3,000.
 * @param clustersOfArbiter if it is given, each arbiter has one qnetd, which its customers share
 */
export const seedFleet = async (
  dataDirectory: string,
  clusters: number,
  { clustersOfCustomer = Math.max(2, Math.ceil(clusters / 500)), clustersOfArbiter = Infinity } = {},
): Promise<ReachableFleet> => {
  const isShared = clustersOfArbiter < Infinity;
  const fleet = await ReachableFleet.start(isShared ? Math.ceil(clusters / clustersOfArbiter) : 1, clusters);
  for (const [at, cluster] of fleet.clusters.entries()) {
    const arbiter = fleet.arbiters[Math.floor(at / clustersOfArbiter)] ?? fleet.arbiter;
    cluster.onboardAt(
      arbiter.qnetdOn(isShared ? STOCK_PORT : FIRST_PORT + Math.floor(at / clustersOfCustomer)).prepare(),
    );
  }
  await (await openDatabase({ url: null, dataDirectory, entities: [], migrations: MIGRATIONS })).close();
  using file = openStored(dataDirectory);
  const insert = inserterOf(file);
  const id = randomUUIDv7();
  const place = { table: 'ssh_credentials', column: 'sealed_private_key', id };
  const sealed_private_key = seal((await generateSshKey('fleet')).privateKey, place, keyringIn(dataDirectory));
  const key = { sealed_private_key, public_key: '', fingerprint: '' };
  insert('ssh_credentials', { id, name: 'fleet', login_user: 'root', ...key, version: 1, created_at: 0 });
  file.transaction(() => new Seed(fleet, insert, id).write(clustersOfCustomer))();
  return fleet;
};
