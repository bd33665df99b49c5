import { expect } from 'vitest';
import type { MaintenanceWindow } from '../../../client/umpire.ts';
import { Cluster, Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { HOUR_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { ProcessReadings } from '../../../src/votes/evaluate/process-readings.ts';
import { nodeSource, type NewReading, type Source } from '../../../src/votes/store/source.ts';
import { HOSTS, type EventName, type HostName } from '../../fixtures/faults/recording.ts';
import type { AlertsApp } from '../alerts/alerts-app.ts';
import { Playback } from '../alerts/playback.ts';
import { found } from '../alerts/troubled-votes.ts';
import { told } from '../fake-cluster.ts';

export const REBOOT = 'node 2 is shut down';
export const LONG_MS = 10 * HOUR_MS;

/** Gives the cluster of the app the readings that were recorded on real hosts. */
export class PlayedCluster {
  /** The nodes whose maintenance mode is requested. */
  requested: string[] = [];
  /** The hosts that do not answer. */
  silent: HostName[] = [];
  readonly #app: AlertsApp;
  readonly #sources: readonly Source[];

  private constructor(app: AlertsApp, sources: readonly Source[]) {
    this.#app = app;
    this.#sources = sources;
  }

  /** It has been well for a minute. Only the nodes of Proxmox VE have names. */
  static async of(app: AlertsApp, kind: Cluster['kind']): Promise<PlayedCluster> {
    const { clusterId, instanceId, arbiterId } = app;
    await app.database.write(async ({ manager }) => {
      await manager.update(Cluster, { id: clusterId }, { kind });
      for (const nodeId of [1, 2]) {
        const recorded = { address: `192.168.1.1${nodeId}`, name: kind === 'pve' ? `duo-${nodeId}` : null, nodeId };
        await manager.update(Node, { address: `duo-${nodeId}.example` }, recorded);
      }
    });
    const nodes = await app.database.read.manager.find(Node, { order: { nodeId: 'ASC' } });
    const sources: Source[] = [{ kind: 'arbiter', instanceId, arbiterId }, ...nodes.map((node) => nodeSource(node))];
    const cluster = new PlayedCluster(app, sources);
    await cluster.well(60);
    return cluster;
  }

  async read(event: Playback, atMs: number, hosts: readonly HostName[] = HOSTS): Promise<void> {
    const haPause = told(this.requested.map((name) => `maintenance ${name}\n`).join(''));
    const readings = hosts.map((host): NewReading => {
      const tools = this.silent.includes(host) ? null : event.shownBy(host, atMs);
      const ha = host !== 'arbiter' && this.requested.length > 0 && { haPause };
      const raw = tools ? { tools: { ...tools, ...ha } } : { unreachable: found('ssh_connect_timeout', host) };
      return { source: this.#sources[HOSTS.indexOf(host)] ?? expect.fail(), at: this.#app.clock.now(), raw };
    });
    await this.#app.umpire.app.get(ProcessReadings, { strict: false }).run(readings);
  }

  async play(event: Playback, fromMs: number, toMs: number, stepMs = 5 * SECOND_MS): Promise<void> {
    for (let atMs = fromMs; atMs < toMs; atMs += stepMs) {
      this.#app.clock.advance(stepMs);
      await this.read(event, atMs);
      await this.#app.tick('expire-views');
      await this.#app.pass(0);
    }
  }

  async well(seconds: number): Promise<void> {
    for (let second = 0; second < seconds; second += 10)
      await this.play(new Playback(REBOOT, 0), -1, 0, 10 * SECOND_MS);
  }

  lasting(name: EventName, seconds: number, fromSeconds = 0): Promise<void> {
    return this.play(new Playback(name, 0, LONG_MS), fromSeconds * SECOND_MS, (fromSeconds + seconds) * SECOND_MS);
  }

  async request(...names: string[]): Promise<void> {
    this.requested = names;
    await this.well(10);
  }

  async windows(): Promise<MaintenanceWindow[]> {
    return (await this.#app.admin.get('/v1/maintenance-windows').expect(200)).body.items;
  }

  async openWindows(): Promise<MaintenanceWindow[]> {
    return (await this.windows()).filter(({ to }) => Date.parse(to) > this.#app.clock.now());
  }

  /** Those of the open alerts. */
  async rules(): Promise<string[]> {
    return (await this.#app.alerts('?state=open')).map(({ rule }) => rule);
  }
}
