import { Duplex } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';

/**
 * Counts the round trips in a row on some connections. Whatever is sent is one trip further than the furthest answer that has arrived
 * on any of them, and an answer is as far as the last thing that its host has received.
 *
 * The delay keeps hosts that work side by side in step. If one falls behind by more than that, the count is too high, but never too low.
 */
export class CountingLine {
  readonly #roundTripMs: number;
  #trips = 0;

  constructor(roundTripMs: number) {
    this.#roundTripMs = roundTripMs;
  }

  get trips(): number {
    return this.#trips;
  }

  async carry(open: () => Promise<Duplex>): Promise<Duplex> {
    // The handshake of TCP.
    let received = this.#trips + 1;
    await wait(this.#roundTripMs);
    this.#trips = Math.max(this.#trips, received);
    const host = await open();
    const later = (deliver: () => unknown): void => void setTimeout(deliver, this.#roundTripMs / 2);
    const service = new Duplex({
      read: () => undefined,
      write: (chunk: Buffer, _encoding, done) => {
        const trip = this.#trips + 1;
        later(() => {
          received = trip;
          host.write(chunk);
        });
        done();
      },
      final: (done) => {
        later(() => host.end());
        done();
      },
      destroy: (cause, done) => {
        later(() => host.destroy());
        done(cause);
      },
    });
    host.on('data', (chunk: Buffer) => {
      const trip = received;
      later(() => {
        this.#trips = Math.max(this.#trips, trip);
        service.push(chunk);
      });
    });
    host.on('error', (cause) => later(() => service.destroy(cause)));
    host.on('close', () => later(() => service.destroy()));
    return service;
  }
}
