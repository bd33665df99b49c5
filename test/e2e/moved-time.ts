import { EventEmitter, once } from 'node:events';
import type { Lab } from '../lab/lab.ts';
import type { Service } from './service.ts';

/** The message to `timely-service.ts`: how far its clock is ahead of real time from now on. */
export interface TimeOrder {
  readonly aheadMs: number;
}

const FOLLOWS_MS = 60_000;

/** One clock for the service and every process of every host, to be moved forward while all of them run. */
export class MovedTime {
  readonly #answers = new EventEmitter();
  #aheadMs = 1_000;

  /** Receives the service's reports; pass it as the listener. */
  readonly listener = (report: unknown): void => void this.#answers.emit('followed', report);

  /** Puts the lab's hosts on this clock. Call it before starting the daemons that should follow it. */
  async takeOver(lab: Lab, service: Service): Promise<void> {
    await this.#move(lab, service);
    await Promise.all(lab.allHosts.map((host) => host.letDaemonsFollowClock()));
  }

  /** Milliseconds since 1970, as every host and the service see them. */
  now(): number {
    return Date.now() + this.#aheadMs;
  }

  /** Jumps, hosts first, and returns when the service has checked for due renewals. */
  async forward(lab: Lab, service: Service, ms: number): Promise<void> {
    this.#aheadMs += Math.round(ms / 1_000) * 1_000;
    await this.#move(lab, service);
  }

  async #move(lab: Lab, service: Service): Promise<void> {
    await Promise.all(lab.allHosts.map((host) => host.setClockOffset(this.#aheadMs / 1_000)));
    await this.setServiceAhead(service, 0);
  }

  /** Puts the service alone this far ahead of the hosts, and returns when it has checked for due renewals. */
  async setServiceAhead(service: Service, byMs: number): Promise<void> {
    const answered = once(this.#answers, 'followed', { signal: AbortSignal.timeout(FOLLOWS_MS) });
    service.tell({ aheadMs: this.#aheadMs + byMs } satisfies TimeOrder);
    await answered;
  }
}
