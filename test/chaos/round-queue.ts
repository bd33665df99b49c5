import { nameOfShape, type Round } from './round.ts';

/** Shares rounds out among labs. A lab keeps its shape as long as there are rounds for it, because a new lab costs several rounds. */
export class RoundQueue {
  readonly #waiting: Map<string, Round[]>;
  /** The shape that each lab has. */
  readonly #shapes = new Map<string, string>();

  constructor(rounds: readonly Round[]) {
    this.#waiting = Map.groupBy(rounds, ({ shape }) => nameOfShape(shape));
  }

  /** The next round of the shape that this lab has. */
  next(lab: string): Round | undefined {
    return this.#waiting.get(this.#shapes.get(lab) ?? '')?.shift();
  }

  /** Gives a lab the shape with the most rounds for each lab that would have it. @returns its first round */
  reassign(lab: string): Round | undefined {
    this.#shapes.delete(lab);
    const share = (shape: string, rounds: readonly Round[]): number =>
      rounds.length / (1 + [...this.#shapes.values()].filter((taken) => taken === shape).length);
    const [fullest] = [...this.#waiting].toSorted((one, other) => share(...other) - share(...one));
    this.#shapes.set(lab, fullest?.[0] ?? '');
    return this.next(lab);
  }
}
