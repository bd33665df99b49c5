import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { ClustersStore } from '../../../src/inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { plus, SECOND_MS, type Instant } from '../../../src/kernel/time.ts';
import { EvaluatedClusters } from '../../../src/votes/evaluate/evaluated-clusters.ts';
import { ProcessReadings } from '../../../src/votes/evaluate/process-readings.ts';
import type { RawReading } from '../../../src/votes/store/raw-reading.ts';
import { nodeSource, type NewReading, type Source } from '../../../src/votes/store/source.ts';
import {
  HOSTS,
  RECORDING_FILE,
  type FaultRecording,
  type HostName,
  type RecordedFault,
} from '../../fixtures/faults/recording.ts';
import type { Chance } from '../audit/seeded.ts';
import type { AlertsApp } from './alerts-app.ts';
import { found } from './troubled-votes.ts';

export const RECORDING = JSON.parse(readFileSync(RECORDING_FILE, 'utf8')) as FaultRecording;

/** The default intervals of the regular readings. */
const EVERY_SECONDS: Readonly<Record<HostName, number>> = { arbiter: 5, 'duo-1': 60, 'duo-2': 60 };
/** A reading waits up to this long before it begins, and again before it is stored. */
const LONGEST_DELAY_MS = 2 * SECOND_MS;
const TIMEOUT_MS = 8 * SECOND_MS;
/** How long a replay goes on after the last change of a host. */
const AFTERMATH_MS = 30 * SECOND_MS;

/** Feeds a recorded fault to a service whose only cluster is `duo`. Chance decides when each host is read, and how late that arrives. */
export class Replay {
  readonly #app: AlertsApp;
  readonly #fault: RecordedFault;
  readonly #chance: Chance;
  readonly #sources: readonly Source[];
  readonly #begun: Instant;
  /** At most one for each host. */
  readonly #underWay = new Map<HostName, NewReading>();

  private constructor(app: AlertsApp, fault: RecordedFault, chance: Chance, sources: readonly Source[]) {
    this.#app = app;
    this.#fault = fault;
    this.#chance = chance;
    this.#sources = sources;
    this.#begun = app.clock.now();
  }

  static async of(app: AlertsApp, fault: RecordedFault, chance: Chance): Promise<Replay> {
    const clusters = app.umpire.app.get(ClustersStore, { strict: false });
    const cluster = (await clusters.find(app.database.read, EVERYTHING, app.clusterId)) ?? expect.fail('no cluster');
    const { instanceId, arbiterId } = cluster;
    const nodes = cluster.nodes.toSorted((a, b) => a.address.localeCompare(b.address)).map((node) => nodeSource(node));
    return new Replay(app, fault, chance, [{ kind: 'arbiter', instanceId, arbiterId }, ...nodes]);
  }

  /** From a healthy cluster through the fault, until every alert has had time to end. */
  async run(): Promise<void> {
    await this.#readAll(-1);
    const phases = HOSTS.map((host) => this.#chance.below(EVERY_SECONDS[host]));
    const endMs = Math.max(...HOSTS.map((host) => this.#fault.hosts[host].at(-1)?.fromMs ?? 0)) + AFTERMATH_MS;
    for (let second = 0; second * SECOND_MS < endMs; second += 1) {
      for (const [index, host] of HOSTS.entries()) if (second % EVERY_SECONDS[host] === phases[index]) this.#ask(host);
      this.#app.clock.advance(SECOND_MS);
      await this.#storeArrived();
      await this.#evaluate();
    }
    for (const seconds of [1, 200, 200]) {
      this.#app.clock.advance(seconds * SECOND_MS);
      await this.#readAll(Infinity);
      await this.#evaluate();
    }
  }

  #ask(host: HostName): void {
    if (this.#underWay.has(host)) return;
    const askedAt = plus(this.#app.clock.now(), this.#chance.below(LONGEST_DELAY_MS));
    const raw = this.#shownBy(host, askedAt - this.#begun);
    const at = plus(askedAt, 'unreachable' in raw ? TIMEOUT_MS : this.#chance.below(LONGEST_DELAY_MS));
    this.#underWay.set(host, { source: this.#sourceOf(host), askedAt, at, raw });
  }

  async #storeArrived(): Promise<void> {
    const { app } = this.#app.umpire;
    const arrived = [...this.#underWay].filter(([, { at }]) => at <= this.#app.clock.now());
    for (const [host, reading] of arrived.toSorted(([, a], [, b]) => a.at - b.at)) {
      this.#underWay.delete(host);
      await app.get(ProcessReadings, { strict: false }).run([reading]);
      // As in `WatchVotes`, a reading of the arbiter has the nodes of an unhealthy cluster read too.
      if (host === 'arbiter' && app.get(EvaluatedClusters, { strict: false }).claimCheck(this.#app.clusterId))
        for (const node of HOSTS.slice(1)) this.#ask(node);
    }
  }

  #readAll(sinceMs: number): Promise<void> {
    const at = this.#app.clock.now();
    const readings = HOSTS.map((host) => ({ source: this.#sourceOf(host), at, raw: this.#shownBy(host, sinceMs) }));
    return this.#app.umpire.app.get(ProcessReadings, { strict: false }).run(readings);
  }

  #evaluate(): Promise<void> {
    return this.#app.tick('evaluate-alerts', 'update-incidents');
  }

  #sourceOf(host: HostName): Source {
    return this.#sources[HOSTS.indexOf(host)] ?? expect.fail(`${host} is not registered`);
  }

  #shownBy(host: HostName, sinceMs: number): RawReading {
    const sections = this.#fault.hosts[host].findLast(({ fromMs }) => fromMs <= sinceMs)?.sections;
    if (!sections) return { unreachable: found('ssh_connect_timeout', host) };
    const outputOf = (index: number) => RECORDING.outputs[index] ?? expect.fail(`there is no output ${index}`);
    return { tools: Object.fromEntries(Object.entries(sections).map(([name, index]) => [name, outputOf(index)])) };
  }
}
