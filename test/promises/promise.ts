import type { Mutation } from '../mutations/mutation.ts';

/** A file below `test`, and words from the title of a test or a suite in it. */
export type Proof = readonly [file: string, words: string];

/** A mutation that breaks a promise, and that one of its proofs must catch. */
export interface StoredMutation extends Mutation {
  /** The test of its proofs to try first, if those before it are slow. If it does not catch the mutation, all are tried. */
  readonly first?: Proof;
  /** Set if it takes real daemons: the file of the proofs that catch it, and words of the earlier tests there that they build on. */
  readonly lab?: { readonly file: string; readonly after: readonly string[] };
}

export interface SafetyPromise {
  /** What Umpire never does, and how it avoids that. Markdown for docs/reference/promises.md. */
  readonly never: string;
  /** The numbers by which the titles of tests refer to it. */
  readonly invariants?: readonly number[];
  /** Tests that CI runs, with `npm test` or `npm run test:ci`. Mutations are tried against them in this order. */
  readonly proofs: readonly Proof[];
  /** Further tests, which may be left to `npm run test:all`. */
  readonly more?: readonly Proof[];
  readonly mutations: readonly [StoredMutation, ...StoredMutation[]];
}

export const needsLab = ([file]: Proof): boolean => file.startsWith('e2e/');
