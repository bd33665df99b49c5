/** A file below `test`, and words from the title of a test or a suite in it. */
export type Proof = readonly [file: string, words: string];

export interface SafetyPromise {
  /** What Umpire never does, and how it avoids that. Markdown for docs/reference/promises.md. */
  readonly never: string;
  /** The numbers by which the titles of tests refer to it. */
  readonly invariants?: readonly number[];
  /** Tests that `npm test` runs. */
  readonly proofs: readonly Proof[];
  /** Tests that only `npm run test:all` runs. */
  readonly more?: readonly Proof[];
}
