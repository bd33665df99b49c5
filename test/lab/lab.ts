import { existsSync } from 'node:fs';
import { chmod, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';

import { command } from './command.ts';
import { noteDisturbance, separatedFromPeers } from './disturbances.ts';
import { untilFormed } from './formation.ts';
import { LabHost } from './host.ts';
import { makeLayers } from './layers.ts';
import { claimMachine, labObstacle, nameTaken } from './machine.ts';
import { Network } from './network.ts';
import { defaultLabName, LabPaths } from './paths.ts';
import type { ArbiterKind, ClusterSpec, Layer, PlannedCluster, PlannedHost } from './plan.ts';
import {
  bastionName,
  CONTROLLER_ADDRESS,
  DEFAULT_CLUSTERS,
  hostsOf,
  hostsWithBastion,
  layersOf,
  parseClusterSpec,
  placeClusters,
} from './plan.ts';
import { Power } from './power.ts';
import { describeWait, ProcessorWait } from './processor-wait.ts';
import type { Progress } from './progress.ts';
import { silentProgress } from './progress.ts';
import { startRepository } from './repository.ts';
import { Sampler } from './sampler.ts';
import { emptyHost, fingerprintOf, makeLabKey, seedCluster, seedHost } from './seed.ts';
import { Site } from './site.ts';
import { writeSshFiles } from './ssh-files.ts';
import type { LabState } from './state.ts';
import { allHosts, arbitersOf, readState, writeState } from './state.ts';
import { tearDown } from './teardown.ts';
import { eachOf } from './waiting.ts';
import { watchOver } from './watcher.ts';

export { labObstacle } from './machine.ts';
export { DEFAULT_CLUSTERS } from './plan.ts';

/** Booting more at once gains nothing: each booting host keeps half a core busy. */
const HOSTS_AT_ONCE = 4;

export interface LabOptions {
  /** Defaults to UMPIRE_LAB, or "lab". */
  name?: string;
  /** Such as `duo:2` or `pve:2:pve:bare`. Default: duo:2, quad:4, trio:3, pve:2:pve. */
  clusters?: readonly (string | ClusterSpec)[];
  arbiter?: ArbiterKind;
  /** Whether there is a second arbiter, which no cluster uses. */
  spareArbiter?: boolean;
  /** The names of further hosts that are like the arbiter. */
  otherHosts?: readonly string[];
  /** Whether the lab, once it is up, stays when this process ends. */
  staysUp?: boolean;
  progress?: Progress;
}

/** A cluster of the lab. */
export interface LabCluster {
  name: string;
  pve: boolean;
  nodes: LabHost[];
}

/** A lab that is up: real hosts on a network of their own. */
export class Lab {
  readonly paths: LabPaths;
  readonly network: Network;
  private readonly power: Power;
  private readonly progress: Progress;
  private state: LabState;
  private hosts = new Map<string, LabHost>();
  private stopWatcher: (() => void) | undefined;
  private processorWait: ProcessorWait | undefined;

  private constructor(paths: LabPaths, state: LabState, progress: Progress) {
    this.paths = paths;
    this.network = new Network(paths);
    this.power = new Power(paths, this.network);
    this.state = state;
    this.progress = progress;
  }

  /**
   * Brings a lab up and returns when all of its clusters have formed. Cleans up on failure, and when this process ends.
   * @throws Error if the machine cannot run a lab, or one of this name already exists
   */
  static async up(options: LabOptions = {}): Promise<Lab> {
    const obstacle = labObstacle();
    if (obstacle !== null) throw new Error(obstacle);
    const paths = new LabPaths(options.name ?? defaultLabName());
    const specs = (options.clusters ?? DEFAULT_CLUSTERS).map(asSpec);
    const state: LabState = {
      arbiter: options.arbiter ?? 'fresh',
      hasSpareArbiter: options.spareArbiter ?? false,
      otherHosts: options.otherHosts ?? [],
      clusters: placeClusters(specs),
    };
    const lab = new Lab(paths, state, options.progress ?? silentProgress);
    await lab.claim();
    // The runner of the tests sets this, and reads the result in the log.
    if (process.env['UMPIRE_TESTS']) lab.processorWait = new ProcessorWait(paths);
    try {
      await lab.build();
    } catch (failure) {
      await lab.down();
      throw failure;
    }
    if (options.staysUp) lab.stopWatcher?.();
    return lab;
  }

  /** The running lab of this name. */
  static async attach(name = defaultLabName()): Promise<Lab> {
    const paths = new LabPaths(name);
    const lab = new Lab(paths, readState(paths), silentProgress);
    await lab.makeHosts();
    return lab;
  }

  /** Removes a lab, even an incomplete one; does nothing if there is none. */
  static async down(name = defaultLabName(), progress: Progress = silentProgress): Promise<void> {
    const paths = new LabPaths(name);
    await tearDown(paths, new Network(paths), progress);
  }

  /** Removes the lab without a trace. */
  async down(): Promise<void> {
    const wait = this.processorWait?.stop();
    if (wait) process.stderr.write(`${describeWait(wait)}\n`);
    await Lab.down(this.paths.lab, this.progress);
    this.stopWatcher?.();
  }

  /** @throws Error if there is no such host */
  host(name: string): LabHost {
    const host = this.hosts.get(name);
    if (host === undefined) throw new Error(`there is no host ${name}; there are ${[...this.hosts.keys()].join(', ')}`);
    return host;
  }

  get arbiter(): LabHost {
    return this.host('arbiter');
  }

  /** @throws Error if the lab was made without one */
  get spareArbiter(): LabHost {
    return this.host('spare');
  }

  /** @throws Error if there is no such cluster */
  cluster(name: string): LabCluster {
    const cluster = this.planned(name);
    return { name, pve: cluster.pve, nodes: hostsOf(cluster).map((host) => this.host(host.name)) };
  }

  get clusters(): LabCluster[] {
    return this.state.clusters.map(({ name }) => this.cluster(name));
  }

  /** @throws Error if that cluster is not in a site */
  site(name: string): Site {
    const site = this.sites.find((candidate) => candidate.name === name);
    if (site === undefined) throw new Error(`there is no site ${name}`);
    return site;
  }

  get sites(): Site[] {
    return this.sitesOf(this.state.clusters);
  }

  /** @throws Error if that site has none */
  bastion(site: string): LabHost {
    return this.host(bastionName(site));
  }

  /** All hosts, the arbiter first. */
  get allHosts(): LabHost[] {
    return [...this.hosts.values()];
  }

  /** The SSH key file that logs in to every host as root, umpire (a sudoer) and nosudo. */
  get privateKey(): string {
    return this.paths.privateKey;
  }

  /** Makes a process, and those that it starts, part of the lab: `down` ends them, and `processorSeconds` counts them. */
  async include(pid: number): Promise<void> {
    await writeFile(this.controllerProcesses, String(pid));
  }

  /** The command line that runs `argv` in the controller's network as part of the lab. `down` also removes its temporary files. */
  inside(argv: readonly string[]): string[] {
    const joining = ['sh', '-c', 'echo 0 >"$0" && exec "$@"', this.controllerProcesses];
    return [...joining, 'env', `TMPDIR=${this.paths.temporary}`, ...this.network.inController(argv)];
  }

  /** What the lab's processes have used, including those that have ended (`cpu.stat` in cgroup-v2.rst). */
  async processorSeconds(): Promise<number> {
    const statistics = await readFile(join(this.paths.cgroup, 'cpu.stat'), 'utf8');
    return Number(/^usage_usec (\d+)$/m.exec(statistics)?.[1]) / 1e6;
  }

  /** Separates two groups of hosts; `controller` is the machine from which the product works. */
  async partition(one: readonly string[], other: readonly string[]): Promise<void> {
    const among = (names: readonly string[]): LabHost[] => this.allHosts.filter(({ name }) => names.includes(name));
    for (const node of separatedFromPeers(among(one), among(other))) await noteDisturbance(node);
    await this.network.separate(
      one.map((name) => this.address(name)),
      other.map((name) => this.address(name)),
    );
  }

  /** Ends what `partition` did to the same two groups, and nothing else. */
  async rejoin(one: readonly string[], other: readonly string[]): Promise<void> {
    await this.network.rejoin(
      one.map((name) => this.address(name)),
      other.map((name) => this.address(name)),
    );
  }

  /** Drops all packets from and to a host; its link stays up. */
  async blackHole(name: string): Promise<void> {
    if (this.hosts.has(name)) await noteDisturbance(this.host(name));
    await this.network.swallow(this.address(name));
  }

  /** Makes a host answer TCP to one of its ports with a reset. */
  async refuse(name: string, port: number): Promise<void> {
    await this.network.refuse(name, port);
  }

  /** Undoes every cut, partition, black hole and refusal; with names, the cuts and refusals of those hosts and sites only. */
  async heal(names?: readonly string[]): Promise<void> {
    if (names === undefined) await this.network.flush();
    for (const site of this.sites) if (names?.includes(site.name) ?? true) await site.restoreManagement();
    for (const [port] of await this.network.ports()) {
      if (names !== undefined && !names.includes(port)) continue;
      await this.network.setPort(port, 'up');
      if (this.hosts.has(port)) await this.network.acceptAll(port);
    }
  }

  /** A sampler that watches the quorum of all nodes of these clusters, or of every cluster. */
  sampler(clusterNames = this.state.clusters.map(({ name }) => name)): Sampler {
    return new Sampler(clusterNames.map((name) => this.cluster(name)));
  }

  /** Gives an arbiter, or all nodes of a cluster, a fresh disk, and boots them again. */
  async reset(name: string): Promise<void> {
    const arbiter = arbitersOf(this.state).find((host) => host.name === name);
    const cluster = arbiter === undefined ? this.planned(name) : undefined;
    const planned = [arbiter ?? [], cluster === undefined ? [] : hostsOf(cluster)].flat();
    await eachOf(planned, HOSTS_AT_ONCE, (host) => this.host(host.name).powerOff());
    for (const host of planned) await emptyHost(this.paths, host);
    await this.boot(planned);
    if (cluster !== undefined) await untilFormed(this.cluster(name).nodes);
  }

  /** Adds a cluster to the running lab and waits until it has formed. */
  async addCluster(spec: string | ClusterSpec): Promise<LabCluster> {
    const [cluster] = placeClusters([asSpec(spec)], this.state.clusters);
    if (cluster === undefined) throw new Error('no cluster given');
    this.state = { ...this.state, clusters: [...this.state.clusters, cluster] };
    await this.prepare([cluster], hostsWithBastion(cluster));
    await this.boot(hostsWithBastion(cluster));
    await untilFormed(this.cluster(cluster.name).nodes);
    await writeState(this.paths, this.state);
    return this.cluster(cluster.name);
  }

  /** Cuts the power of a cluster's nodes and forgets them. */
  async removeCluster(name: string): Promise<void> {
    const planned = hostsWithBastion(this.planned(name));
    await eachOf(planned, HOSTS_AT_ONCE, (host) => this.host(host.name).powerOff());
    for (const host of planned) await rm(this.paths.host(host.name), { recursive: true });
    for (const site of this.sitesOf([this.planned(name)])) await site.remove();
    this.state = { ...this.state, clusters: this.state.clusters.filter((cluster) => cluster.name !== name) };
    await writeState(this.paths, this.state);
    await this.makeHosts();
    await writeSshFiles(this.paths, allHosts(this.state));
  }

  private get controllerProcesses(): string {
    return join(this.paths.cgroup, 'controller/cgroup.procs');
  }

  /** The watcher comes first, so that the lab is never without one. It must not get the name of somebody else's lab. */
  private async claim(): Promise<void> {
    if (existsSync(this.paths.run)) throw new Error(nameTaken(this.paths));
    this.stopWatcher = watchOver(this.paths.lab);
    try {
      await claimMachine(this.paths);
    } catch (failure) {
      this.stopWatcher();
      throw failure;
    }
  }

  private async build(): Promise<void> {
    await command(['mount', '-t', 'tmpfs', '-o', 'mode=755', `umpire-lab-${this.paths.lab}`, this.paths.run]);
    await mkdir(this.paths.cgroupMount);
    await command(['mount', '-t', 'cgroup2', 'cgroup2', this.paths.cgroupMount]);
    await mkdir(dirname(this.controllerProcesses), { recursive: true });
    await mkdir(this.paths.temporary);
    await chmod(this.paths.temporary, 0o1777);
    await this.network.create();
    await makeLabKey(this.paths);
    await startRepository(this.paths, this.network);
    const hosts = allHosts(this.state);
    await this.prepare(this.state.clusters, hosts);
    this.progress(`${hosts.length} hosts prepared`);
    await this.boot(hosts);
    this.progress(`${hosts.length} hosts booted`);
    await Promise.all(this.clusters.map(({ nodes }) => untilFormed(nodes)));
    this.progress(`clusters formed: ${this.clusters.map(({ name }) => name).join(', ')}`);
    await writeState(this.paths, this.state);
  }

  private async prepare(clusters: readonly PlannedCluster[], hosts: readonly PlannedHost[]): Promise<void> {
    for (const host of hosts) await makeLayers(this.paths, this.layers(host), this.progress);
    for (const cluster of clusters) await seedCluster(this.paths, cluster);
    for (const site of this.sitesOf(clusters)) await site.create();
    await eachOf(hosts, HOSTS_AT_ONCE, (host) => seedHost(this.paths, host));
    await this.makeHosts();
    await writeSshFiles(this.paths, allHosts(this.state));
  }

  private async makeHosts(): Promise<void> {
    const hosts = new Map<string, LabHost>();
    for (const host of allHosts(this.state)) {
      const fingerprint = await fingerprintOf(this.paths, host.name);
      const { paths, network, power } = this;
      hosts.set(host.name, new LabHost(host, { paths, network, power, layers: this.layers(host), fingerprint }));
    }
    this.hosts = hosts;
  }

  private async boot(hosts: readonly PlannedHost[]): Promise<void> {
    await eachOf(hosts, HOSTS_AT_ONCE, (host) => this.host(host.name).powerOn());
  }

  private layers(host: PlannedHost): Layer[] {
    return layersOf(host, this.state.arbiter);
  }

  private planned(name: string): PlannedCluster {
    const cluster = this.state.clusters.find((candidate) => candidate.name === name);
    if (cluster === undefined) throw new Error(`there is no cluster ${name}`);
    return cluster;
  }

  private sitesOf(clusters: readonly PlannedCluster[]): Site[] {
    return clusters.filter(({ site }) => site !== undefined).map((cluster) => new Site(cluster, this.network));
  }

  private address(name: string): string {
    if (name === 'controller') return CONTROLLER_ADDRESS;
    const { address, site } = this.host(name);
    if (site !== undefined) throw new Error(`${name} shares its address with hosts of other sites; cut it instead`);
    return address;
  }
}

function asSpec(spec: string | ClusterSpec): ClusterSpec {
  return typeof spec === 'string' ? parseClusterSpec(spec) : spec;
}
