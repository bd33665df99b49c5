import { Service, type ServiceOptions } from '../e2e/service.ts';
import { until } from '../lab/waiting.ts';
import type { Order, Report } from './orders.ts';

const MAIN = new URL('./faulty-service.ts', import.meta.url).pathname;

/** Controls the service under test, which obeys orders (orders.ts) and reports when it reaches its stop point. */
export class FaultyService {
  readonly process: Service;
  readonly #heard: Heard;
  #number = 0;

  private constructor(process: Service, heard: Heard) {
    this.process = process;
    this.#heard = heard;
  }

  static async start(options: Pick<ServiceOptions, 'dataDirectory' | 'env' | 'listenOn'>): Promise<FaultyService> {
    const heard: Heard = { reached: 0, obeyed: new Set() };
    const listener = (told: unknown): void => hear(heard, told as Report);
    // Lanes start from copies of one database, on hosts that they reset at will.
    const env = { UMPIRE_START_FROZEN: 'no', ...options.env };
    return new FaultyService(await Service.start({ ...options, env, main: MAIN, listener }), heard);
  }

  /** Gives an order and waits until it is obeyed. @throws Error after ten seconds */
  async order(order: Order): Promise<void> {
    const number = (this.#number += 1);
    this.process.tell({ ...order, number });
    await until(`the service obeys "${order.kind}"`, () => this.#heard.obeyed.has(number), {
      everyMs: 5,
      withinMs: 10_000,
    });
  }

  /** Lets it continue. A paused service gets the message when it wakes up. */
  goOn(): void {
    this.process.tell({ kind: 'go-on', number: (this.#number += 1) });
  }

  /** How often it reached its stop point. */
  get timesReached(): number {
    return this.#heard.reached;
  }
}

interface Heard {
  reached: number;
  readonly obeyed: Set<number>;
}

const hear = (heard: Heard, told: Report): void => {
  if (told.kind === 'reached') heard.reached += 1;
  else heard.obeyed.add(told.number);
};
