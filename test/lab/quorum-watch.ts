import { disturbancesOf } from './disturbances.ts';
import type { LabCluster } from './lab.ts';
import { isCausedByTests, lossesIn } from './losses.ts';
import { Sampler } from './sampler.ts';

/** Watches clusters across many tests, for losses of quorum that the tests have not caused. */
export class QuorumWatch {
  private readonly samplers = new Map<string, Sampler>();
  private readonly evaluated = new Set<string>();
  private testStart = Date.now();

  /**
   * Begins to watch the clusters that are new to it, and ends a test.
   * @returns a message for each such loss since the last call
   */
  async check(clusters: readonly LabCluster[]): Promise<string[]> {
    const { testStart } = this;
    this.testStart = Date.now();
    return (await Promise.all(clusters.map((cluster) => this.checkCluster(cluster, testStart)))).flat();
  }

  private async checkCluster(cluster: LabCluster, testStart: number): Promise<string[]> {
    const record = await (await this.samplerOf(cluster)).record();
    const disturbances = await disturbancesOf(cluster.nodes);
    const losses = lossesIn(record).filter(({ message }) => !this.evaluated.has(message));
    for (const { message } of losses) this.evaluated.add(message);
    return losses
      .filter((loss) => !isCausedByTests(loss, record, { disturbances, testStart }))
      .map(({ message }) => message);
  }

  private async samplerOf(cluster: LabCluster): Promise<Sampler> {
    const known = this.samplers.get(cluster.name);
    if (known !== undefined) return known;
    const sampler = new Sampler([cluster]);
    await sampler.start();
    this.samplers.set(cluster.name, sampler);
    return sampler;
  }
}
