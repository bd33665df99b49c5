import { chanceOf, type Chance } from '../faults/chance.ts';
import { attempt, type Fault } from './attempt.ts';
import type { Target } from './target.ts';

/** An input that exposed a fault, with everything needed to reproduce it. */
export interface Find {
  readonly target: string;
  readonly seed: number;
  readonly index: number;
  readonly fault: Fault;
  readonly input: unknown;
}

export interface Slice {
  readonly target: Target;
  readonly seed: number;
  readonly from: number;
  readonly count: number;
}

/** Each input has its own random generator, so that it can be regenerated on its own. */
export const chanceFor = (target: string, seed: number, index: number): Chance => {
  let mixed = seed ^ 0x811c9dc5;
  for (const character of target) mixed = Math.imul(mixed ^ character.charCodeAt(0), 0x01000193);
  return chanceOf(Math.imul(mixed ^ index, 0x9e3779b1) ^ (index >>> 16));
};

/**
 * Feeds a range of inputs to a reader.
 * @param onFind called for each find
 * @param onBegin called before each input is generated, in case the reader hangs on it
 * @returns how many inputs the reader accepted
 */
export const runSlice = (
  { target, seed, from, count }: Slice,
  onFind: (find: Find) => void,
  onBegin?: (index: number) => void,
): number => {
  let understood = 0;
  for (let index = from; index < from + count; index += 1) {
    onBegin?.(index);
    const input = target.draw(chanceFor(target.name, seed, index));
    const { taken, fault } = attempt(target, input);
    if (taken) understood += 1;
    if (fault !== null) onFind({ target: target.name, seed, index, fault, input });
  }
  return understood;
};
