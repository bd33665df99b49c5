import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import { EVERY_MS as CONFORMANCE_MS } from '../../../src/conformance/rules/judge.ts';
import { DAY_MS } from '../../../src/kernel/time.ts';
import { Keyring, seal } from '../../../src/platform/crypto/sealing.ts';
import { randomTokenSecret, randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { generateSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { hashToken } from '../../../src/platform/crypto/token-hash.ts';
import { makeKekFile } from '../../../src/platform/config/kek-file.ts';
import { LONGEST_REST_MS } from '../../../src/renewal/rules/progress.ts';
import { digestOf, textOf } from '../../../src/votes/store/raw-reading.ts';
import { told } from '../../unit/corosync/facts/frames.ts';
import { openMigrated } from '../footprint/built.ts';
import { addressOf, nodeTools, NODES_OF_ONE } from '../readings/fleet.ts';
import { register, type RegisteredNode } from '../readings/register.ts';
import type { AgentSeed, HostsPlace } from './messages.ts';
import { arbiterAddress, secondOfDay, sharedQnetdOf, type Layout, type World } from './world.ts';

/**
 * Writes the fleet into a fresh data directory, as if it had been onboarded long ago and each node had been healthy just now. Each
 * instance has an arbiter of its own.
 */
export const seed = async (
  dataDirectory: string,
  layout: Layout,
  hosts: HostsPlace,
  qnetdOf = sharedQnetdOf,
): Promise<void> => {
  const database = await openMigrated(null, dataDirectory);
  const { instances, nodes } = await register(database, layout.clusters, layout.clustersOfInstance);
  await database.close();
  using file = openStored(dataDirectory);
  const keys = await sealedKey(file, dataDirectory);
  file.transaction(() => {
    makeReachable(file, hosts, keys);
    instances.forEach(({ arbiterId }, index) =>
      file.prepare('UPDATE arbiters SET address = ? WHERE id = ?').run(arbiterAddress(index), arbiterId),
    );
    shareOut(file, nodes, layout);
    insertLooks(file, qnetdOf);
    insertDailyLooks(file);
  })();
};

export const openStored = (dataDirectory: string, options: Sqlite.Options = {}): Sqlite.Database & Disposable => {
  const file = new Sqlite(join(dataDirectory, 'umpire.sqlite'), options);
  return Object.assign(file, { [Symbol.dispose]: () => void file.close() });
};

interface SealedKey {
  readonly id: string;
  readonly sealed: string;
}

/** The one login that every host accepts. */
const sealedKey = async (file: Sqlite.Database, dataDirectory: string): Promise<SealedKey> => {
  const { id } = file.prepare('SELECT id FROM ssh_credentials').get() as { id: string };
  const place = { table: 'ssh_credentials', column: 'sealed_private_key', id };
  const keyring = new Keyring(makeKekFile(join(dataDirectory, 'kek')).kek);
  return { id, sealed: seal((await generateSshKey('fleet')).privateKey, place, keyring) };
};

const makeReachable = (file: Sqlite.Database, { port, hostKeyFingerprint }: HostsPlace, key: SealedKey): void => {
  file.prepare('UPDATE ssh_credentials SET sealed_private_key = ? WHERE id = ?').run(key.sealed, key.id);
  file.prepare('UPDATE host_keys SET fingerprint = ?').run(hostKeyFingerprint);
  file.prepare('UPDATE nodes SET ssh_port = ?').run(port);
  file.prepare('UPDATE arbiters SET ssh_port = ?').run(port);
};

/** Assigns each batch of clusters to its own customer. */
const shareOut = (file: Sqlite.Database, nodes: readonly RegisteredNode[], { clustersOfCustomer }: Layout): void => {
  const insert = file.prepare(
    'INSERT INTO customers (id, name, folded_name, version, created_at, updated_at) VALUES (?, ?, ?, 1, 0, 0)',
  );
  const moveCluster = file.prepare('UPDATE clusters SET customer_id = ? WHERE id = ?');
  const moveNodes = file.prepare('UPDATE nodes SET customer_id = ? WHERE cluster_id = ?');
  const clusterIds = [...new Set(nodes.map(({ clusterId }) => clusterId))];
  for (let first = 0; first < clusterIds.length; first += clustersOfCustomer) {
    const customerId = randomUUIDv7();
    const name = `Customer ${first / clustersOfCustomer}`;
    insert.run(customerId, name, name.toLowerCase());
    for (const clusterId of clusterIds.slice(first, first + clustersOfCustomer)) {
      moveCluster.run(customerId, clusterId);
      moveNodes.run(customerId, clusterId);
    }
  }
};

interface NodeRow {
  readonly id: string;
  readonly cluster_id: string;
  readonly customer_id: string;
}

/** In the order of their ids, which is the order of clusters and of nodes in them. */
const nodesOf = (file: Sqlite.Database): (NodeRow & { readonly cluster: number; readonly node: number })[] =>
  (file.prepare('SELECT id, cluster_id, customer_id FROM nodes ORDER BY id').all() as NodeRow[]).map((row, index) => ({
    ...row,
    cluster: Math.floor(index / NODES_OF_ONE),
    node: (index % NODES_OF_ONE) + 1,
  }));

const insertLooks = (file: Sqlite.Database, qnetdOf: World['qnetdOf']): void => {
  const insert = file.prepare(
    "INSERT INTO readings (id, source, cluster_id, customer_id, node_id, at, last_at, looks, digest, raw) VALUES (?, 'node', ?, ?, ?, ?, ?, 1, ?, ?)",
  );
  const now = Date.now();
  for (const { id, cluster_id, customer_id, cluster, node } of nodesOf(file)) {
    const tools = {
      ...nodeTools(cluster, node, 'well', secondOfDay(), qnetdOf(cluster)),
      ownAddresses: told(`${addressOf(cluster, node)}\n`),
    };
    insert.run(randomUUIDv7(), cluster_id, customer_id, id, now, now, digestOf({ tools }), textOf({ tools }));
  }
};

/** The renewal and the conformance of each cluster have been checked, and are next due within their periods. */
const insertDailyLooks = (file: Sqlite.Database): void => {
  const within = (periodMs: number): string => `${Date.now()} + abs(random()) % ${periodMs}`;
  file.exec(`
    INSERT INTO renewals (id, kind, customer_id, arbiter_id, state, serials, due_count, rank, window_ms, look_at, failures, version, updated_at)
      SELECT id, 'cluster', customer_id, arbiter_id, 'resting', '[]', 0, 2, ${DAY_MS}, ${within(LONGEST_REST_MS)}, 0, 1, 0 FROM clusters;
    INSERT INTO conformance_results (subject_id, kind, customer_id, arbiter_id, state, failed, unseen, checks, checked_at, next_at)
      SELECT id, 'cluster', customer_id, arbiter_id, 'conformant', 0, 0, '[]', ${Date.now()}, ${within(CONFORMANCE_MS)} FROM clusters`);
};

/** Gives each node an agent. @returns the agents, in the order of their nodes */
export const grantTokens = (dataDirectory: string): AgentSeed[] => {
  using file = openStored(dataDirectory);
  return file.transaction(() => insertTokens(file))();
};

const insertTokens = (file: Sqlite.Database): AgentSeed[] => {
  const insert = file.prepare(
    'INSERT INTO agent_tokens (id, node_id, cluster_id, customer_id, secret_hash, sequence, created_at) VALUES (?, ?, ?, ?, ?, 0, 0)',
  );
  return nodesOf(file).map(({ id: nodeId, cluster_id: clusterId, customer_id, cluster, node }) => {
    const tokenId = randomUUIDv7();
    const token = `ump_${tokenId}_${randomTokenSecret().reveal()}`;
    insert.run(tokenId, nodeId, clusterId, customer_id, hashToken(token));
    return { cluster, node, nodeId, clusterId, token };
  });
};
