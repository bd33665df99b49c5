import { expect } from 'vitest';
import { ClustersStore } from '../../../src/inventory/clusters/clusters.store.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { HOUR_MS, plus, SECOND_MS, type Instant } from '../../../src/kernel/time.ts';
import { EvaluatedClusters } from '../../../src/votes/evaluate/evaluated-clusters.ts';
import { ProcessReadings } from '../../../src/votes/evaluate/process-readings.ts';
import type { RawReading } from '../../../src/votes/store/raw-reading.ts';
import { nodeSource, type NewReading, type Source } from '../../../src/votes/store/source.ts';
import { VoteStateRow } from '../../../src/votes/store/vote.entity.ts';
import { UnreachableHosts } from '../../../src/votes/watch/watch-votes.ts';
import { HOSTS, type HostName } from '../../fixtures/faults/recording.ts';
import type { Chance } from '../audit/seeded.ts';
import type { AlertsApp } from './alerts-app.ts';
import type { Playback } from './playback.ts';
import { found } from './troubled-votes.ts';

const NODES = HOSTS.slice(1);
/** The default intervals of the regular readings. */
const EVERY_SECONDS: Readonly<Record<HostName, number>> = { arbiter: 5, 'duo-1': 60, 'duo-2': 60 };
/** A reading waits up to this long before it begins, and again before it is stored. */
const LONGEST_DELAY_MS = 2 * SECOND_MS;
const TIMEOUT_MS = 8 * SECOND_MS;
/** A node gives up its tunnel after 30 s of silence, and calls in again within 9 s (`enrol.sh`). */
const TUNNEL_RETURNS_MS = 39 * SECOND_MS;
/** How long a replay goes on after the last change of a host, at least and at most. */
const AFTERMATH_MS = { least: 15 * SECOND_MS, most: 180 * SECOND_MS };

/**
 * Feeds recorded events to a service whose only cluster is `duo`. Chance decides when each host is read, how late that arrives, and
 * whether the nodes call in. Everything after the reading is the service's own work.
 */
export class Replay {
  readonly #app: AlertsApp;
  readonly #events: readonly [Playback, ...Playback[]];
  readonly #chance: Chance;
  readonly #sources: readonly Source[];
  readonly #begun: Instant;
  /** For each host, how long after a break of the line its tunnel returns; null if the nodes are reached directly. */
  readonly #tunnelDelays: readonly number[] | null;
  readonly #unreachable = new UnreachableHosts();
  /** At most one for each host. */
  readonly #underWay = new Map<HostName, NewReading>();

  private constructor(app: AlertsApp, events: readonly [Playback, ...Playback[]], chance: Chance, sources: Source[]) {
    this.#app = app;
    this.#events = events;
    this.#chance = chance;
    this.#sources = sources;
    this.#begun = app.clock.now();
    this.#tunnelDelays = chance.of([HOSTS.map(() => chance.below(TUNNEL_RETURNS_MS)), null]);
  }

  /**
   * From a healthy cluster through the events, until every alert has had time to end.
   * @returns when the first event began
   */
  static async run(app: AlertsApp, events: readonly [Playback, ...Playback[]], chance: Chance): Promise<Instant> {
    const clusters = app.umpire.app.get(ClustersStore, { strict: false });
    const cluster = (await clusters.find(app.database.read, EVERYTHING, app.clusterId)) ?? expect.fail('no cluster');
    const { instanceId, arbiterId } = cluster;
    const nodes = cluster.nodes.toSorted((a, b) => a.address.localeCompare(b.address)).map((node) => nodeSource(node));
    // Otherwise the replays would be short breaks that keep coming.
    app.clock.advance(2 * HOUR_MS);
    const replay = new Replay(app, events, chance, [{ kind: 'arbiter', instanceId, arbiterId }, ...nodes]);
    await replay.#play();
    return replay.#begun;
  }

  async #play(): Promise<void> {
    await this.#readAll(-1);
    const phases = HOSTS.map((host) => this.#chance.below(EVERY_SECONDS[host]));
    const endMs = Math.max(...this.#events.map(({ toMs }) => toMs));
    for (let second = 0; second * SECOND_MS < endMs + AFTERMATH_MS.least || (await this.#isUnwell()); second += 1) {
      expect(second * SECOND_MS, 'the vote is not ok again').toBeLessThan(endMs + AFTERMATH_MS.most);
      for (const [index, host] of HOSTS.entries())
        if (second % EVERY_SECONDS[host] === phases[index] && this.#unreachable.isDue(host)) this.#ask(host);
      this.#app.clock.advance(SECOND_MS);
      if (this.#evaluated.claimOverdueChecks().length > 0) for (const node of NODES) this.#ask(node);
      // Rounds without news would take most of the time. This delays a message by a few seconds.
      if (await this.#storeArrived()) await this.#evaluate();
    }
    for (const seconds of [2, 200]) {
      this.#app.clock.advance(seconds * SECOND_MS);
      await this.#readAll(Infinity);
    }
  }

  /** No host is read out of turn before Umpire has seen by itself that all is well. */
  async #isUnwell(): Promise<boolean> {
    const { manager } = this.#app.database.read;
    return !(await manager.existsBy(VoteStateRow, { clusterId: this.#app.clusterId, state: 'ok' }));
  }

  get #evaluated(): EvaluatedClusters {
    return this.#app.umpire.app.get(EvaluatedClusters, { strict: false });
  }

  #ask(host: HostName): void {
    if (this.#underWay.has(host)) return;
    const askedAt = plus(this.#app.clock.now(), this.#chance.below(LONGEST_DELAY_MS));
    const raw = this.#shownBy(host, askedAt - this.#begun);
    const timesOut = 'unreachable' in raw && raw.unreachable.code === 'ssh_connect_timeout';
    const at = plus(askedAt, timesOut ? TIMEOUT_MS : this.#chance.below(LONGEST_DELAY_MS));
    this.#underWay.set(host, { source: this.#sourceOf(host), askedAt, at, raw });
  }

  /** As in `CheckNodes`. @returns whether a reading has arrived */
  async #storeArrived(): Promise<boolean> {
    const arrived = [...this.#underWay].filter(([, { at }]) => at <= this.#app.clock.now());
    for (const [host, reading] of arrived.toSorted(([, a], [, b]) => a.at - b.at)) {
      this.#underWay.delete(host);
      await this.#store([reading]);
      if (host !== 'arbiter') this.#unreachable.record(host, 'tools' in reading.raw);
      else {
        this.#evaluated.noteArbiterCheck(this.#app.instanceId, 'tools' in reading.raw);
        if (this.#evaluated.claimCheck(this.#app.clusterId)) for (const node of NODES) this.#ask(node);
      }
    }
    return arrived.length > 0;
  }

  async #readAll(atMs: number): Promise<void> {
    const at = this.#app.clock.now();
    await this.#store(HOSTS.map((host) => ({ source: this.#sourceOf(host), at, raw: this.#shownBy(host, atMs) })));
    await this.#evaluate();
  }

  #store(readings: readonly NewReading[]): Promise<void> {
    return this.#app.umpire.app.get(ProcessReadings, { strict: false }).run(readings);
  }

  #evaluate(): Promise<void> {
    return this.#app.tick('expire-views', 'evaluate-alerts', 'update-incidents');
  }

  #sourceOf(host: HostName): Source {
    return this.#sources[HOSTS.indexOf(host)] ?? expect.fail(`${host} is not registered`);
  }

  #shownBy(host: HostName, atMs: number): RawReading {
    const event = this.#events.findLast(({ fromMs }) => fromMs <= atMs) ?? this.#events[0];
    const tools = event.shownBy(host, atMs);
    const delayMs = host === 'arbiter' ? undefined : this.#tunnelDelays?.[HOSTS.indexOf(host)];
    if (delayMs === undefined) return tools ? { tools } : { unreachable: found('ssh_connect_timeout', host) };
    const isBroken = event.breaksTunnels && atMs >= event.fromMs && atMs < event.repairedMs + delayMs;
    return tools && !isBroken ? { tools } : { unreachable: found('tunnel_absent', host) };
  }
}
