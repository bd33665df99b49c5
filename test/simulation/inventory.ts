import { hash } from 'node:crypto';
import type { HostAddress, HostKeyFingerprint } from '../../src/kernel/names.ts';
import type { Arbiter, Site } from '../quiet/fleet.ts';
import { addressOf } from '../quiet/record.ts';
import { BUNDLE } from './bundle.ts';
import type { Machine } from './model/machine.ts';
import type { Node } from './model/node.ts';
import type { World } from './model/world.ts';
import { randomSourceOf } from './overrides.ts';
import type { SimulatedService } from './simulated-service.ts';
import type { SimulatedSsh } from './simulated-ssh.ts';

const keyOf = ({ name }: Machine) => `SHA256:${hash('sha256', name, 'base64').replace('=', '')}` as HostKeyFingerprint;

/** Registers a fleet over the API, and writes what its jobs would have stored, since the model can run none. */
export class Inventory {
  /** By the name that the command takes. */
  readonly clusterIds = new Map<string, string>();
  /** By their names. */
  readonly arbiterIds = new Map<string, string>();
  readonly #customerIds = new Map<string, string>();
  readonly #world: World;
  readonly #service: SimulatedService;
  readonly #ssh: SimulatedSsh;
  #credentialId = '';

  constructor(world: World, service: SimulatedService, ssh: SimulatedSsh) {
    this.#world = world;
    this.#service = service;
    this.#ssh = ssh;
  }

  async addProvider(arbiters: readonly Arbiter<Machine>[]): Promise<void> {
    this.#credentialId = await this.#create('ssh-credentials', {
      name: 'fleet',
      user: 'root',
      generate: true,
      isShared: true,
    });
    for (const { name, host } of arbiters) {
      this.#ssh.add(host);
      this.arbiterIds.set(
        name,
        await this.#create('arbiters', { name, isolation: 'per-customer', ...this.#loginOf(host) }),
      );
    }
    await this.#create('mail-recipients', { address: addressOf(null) });
  }

  async addSite({ name, customer, cluster, arbiter }: Site): Promise<void> {
    const site = this.#world.site(name);
    const arbiterId = this.arbiterIds.get(arbiter.name);
    const customerId = this.#customerIds.get(customer) ?? (await this.#addCustomer(customer));
    const nodes: object[] = [];
    for (const node of site.nodes) {
      const via = node.tunnel ? await this.#addTunnel(node, customerId) : undefined;
      this.#ssh.add(node, via);
      nodes.push({ ...this.#loginOf(node), via });
    }
    const fields = { customerId, arbiterId, name: site.clusterName, kind: 'corosync', nodes };
    const clusterId = await this.#create('clusters', fields);
    this.clusterIds.set(cluster, clusterId);
    await this.#service.database.write(async ({ manager }) => {
      await manager.update(BUNDLE.QnetdInstance, { arbiterId, customerId }, { state: 'prepared' });
      await manager.update(BUNDLE.Cluster, clusterId, {
        state: 'onboarded',
        device: { algorithm: 'ffsplit', votes: 1 },
      });
      for (const node of site.nodes)
        await manager.update(BUNDLE.Node, { clusterId, address: node.address }, { nodeId: node.id, name: node.name });
    });
  }

  async #addCustomer(name: string): Promise<string> {
    const customerId = await this.#create('customers', { name });
    this.#customerIds.set(name, customerId);
    await this.#create('mail-recipients', { address: addressOf(name), customerId });
    return customerId;
  }

  async #addTunnel(node: Node, customerId: string): Promise<string> {
    const id = randomSourceOf(this.#world.seed, `tunnel of ${node.name}`).uuid();
    await this.#service.database.write(({ manager }) =>
      manager.insert(BUNDLE.Tunnel, {
        id,
        customerId,
        invitationId: id,
        hostname: node.name,
        address: node.address as HostAddress,
        sshPort: 22,
        fingerprint: keyOf(node),
        credentialId: this.#credentialId,
        wasUsed: true,
        version: 1,
        enrolledAt: BUNDLE.instant(Date.now()),
      }),
    );
    return id;
  }

  #loginOf(host: Machine): object {
    return { address: host.address, credentialId: this.#credentialId, hostKeyFingerprint: keyOf(host) };
  }

  async #create(path: string, body: object): Promise<string> {
    return (JSON.parse(await this.#service.ask('POST', path, body)) as { id: string }).id;
  }
}
