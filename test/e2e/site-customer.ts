import { expect, vi } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { packetsSentDirectly, type Site } from '../lab/site.ts';
import { treeDiff } from '../lab/tree.ts';
import type { JobView, VoteView } from './client.ts';
import { addJumpHost, callIn, type Access } from './site-access.ts';
import { stepsOf, watched, type World } from './world.ts';

export const PATIENTLY = { timeout: 120_000, interval: 1_000 };

/** A customer whose one cluster stands in a site of the lab. It is reached through its bastion if it has one, or else calls in. */
export class SiteCustomer {
  readonly site: Site;
  readonly nodes: readonly LabHost[];
  readonly customerId: string;
  readonly access: Access;
  clusterId = '';
  readonly #world: World;

  private constructor(world: World, name: string, customerId: string, access: Access) {
    this.#world = world;
    this.site = world.lab.site(name);
    this.nodes = world.lab.cluster(name).nodes;
    this.customerId = customerId;
    this.access = access;
  }

  /** Gives a new customer its own qnetd and a route to its nodes. */
  static async begin(world: World, name: string): Promise<SiteCustomer> {
    const { client, lab } = world;
    const inventory = await world.inventory.another(name);
    const { customerId } = inventory;
    const prepared = await inventory.prepareArbiter('per-customer');
    expect(prepared.state, stepsOf(prepared)).toBe('done');
    const access = lab.site(name).hasBastion
      ? await addJumpHost(client, customerId, lab, name)
      : await callIn(client, customerId, lab.cluster(name).nodes);
    return new SiteCustomer(world, name, customerId, access);
  }

  async register(): Promise<void> {
    const { client, inventory } = this.#world;
    const body = { customerId: this.customerId, arbiterId: inventory.arbiterId, ...this.access };
    this.clusterId = (await client.post<{ id: string }>('/v1/clusters', body)).id;
  }

  /** Does something while every site keeps its quorum and the nodes of the other sites do not change (invariants 1, 33). */
  async guarded<T>(work: () => Promise<T>): Promise<T> {
    const { lab } = this.#world;
    const sites = lab.sites.map(({ name }) => name);
    const strangers = sites.filter((name) => name !== this.site.name).flatMap((name) => lab.cluster(name).nodes);
    const before = await Promise.all(strangers.map(async (node) => ({ node, tree: await node.tree() })));
    const { result } = await watched(this.#world, sites, work);
    for (const { node, tree } of before) expect(treeDiff(tree, await node.tree()), node.name).toEqual([]);
    expect(await packetsSentDirectly(lab.network)).toBe(0);
    return result;
  }

  /** Runs a job that has to succeed. */
  async run(kind: string, options: Record<string, unknown> = {}): Promise<JobView> {
    const job = await this.guarded(() => this.#world.client.run({ kind, clusterId: this.clusterId, options }));
    expect(job.state, stepsOf(job)).toBe('done');
    return job;
  }

  vote(): Promise<VoteView> {
    return this.#world.client.vote(this.clusterId);
  }

  /** Waits until a job could start, which needs a login to every node now, whatever the last reading said. */
  async untilAllowed(kind: string, options: Record<string, unknown> = {}): Promise<void> {
    const body = { kind, clusterId: this.clusterId, options, dryRun: true };
    await vi.waitFor(async () => {
      const plan = await this.#world.client.post('/v1/jobs', body);
      expect(plan, JSON.stringify(plan['findings'])).toMatchObject({ allowed: true });
    }, PATIENTLY);
  }

  /** Waits until the vote is ok by readings that began after this call. */
  async untilOk(): Promise<void> {
    const since = new Date().toISOString();
    await vi.waitFor(async () => {
      const { state, findings, sources } = await this.vote();
      expect(state, JSON.stringify(findings)).toBe('ok');
      expect(sources.filter(({ at }) => at < since)).toEqual([]);
    }, PATIENTLY);
  }
}
