import { setTimeout as wait } from 'node:timers/promises';
import { optionsIn } from '../advice.ts';
import type { Answer, Finding, JobView } from '../client.ts';
import { stepsOf, STRICTNESS, type World } from '../world.ts';
import { expect, vi } from 'vitest';
import type { Interval } from '../../lab/record.ts';
import { Sampler } from '../../lab/sampler.ts';
import type { LivingCluster } from './living-cluster.ts';

type Options = Record<string, unknown>;

/** Refusals whose advice is to wait. */
const PASSING = ['dead_node_online', 'views_differ', 'pve_not_in_step'];

/** Somebody who uses the service for one cluster, does literally what its refusals say, and checks what each job costs. */
export class Operator {
  readonly world: World;
  readonly cluster: LivingCluster;
  id = '';
  /** The refusals that were followed, by their codes. */
  readonly followed: string[] = [];
  readonly totals = { jobs: 0, samples: 0 };

  constructor(world: World, cluster: LivingCluster) {
    this.world = world;
    this.cluster = cluster;
  }

  async register(changes: Options = {}): Promise<void> {
    const { inventory } = this.world;
    this.id = await inventory.register(this.cluster.name, {
      nodes: this.cluster.hosts.map((host) => inventory.nodeOf(host)),
      ...changes,
    });
  }

  /** No node may lose quorum, and none that has the device's vote may lose that (invariant 1). */
  async reconcile(options: Options = {}): Promise<JobView> {
    const { job, gaps } = await this.watch(() => this.run('reconcile', options));
    expect(gaps, stepsOf(job)).toEqual([]);
    return job;
  }

  /** @returns the times for which nodes lost a vote that they had; none may lose quorum */
  async watch(work: () => Promise<JobView>, ending = 'done'): Promise<{ job: JobView; gaps: Interval[] }> {
    const { hosts, labCluster } = this.cluster;
    const sampler = new Sampler([{ ...labCluster, nodes: hosts }]);
    await sampler.start();
    const job = await work();
    const record = await sampler.stop();
    expect(job.state, stepsOf(job)).toBe(ending);
    record.assertNeverInquorate({ ...STRICTNESS, maxGapMs: 5_000 });
    this.totals.jobs += 1;
    this.totals.samples += record.count();
    const gaps = record.withoutDeviceVote().filter(({ node, start }) => start !== record.samples(node)[0]?.at);
    return { job, gaps };
  }

  async run(kind: string, options: Options = {}): Promise<JobView> {
    return this.world.service.client.jobEnd((await this.begin(kind, options)).id, { everyMs: 250 });
  }

  async begin(kind: string, options: Options = {}): Promise<JobView> {
    const patience = performance.now() + 45_000;
    for (let asked = options; ;) {
      const { status, body } = await this.ask(kind, asked);
      if (status === 202) return body;
      const errors = body.findings.filter(({ severity }) => severity === 'error');
      const advised = errors.flatMap((finding) => this.optionsIn(finding));
      const hasWay = advised.length > 0 || errors.every(({ code }) => PASSING.includes(code));
      if (!hasWay || performance.now() > patience) throw new Error(`a dead end: ${JSON.stringify(errors)}`);
      this.followed.push(errors[0]?.code ?? '');
      asked = { ...asked, ...Object.fromEntries(advised) };
      if (advised.length === 0) await wait(2_000);
    }
  }

  async refusal(kind: string, options: Options = {}): Promise<Finding[]> {
    const { status, body } = await this.ask(kind, options);
    expect(status).toBe(409);
    return body.findings.filter(({ severity }) => severity === 'error');
  }

  /** The vote is ok, the records say what is true, and nothing is left to do. */
  async expectHealthy(): Promise<void> {
    const { client } = this.world.service;
    const { name, nodes } = this.cluster;
    const isHealthy = async (): Promise<void> => {
      const { state, findings } = await client.vote(this.id);
      expect(state, JSON.stringify(findings)).toBe('ok');
      // The vote may date from before the last event, but a plan reads the hosts now.
      const plan = await client.post<JobView>('/v1/jobs', { kind: 'reconcile', clusterId: this.id, dryRun: true });
      expect(plan.findings[0], JSON.stringify(plan.findings)).toMatchObject({ code: 'nothing_to_do' });
    };
    // expect.poll does not work in concurrent tests.
    await vi.waitFor(isHealthy, { timeout: 90_000, interval: 1_000 });
    const recorded = await client.get<{ nodes: { nodeId: number }[] }>(`/v1/clusters/${this.id}`);
    expect(recorded).toMatchObject({ name, device: { algorithm: nodes.length % 2 === 0 ? 'ffsplit' : 'lms' } });
    expect(new Set(recorded.nodes.map(({ nodeId }) => nodeId))).toEqual(new Set(nodes.map(({ host }) => host.nodeId)));
  }

  private ask(kind: string, options: Options): Promise<Answer<JobView>> {
    return this.world.service.client.ask<JobView>('POST', '/v1/jobs', { kind, clusterId: this.id, options });
  }

  private optionsIn(finding: Finding): [string, unknown][] {
    const options = optionsIn(finding);
    const { machines, hosts } = this.cluster;
    if ('hostKeys' in options)
      expect(options['hostKeys']).toEqual([machines.find(({ address }) => address === finding.subject)?.fingerprint]);
    if ('deadNodes' in options) expect(hosts.map(({ name }) => name)).not.toContain(finding.subject);
    return Object.entries(options);
  }
}
