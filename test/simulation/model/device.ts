import type { Chance } from '../../faults/chance.ts';
import { between, chanceFor } from '../chances.ts';
import { Attempt } from './attempt.ts';
import type { Failure } from './boot.ts';
import type { Corosync } from './corosync.ts';
import type { Node } from './node.ts';
import { HEARTBEAT_MS, type Client } from './qnetd.ts';

export const CONNECT_TIMEOUT_MS = 8_000;

/** A running corosync-qdevice. */
export class Device {
  readonly corosync: Corosync;
  readonly port: number;
  /** It keeps the number that corosync had when it started. */
  readonly expectedVotes: number;
  client: Client | null = null;
  casts = false;
  hasPolled = false;
  /** It then waits for the timeout of its attempt, and begins the next. */
  hasFailed = false;
  readonly #node: Node;
  /** All devices draw the same "random" pauses from their start on: both recorded journals have them to the millisecond. */
  readonly #pauses: Chance;
  #attempt: Attempt;
  #noRouteAfterMs = Infinity;
  #wasAway = false;

  constructor(node: Node, corosync: Corosync, port: number) {
    this.#node = node;
    this.corosync = corosync;
    this.port = port;
    this.expectedVotes = corosync.expectedVotes;
    this.#pauses = chanceFor(node.seed, `pauses at ${node.site.name}`);
    this.#attempt = new Attempt(node.between(0.1, 0.6));
    node.boot.log('device_start');
  }

  /** Whether qnetd has yet to answer for the present ring. */
  get isWaiting(): boolean {
    return this.client !== null && this.client.answered !== this.corosync.ring;
  }

  /** As votequorum lists it. */
  get flags(): string {
    return `${this.hasPolled ? 'A' : 'NA'},${this.casts ? 'V' : 'NV'},NMW`;
  }

  cast(hasVote: boolean): void {
    this.casts = hasVote;
    this.hasPolled = true;
  }

  stop(): void {
    if (this.client?.isAlive) this.client.qnetd.clients.delete(this.client);
    this.#node.boot.log('device_stop');
  }

  /** @param failure none if qnetd has said goodbye */
  disconnect(failure?: Failure): void {
    if (failure) this.#node.boot.logFailure(failure);
    this.client = null;
    this.cast(false);
    this.corosync.stopWaiting();
    this.#beginAttempt(between(this.#pauses, 0.2, 4.5), Infinity);
  }

  step(): void {
    if (this.client) this.#keepUp(this.client);
    else this.#connect();
  }

  /** Only a heartbeat shows that the connection is gone: it is reset at once, or has no echo when the next one is due. */
  #keepUp(client: Client): void {
    if (client.isAlive) return client.report(this.corosync.ring);
    const silentMs = Date.now() - client.heartbeatAt;
    if (silentMs >= HEARTBEAT_MS && this.#node.reaches(this.#node.site.arbiter)) this.disconnect('reset');
    else if (silentMs >= 2 * HEARTBEAT_MS) this.disconnect('no echo');
  }

  #connect(): void {
    const node = this.#node;
    if (this.#attempt.lastedMs >= CONNECT_TIMEOUT_MS) {
      this.#fail('timeout');
      // Once ARP has forgotten a host that is away, an attempt gets "no route" after some seconds.
      this.#beginAttempt(0, node.between(0, 8));
    }
    const reachesArbiter = node.reaches(node.site.arbiter);
    this.#wasAway ||= !reachesArbiter;
    if (this.hasFailed) return;
    const sendsSyn = this.#attempt.sendsSyn();
    if (!reachesArbiter && this.#attempt.lastedMs >= this.#noRouteAfterMs) this.#fail('unreachable');
    if (!reachesArbiter || !sendsSyn) return;
    // The first packet on a way that has just returned is often lost.
    const isLost = this.#wasAway && node.chance() < 0.5;
    this.#wasAway = false;
    if (!isLost) this.#greet();
  }

  #greet(): void {
    const qnetd = this.#node.site.arbiter.qnetds.get(this.port);
    if (!qnetd || qnetd.since === null) return this.#fail('unreachable');
    this.client = qnetd.accept(this.#node, this.corosync.ring);
    if (this.client === null) this.disconnect('duplicate');
  }

  #fail(failure: Failure): void {
    this.#node.boot.logFailure(failure);
    this.hasFailed = true;
    this.cast(false);
  }

  #beginAttempt(inMs: number, noRouteAfterMs: number): void {
    this.#attempt = new Attempt(inMs);
    this.hasFailed = false;
    this.#noRouteAfterMs = noRouteAfterMs;
  }
}
