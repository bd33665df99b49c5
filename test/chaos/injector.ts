import { setTimeout as pause } from 'node:timers/promises';
import type { Fault } from './faults.ts';
import type { Moment } from './moment.ts';
import type { PlannedFault } from './round.ts';

/** A fault often stalls the job, so the next one does not wait longer than this for its moment. */
const NEXT_FAULT_WITHIN_MS = 3_000;

/** Where a fault struck: at the last moment that the service had reported. */
export interface Landing extends Moment {
  readonly name: string;
  readonly at: number;
}

const AFTER_THE_END: Moment = { step: '(after the end)', detail: '' };

/** Injects the faults of a round, one after the other, each at its moment. */
export class Injector {
  readonly landings: Landing[] = [];
  readonly moments: (Moment & { readonly at: number })[] = [];
  readonly #faults: readonly (PlannedFault & Fault)[];
  readonly #lasting = new Set<Fault>();
  /** The fault whose turn it is, and how to wake it. */
  #armed: { step: string | undefined; skip: number; readonly wake: () => void } | null = null;
  /** The service waits for this at each moment. */
  #held: Promise<unknown> = Promise.resolve();

  constructor(faults: readonly (PlannedFault & Fault)[]) {
    this.#faults = faults;
  }

  async onMoment({ step, detail }: Moment): Promise<void> {
    await this.#held;
    this.moments.push({ step, detail, at: Date.now() });
    const armed = this.#armed;
    if (!armed || (armed.step !== undefined && !step.includes(armed.step))) return;
    armed.step = undefined;
    if (armed.skip-- === 0) armed.wake();
    await this.#held;
  }

  /**
   * Resolves when all faults have begun, and the short ones have ended.
   * @param operationEnd if the first fault's moment has not come by then, it strikes anyway
   */
  async run(operationEnd: Promise<unknown>): Promise<void> {
    const endings: Promise<unknown>[] = [];
    for (const [index, fault] of this.#faults.entries()) {
      const isFirst = index === 0;
      await this.#strike(fault, isFirst ? operationEnd : pause(NEXT_FAULT_WITHIN_MS), isFirst);
      if (fault.lastsMs === null) this.#lasting.add(fault);
      else endings.push(Promise.allSettled([pause(fault.lastsMs).then(fault.end)]));
    }
    const results = (await Promise.all(endings)).flat() as PromiseSettledResult<unknown>[];
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }

  /** Ends lasting faults. */
  async end(which: (fault: Fault) => boolean = () => true): Promise<void> {
    const faults = [...this.#lasting].filter(which);
    for (const fault of faults) this.#lasting.delete(fault);
    await Promise.all(faults.map(async (fault) => fault.end()));
  }

  #strike(fault: PlannedFault & Fault, atTheLatest: Promise<unknown>, isFirst: boolean): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const { step, skip, delayMs } = fault.trigger;
    const begin = async (moment?: Moment): Promise<void> => {
      if (delayMs > 0) await pause(delayMs);
      const { step: during, detail } = moment ?? this.moments.at(-1) ?? AFTER_THE_END;
      this.landings.push({ name: fault.name, step: during, detail, at: Date.now() });
      await fault.begin();
    };
    const wake = (moment?: Moment): void => {
      if (this.#armed !== armed) return;
      this.#armed = null;
      const begun = begin(moment).then(resolve, reject);
      if (delayMs === 0) this.#held = begun;
    };
    const armed = { step, skip, wake };
    this.#armed = armed;
    void atTheLatest.then(() => wake(isFirst ? AFTER_THE_END : undefined), reject);
    return promise;
  }
}
