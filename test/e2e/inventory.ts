import { readFile } from 'node:fs/promises';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';
import type { Client, JobView } from './client.ts';

interface Row {
  readonly id: string;
}

type Isolation = 'shared' | 'per-customer';

export interface InventoryOptions {
  readonly user?: string;
  readonly arbiter?: LabHost;
  readonly arbiterName?: string;
  readonly isolation?: Isolation;
}

/** The lab's hosts as an MSP would register them. */
export class Inventory {
  readonly #client: Client;
  readonly #lab: Lab;
  readonly #user: string;
  #customerId = '';
  #arbiterId = '';
  #mspCredentialId = '';
  #isolation: Isolation = 'shared';

  private constructor(client: Client, lab: Lab, user: string) {
    this.#client = client;
    this.#lab = lab;
    this.#user = user;
  }

  /** Registers a customer, the credentials and an arbiter, the lab's own by default. */
  static async begin(
    client: Client,
    lab: Lab,
    { user = 'root', arbiter = lab.arbiter, arbiterName = 'arbiter', isolation = 'shared' }: InventoryOptions = {},
  ): Promise<Inventory> {
    const inventory = new Inventory(client, lab, user);
    inventory.#customerId = (await client.post<Row>('/v1/customers', { name: 'Example GmbH' })).id;
    inventory.#isolation = isolation;
    inventory.#mspCredentialId = (
      await client.post<Row>('/v1/ssh-credentials', {
        name: 'lab',
        isShared: true,
        user,
        privateKey: await readFile(lab.privateKey, 'utf8'),
      })
    ).id;
    const { address, fingerprint } = arbiter;
    inventory.#arbiterId = (
      await client.post<Row>('/v1/arbiters', {
        name: arbiterName,
        address,
        credentialId: inventory.#mspCredentialId,
        hostKeyFingerprint: fingerprint,
        isolation,
      })
    ).id;
    return inventory;
  }

  /** Another customer of the same arbiter. */
  async another(name: string): Promise<Inventory> {
    const inventory = this.through(this.#client);
    inventory.#customerId = (await this.#client.post<Row>('/v1/customers', { name })).id;
    return inventory;
  }

  /** The same inventory in a service started from a copy of the first one's data. */
  through(client: Client): Inventory {
    const inventory = new Inventory(client, this.#lab, this.#user);
    inventory.#customerId = this.#customerId;
    inventory.#arbiterId = this.#arbiterId;
    inventory.#mspCredentialId = this.#mspCredentialId;
    inventory.#isolation = this.#isolation;
    return inventory;
  }

  get arbiterId(): string {
    return this.#arbiterId;
  }

  get customerId(): string {
    return this.#customerId;
  }

  get credentialId(): string {
    return this.#mspCredentialId;
  }

  /** Prepares the qnetd that all customers share, or this customer's own. */
  prepareArbiter(isolation = this.#isolation): Promise<JobView> {
    const options = isolation === 'shared' ? {} : { customerId: this.#customerId };
    return this.#client.run({ kind: 'prepare-arbiter', arbiterId: this.#arbiterId, options });
  }

  /** @returns the id of the lab's cluster of this name, registered now */
  async register(name: string, changes: Record<string, unknown> = {}): Promise<string> {
    const { pve, nodes } = this.#lab.cluster(name);
    const body = {
      customerId: this.#customerId,
      arbiterId: this.#arbiterId,
      name,
      kind: pve ? 'pve' : 'corosync',
      nodes: nodes.map((node) => this.nodeOf(node)),
      ...changes,
    };
    return (await this.#client.post<Row>('/v1/clusters', body)).id;
  }

  /** The same with a key that Umpire has generated, as a restriction needs. */
  async registerWithOwnKey(name: string): Promise<string> {
    const order = { name, user: 'root', generate: true, customerId: this.#customerId };
    const { id, publicKey } = await this.#client.post<Row & { publicKey: string }>('/v1/ssh-credentials', order);
    const { nodes } = this.#lab.cluster(name);
    for (const node of nodes) await node.run('cat >>/root/.ssh/authorized_keys', { input: `${publicKey}\n` });
    return this.register(name, { nodes: nodes.map((node) => ({ ...this.nodeOf(node), credentialId: id })) });
  }

  nodeOf({ address, fingerprint }: LabHost): Record<string, unknown> {
    return { address, credentialId: this.#mspCredentialId, hostKeyFingerprint: fingerprint };
  }

  onboard(clusterId: string, options: Record<string, unknown> = {}): Promise<JobView> {
    return this.#client.run({ kind: 'onboard', clusterId, options });
  }

  offboard(clusterId: string, options: Record<string, unknown> = {}): Promise<JobView> {
    return this.#client.run({ kind: 'offboard', clusterId, options });
  }
}
