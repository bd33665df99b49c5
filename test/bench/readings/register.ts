import type { Database } from '../../../src/platform/database/database.ts';
import { addressOf, nameOf, NODES_OF_ONE } from './fleet.ts';

export interface RegisteredNode {
  readonly id: string;
  readonly clusterId: string;
  readonly customerId: string;
  readonly address: string;
}
interface RegisteredInstance {
  readonly id: string;
  readonly arbiterId: string;
}

const id = (kind: number, number: number): string =>
  `00000000-0000-7000-8000-${String(kind).padStart(2, '0')}${String(number).padStart(10, '0')}`;

/** Registers onboarded two-node clusters for one customer, with the given number on each instance. */
export const register = async (database: Database, clusters: number, clustersOfOne: number) => {
  const instances: RegisteredInstance[] = [];
  const nodes: RegisteredNode[] = [];
  const device = JSON.stringify({ algorithm: 'ffsplit', votes: 1 });
  const customerId = id(1, 1);
  await database.write(async ({ manager }) => {
    const run = (sql: string, ...values: unknown[]) => manager.query(sql, values);
    await run(
      'INSERT INTO customers (id, name, version, created_at, updated_at) VALUES (?, ?, 1, 0, 0)',
      customerId,
      'c',
    );
    await run(
      "INSERT INTO ssh_credentials (id, name, login_user, sealed_private_key, public_key, fingerprint, version, created_at) VALUES (?, 'c', 'root', '', '', '', 1, 0)",
      id(2, 1),
    );
    await run(
      "INSERT INTO host_keys (id, address, port, status, version, created_at) VALUES (?, 'h', 22, 'confirmed', 1, 0)",
      id(3, 1),
    );
    for (let i = 0; i < clusters / clustersOfOne; i += 1) {
      const instance = { id: id(5, i), arbiterId: id(4, i) };
      await run(
        "INSERT INTO arbiters (id, name, address, ssh_port, credential_id, host_key_id, isolation, version, created_at) VALUES (?, ?, 'a', 22, ?, ?, 'shared', 1, 0)",
        instance.arbiterId,
        `arbiter-${i}`,
        id(2, 1),
        id(3, 1),
      );
      await run(
        "INSERT INTO qnetd_instances (id, arbiter_id, name, port, state) VALUES (?, ?, 'i', 5403, 'prepared')",
        instance.id,
        instance.arbiterId,
      );
      instances.push(instance);
    }
    for (let c = 0; c < clusters; c += 1) {
      const instance = instances[Math.floor(c / clustersOfOne)];
      if (!instance) throw new Error('no instance');
      await run(
        "INSERT INTO clusters (id, customer_id, arbiter_id, instance_id, name, folded_name, kind, state, device, version, created_at, updated_at) VALUES (?, ?, ?, ?, ?, ?, 'corosync', 'onboarded', ?, 1, 0, 0)",
        id(6, c),
        customerId,
        instance.arbiterId,
        instance.id,
        nameOf(c),
        nameOf(c),
        device,
      );
      for (let n = 1; n <= NODES_OF_ONE; n += 1) {
        const node = { id: id(7, c * NODES_OF_ONE + n), clusterId: id(6, c), customerId, address: addressOf(c, n) };
        await run(
          'INSERT INTO nodes (id, cluster_id, customer_id, position, address, ssh_port, credential_id, host_key_id, node_id) VALUES (?, ?, ?, ?, ?, 22, ?, ?, ?)',
          node.id,
          node.clusterId,
          customerId,
          n,
          node.address,
          id(2, 1),
          id(3, 1),
          n,
        );
        nodes.push(node);
      }
    }
  });
  return { instances, nodes };
};
