import { createReadStream } from 'node:fs';
import { appendFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';

import type { LabCluster } from './lab.ts';
import type { LabHost } from './host.ts';
import type { NodeSamples } from './record.ts';
import { parseSample, SampleRecord } from './record.ts';
import { until } from './waiting.ts';

const UNIT = 'umpire-lab-sampler.service';

/** The node sees it below /run/umpire-lab. The unit runs, also after a reboot, once this file exists. */
const samplesOf = (node: LabHost): string => join(node.shared, 'sampling');
const sizeOf = async (node: LabHost): Promise<number> => (await stat(samplesOf(node))).size;

/**
 * Watches the quorum of all nodes of some clusters. A unit on each node takes a sample about every 50 ms, from the first watch
 * until the lab goes down, and survives a restart of corosync or the host. Any number of watches can share it.
 */
export class Sampler {
  private readonly clusters: readonly LabCluster[];
  /** Where this watch begins in each node's file. */
  private readonly offsets = new Map<LabHost, number>();
  private startedAt: number | null = null;

  constructor(clusters: readonly LabCluster[]) {
    this.clusters = clusters;
  }

  /**
   * Starts watching; returns once every running node has been sampled.
   * @param everyMs for a long watch of many nodes. Only the first watch of a node can set it
   */
  async start(everyMs?: number): Promise<void> {
    await Promise.all(this.clusters.flatMap(({ nodes }) => nodes.map((node) => this.startOn(node, everyMs))));
    this.startedAt = Date.now();
  }

  /** What has been seen from the start until now; the watch goes on. */
  async record(): Promise<SampleRecord> {
    if (this.startedAt === null) throw new Error('the sampler was not started');
    const end = Date.now();
    const series = await Promise.all(
      this.clusters.flatMap(({ name, nodes }) => nodes.map((node) => this.read(name, node))),
    );
    return new SampleRecord(series, this.startedAt, end);
  }

  /** Ends the watch. */
  async stop(): Promise<SampleRecord> {
    const record = await this.record();
    this.startedAt = null;
    return record;
  }

  private async startOn(node: LabHost, everyMs: number | undefined): Promise<void> {
    if (everyMs !== undefined) await writeFile(`${samplesOf(node)}.interval`, String(everyMs));
    await appendFile(samplesOf(node), '');
    const offset = await sizeOf(node);
    this.offsets.set(node, offset);
    if ((await node.pid()) === null) return;
    await node.run(['systemctl', 'start', UNIT]);
    await until(`${node.name} is watched`, async () => (await sizeOf(node)) > offset, { everyMs: 20 });
  }

  private async read(cluster: string, node: LabHost): Promise<NodeSamples> {
    const written = await text(createReadStream(samplesOf(node), { start: this.offsets.get(node) }));
    const lines = written.split('\n').slice(0, -1);
    return { cluster, node: node.name, samples: lines.map(parseSample).filter((sample) => sample !== null) };
  }
}
