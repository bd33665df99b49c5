import type { Chance } from '../faults/chance.ts';

/** A reader of untrusted bytes or text, and how to test it. `read` is measured; `judge` checks its result independently. */
export interface Target<Input = unknown, Reading = unknown> {
  readonly name: string;
  /** Its share of all inputs, relative to the others: a cheap reader gets more of them. */
  readonly weight: number;
  /** Generates an input deterministically from `chance`: text, bytes, or plain data that contains text. */
  draw(chance: Chance): Input;
  /** Runs the reader. It must not throw, whatever the input is. */
  read(input: Input): Reading;
  /** Whether the reader understood its input: a run in which it never does would prove little. */
  takes(reading: Reading): boolean;
  /** @returns a description of what is wrong with the reading; null if the input supports all of it */
  judge(input: Input, reading: Reading): string | null;
}

/** An integer from 0 to `limit`, exclusive. */
export const below = (limit: number, chance: Chance): number => Math.floor(chance() * limit);

/** A random element of a non-empty list. */
export const pick = <Item>(items: readonly Item[], chance: Chance): Item => items[below(items.length, chance)] as Item;

/** The message of the first claim that fails, or null. Later claims are not evaluated. */
export const firstViolation = (...claims: readonly (readonly [claim: string, holds: () => boolean])[]): string | null =>
  claims.find(([, holds]) => !holds())?.[0] ?? null;
