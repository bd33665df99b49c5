import { InvalidArgumentError } from 'commander';

export const MOST_SEEDS = 999_999_999;

/** Reads the value of a flag. */
export const upTo =
  (most: number) =>
  (text: string): number => {
    if (/^[1-9]\d*$/.test(text) && Number(text) <= most) return Number(text);
    throw new InvalidArgumentError(`It must be a whole number from 1 to ${most}.`);
  };
