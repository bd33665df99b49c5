import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { UnexpectedAnswer, type Client, type JobView } from '../e2e/client.ts';
import { untilFormed } from '../lab/formation.ts';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';
import { CONTROLLER_ADDRESS } from '../lab/plan.ts';
import type { NodeSamples } from '../lab/record.ts';
import type { Sampler } from '../lab/sampler.ts';
import { PROJECT } from '../machine/build.ts';
import { RedisServer } from '../unit/platform/queue/redis-server.ts';
import { subjectOf } from './cell.ts';
import { DataDirectory } from './data-directory.ts';
import { FaultyService } from './faulty.ts';
import type { Base } from './base.ts';
import { KINDS, wayBetween, type JobKindRow, type Shape, type Stage } from './kinds.ts';
import { snapshotOf, type Snapshot } from './snapshot.ts';

/** The sampler starts a new file after this many trials, because its record is always read in full. */
const TRIALS_PER_RECORD = 8;
/** The service treats a new qnetd as flapping for ten seconds, or for a minute if systemd had to restart it. */
export const SETTLES_MS = 75_000;
/** The lab's network is private, so a lane's service can listen on this port plus its cluster's number. */
const FIRST_PORT = 8_750;

/** One cluster, or the arbiter, with a service of its own: cells run on it one after another. */
export class Lane {
  readonly shape: Shape;
  readonly name: string;
  /** The cluster's current stage; null if a cell left it in an unknown state. */
  stage: Stage | null;
  readonly #lab: Lab;
  readonly #base: Base;
  readonly #data: DataDirectory;
  readonly #sampler: Sampler | null;
  readonly #expected = new Map<Stage, Snapshot>();
  #looked: Snapshot | null = null;
  #service: FaultyService | null = null;
  #redis: RedisServer | null = null;
  #trials = 0;

  private constructor(lab: Lab, base: Base, name: string, shape: Shape, data: DataDirectory) {
    this.#lab = lab;
    this.#base = base;
    this.name = name;
    this.shape = shape;
    this.#data = data;
    this.stage = shape.nodes === 0 ? 'fresh' : 'plain';
    this.#sampler = shape.nodes === 0 ? null : lab.sampler([name]);
  }

  /**
   * @param name the name of a fresh lab cluster or of an arbiter
   * @param base the service's data before any cell
   */
  static async open(lab: Lab, base: Base, name: string, shape: Shape): Promise<Lane> {
    const data = await DataDirectory.make();
    await data.become(base.data);
    const lane = new Lane(lab, base, name, shape, data);
    await lane.#sampler?.start();
    if (lane.stage) lane.#expected.set(lane.stage, await lane.look());
    return lane;
  }

  async close(): Promise<void> {
    await this.#sampler?.stop();
    await this.#service?.process.stop();
    await this.#redis?.stop();
    await this.#data[Symbol.asyncDispose]();
  }

  get hosts(): LabHost[] {
    return this.shape.nodes === 0 ? [this.#lab.host(this.name)] : this.#lab.cluster(this.name).nodes;
  }

  /** The service, with or without a Redis queue. Starts it unless it is already running that way. */
  async service({ redis = false } = {}): Promise<FaultyService> {
    const isSo = this.#service?.process.alive && (this.#redis !== null) === redis;
    if (this.#service && isSo) return this.#service;
    await this.#service?.process.stop();
    if (!redis) {
      await this.#redis?.stop();
      this.#redis = null;
    } else this.#redis ??= await RedisServer.start();
    this.#service = await FaultyService.start({
      dataDirectory: this.#data.path,
      // Agents on nodes need a stable address that is reachable from outside.
      listenOn: { host: '0.0.0.0', port: this.#port },
      env: this.#redis ? { REDIS_URL: this.#redis.url } : {},
    });
    return this.#service;
  }

  get redis(): RedisServer | null {
    return this.#redis;
  }

  get client(): Client {
    if (!this.#service) throw new Error('the service of this lane was not started');
    return this.#service.process.client;
  }

  get clusterId(): string | null {
    return this.#base.clusterIds.get(this.name) ?? null;
  }

  /** The body that asks for a job of this kind here. */
  async jobOf({ kind, asks = kind, on, options, needsNextCa }: JobKindRow): Promise<Record<string, unknown>> {
    const target = on === 'arbiter' ? { arbiterId: this.#base.arbiterId } : { clusterId: this.clusterId };
    const reportTo = `http://${CONTROLLER_ADDRESS}:${this.#port}`;
    const nextCaId = needsNextCa ? await nextCaOf(this.client, this.#base.arbiterId) : '';
    return {
      kind: asks,
      ...target,
      options: options({ reportTo, nextCaId, customerId: this.#base.customerId }),
    };
  }

  subjectOf(part: string): string {
    return subjectOf(part, this.name, this.nodeAddresses);
  }

  get nodeAddresses(): string[] {
    return this.shape.nodes === 0 ? [] : this.hosts.map(({ address }) => address);
  }

  get #port(): number {
    return FIRST_PORT + Number(this.hosts[0]?.address.split('.')[2]);
  }

  /** Runs a line of shell, if there is one, on every host. */
  async run(line: string | undefined): Promise<void> {
    if (line === undefined) return;
    this.#looked = null;
    await Promise.all(this.hosts.map((host) => host.run(line)));
  }

  /** A snapshot of the hosts, cached until something is done to them. */
  async look(): Promise<Snapshot> {
    return (this.#looked ??= await snapshotOf(this.hosts));
  }

  /** The reference snapshot of a stage: the initial state, or what the first job without a fault left. */
  async expected(stage: Stage): Promise<Snapshot> {
    const known = this.#expected.get(stage);
    if (known) return known;
    const back = this.stage;
    await this.bring(stage);
    const seen = await this.look();
    this.#expected.set(stage, seen);
    if (back) await this.bring(back);
    return seen;
  }

  /** How many jobs it takes to bring the cluster to a stage; more than any path if only fresh disks lead there. */
  distanceTo(stage: Stage): number {
    return this.#wayTo(stage)?.length ?? KINDS.length;
  }

  /** Brings the cluster to a stage: with jobs if possible, otherwise with fresh disks and the base data. */
  async bring(stage: Stage): Promise<void> {
    if (this.#wayTo(stage) === null) await this.#makeNew();
    const way = this.#wayTo(stage);
    if (way === null) throw new Error(`no jobs lead from ${this.stage ?? 'nowhere'} to ${stage}`);
    for (const row of way) {
      await (await this.service({ redis: this.#redis !== null })).order({ kind: 'forget' });
      const job = await this.carried(row);
      if (job.state !== 'done') throw new Error(`${row.kind} of ${this.name} without a fault: ${told(job)}`);
      this.stage = row.to;
    }
  }

  #wayTo(stage: Stage): readonly JobKindRow[] | null {
    return this.stage === null ? null : wayBetween(this.stage, stage);
  }

  /** Runs a job of this kind to its end. */
  async carried(row: JobKindRow): Promise<JobView> {
    return this.client.jobEnd((await this.ask(row)).id);
  }

  /** Requests a job of this kind. It may rightly be refused until the previous fault's effects have settled. */
  async ask(row: JobKindRow): Promise<JobView> {
    this.#looked = null;
    const until = Date.now() + SETTLES_MS;
    for (;;) {
      const answer = await this.client.ask('POST', '/v1/jobs', await this.jobOf(row));
      if (answer.status === 202) return answer.body as unknown as JobView;
      if (answer.status !== 409 || Date.now() > until) throw new UnexpectedAnswer('POST', '/v1/jobs', answer);
      await new Promise((resolve) => setTimeout(resolve, 500));
    }
  }

  /** Gives the hosts fresh disks and stops the service. The next one starts from the base data. */
  async #makeNew(): Promise<void> {
    this.#looked = null;
    await this.#service?.process.kill();
    this.#service = null;
    await this.#redis?.stop();
    this.#redis = null;
    // Disconnect cleanly: after a power cut, qnetd keeps the name reserved for several seconds.
    await Promise.all(
      this.hosts.map(async (host) => {
        if ((await host.pid()) !== null) await host.run('systemctl stop corosync-qdevice', { allowFailure: true });
      }),
    );
    await this.#lab.reset(this.name);
    if (this.shape.nodes > 0) await untilFormed(this.hosts);
    // The data is older, so the arbiter would rightly refuse its fencing numbers.
    if (this.clusterId !== null)
      await this.#lab.arbiter.run(['rm', '-f', `/run/umpire/cluster-${this.clusterId}.fence`]);
    await this.#data.become(this.#base.data);
    this.stage = this.shape.nodes === 0 ? 'fresh' : 'plain';
  }

  /** What the sampler has seen of each node since then. */
  async seen(): Promise<NodeSamples[]> {
    if (!this.#sampler) return [];
    const record = await this.#sampler.record();
    return record.nodes.map((node) => ({ cluster: this.name, node, samples: record.samples(node) }));
  }

  /** Keeps what the service has logged, beside the results. */
  async keepLog(title: string): Promise<void> {
    const directory = join(PROJECT, 'test-results', 'faults');
    await mkdir(directory, { recursive: true });
    await writeFile(join(directory, `${title.replaceAll('/', ' ')}.log`), this.#service?.process.log ?? '');
  }

  /** To be called before each trial. */
  async beginTrial(): Promise<void> {
    this.#trials += 1;
    if (this.#trials % TRIALS_PER_RECORD !== 0) return;
    await this.#sampler?.stop();
    await this.#sampler?.start();
  }
}

/** The second generation of the arbiter's CA, from a rollover that was started while work was blocked and then aborted. */
const nextCaOf = async (client: Client, arbiterId: string): Promise<string> => {
  const { items } = await client.get<{ items: { id: string; generation: number }[] }>('/v1/authorities');
  const there = items.find(({ generation }) => generation === 2);
  if (there) return there.id;
  await client.post('/v1/freeze', { reason: 'the next CA is made' });
  const asked = { kind: 'ca-rollover', arbiterId, reason: 'a next CA' };
  const { id, rollover } = await client.post<{ id: string; rollover: { toCaId: string } }>('/v1/campaigns', asked);
  await client.post(`/v1/campaigns/${id}/abort`);
  const { headers } = await client.ask('GET', '/v1/freeze');
  await client.ask('DELETE', '/v1/freeze', undefined, { 'if-match': headers.get('etag') ?? '' });
  return rollover.toCaId;
};

const told = ({ state, finding }: JobView): string => `${state} ${finding?.message ?? ''}`;
