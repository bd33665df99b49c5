import { setTimeout as wait } from 'node:timers/promises';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import { refusing } from '../../features/fake-cluster.ts';
import { SimulatedArbiter } from '../../fleet/arbiter.ts';
import type { ScriptCall, SimulatedHost } from '../../fleet/host.ts';

/** How many milliseconds each script takes on real hosts, by its name. `script-costs` measures them. */
export type Costs = Readonly<Record<'arbiter' | 'node', Readonly<Record<string, number>>>>;

export const ROUND_TRIP_MS = 30;
const CORES_OF_ARBITER = 2;
/** As in `change.sh`. */
const LOCK_WAIT_MS = 20_000;
/** An estimate for each further qnetd in one reading: it answers two questions on its socket. */
const READING_MS_PER_QNETD = 0.5;
/** An estimate for the installation of qnetd. */
const APT_MS = 30_000;

/** Lets only so many pieces of work run at once, in the order in which they arrive. */
class Slots {
  #free: number;
  readonly #waiting: (() => void)[] = [];

  constructor(count: number) {
    this.#free = count;
  }

  async use<T>(work: () => Promise<T>): Promise<T> {
    if (this.#free > 0) this.#free -= 1;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    try {
      return await work();
    } finally {
      const next = this.#waiting.shift();
      if (next) next();
      else this.#free += 1;
    }
  }
}

/** A host whose scripts take as long as on a real one. An arbiter has two cores, and its changes take turns under one lock. */
export class SlowHost implements SimulatedHost {
  readonly address: string;
  readonly #host: SimulatedHost;
  readonly #costs: Costs['node'];
  readonly #cores: Slots;
  readonly #lock = new Slots(1);

  constructor(host: SimulatedHost, costs: Costs) {
    const isArbiter = host instanceof SimulatedArbiter;
    this.address = host.address;
    this.#host = host;
    this.#costs = isArbiter ? costs.arbiter : costs.node;
    this.#cores = new Slots(isArbiter ? CORES_OF_ARBITER : Infinity);
  }

  logIn(): Promise<void> {
    return this.#spend('login');
  }

  async run(...call: ScriptCall): Promise<ToolOutput> {
    const [{ name }, args] = call;
    const host = this.#host;
    if (!(host instanceof SimulatedArbiter && /^(cluster|instance|arbiter)-/.test(args[0] ?? ''))) {
      await this.#spend(name, host instanceof SimulatedArbiter ? args.length * READING_MS_PER_QNETD : 0);
      return host.run(...call);
    }
    const askedAt = performance.now();
    return this.#lock.use(async () => {
      if (performance.now() - askedAt > LOCK_WAIT_MS) return refusing('change_in_progress');
      await this.#spend(name, name === 'install-packages.sh' && !host.hasPackages ? APT_MS : 0);
      return host.run(...call);
    });
  }

  /** Scripts that were not measured count as the most expensive reading that was. */
  #spend(name: string, moreMs = 0): Promise<void> {
    const ms = this.#costs[name] ?? this.#costs['gather-node.sh'] ?? this.#costs['gather-arbiter.sh'] ?? 0;
    return this.#cores.use(() => wait(ms + moreMs));
  }
}
