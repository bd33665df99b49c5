import { Service, type ServiceOptions } from '../e2e/service.ts';
import { until } from '../lab/waiting.ts';
import { AWAIT_ORDER, type Order, type Point, type Report } from './orders.ts';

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
    const heard: Heard = { reached: [], obeyed: new Set() };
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

  /** The order is in force before a job continues. */
  async restartWith(order: Order): Promise<void> {
    await this.process.restart({ [AWAIT_ORDER]: 'yes' });
    await this.order(order);
  }

  /** The stop point that it has reached since the last call, if any. */
  takeReached(): Point | undefined {
    return this.#heard.reached.shift();
  }
}

interface Heard {
  readonly reached: Point[];
  readonly obeyed: Set<number>;
}

const hear = (heard: Heard, told: Report): void => {
  if (told.kind === 'reached') heard.reached.push(told.point);
  else heard.obeyed.add(told.number);
};
