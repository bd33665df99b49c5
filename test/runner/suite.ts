/** What a suite needs of the machine beyond the project's own packages. */
export type Need = 'tools' | 'shellcheck' | 'lab';

/** A program that exits with 0 on success. */
export interface Suite {
  /** Its part, and after a slash its own name if the part has several suites: `lint`, `e2e/tour`. */
  readonly name: string;
  readonly argv: readonly string[];
  readonly needs: readonly Need[];
  /** How many processor cores it keeps busy on average. */
  readonly cores: number;
  /** Roughly how long it takes beside other suites. */
  readonly minutes: number;
  /** After this it counts as hung. By default, that is well beyond what it takes on two busy cores. */
  readonly limitMinutes?: number;
  /** The spec files that it runs. */
  readonly specs?: readonly string[];
  /** Whether it also reads tests and documents that it does not refer to, as the linter does. */
  readonly readsEveryFile?: true;
  /** If the whole suite is one case of a sweep: the slices that have it. */
  readonly slices?: readonly number[];
  /** Whether it makes the product or its hosts unsafe, to show that a test notices. */
  readonly breaksOnPurpose?: true;
}

/** Whether the word is the suite's name, or that of its part. */
export const isCalled = ({ name }: Suite, word: string): boolean => name === word || name.startsWith(`${word}/`);

export const isInSlice = ({ slices }: Suite, slice: string): boolean =>
  slice === 'all' || (slices?.includes(Number(slice)) ?? true);
