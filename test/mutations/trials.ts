import { needsLab, type Proof, type SafetyPromise, type StoredMutation } from '../promises/promise.ts';
import type { Mutation } from './mutation.ts';
import { relatedTests } from './related-tests.ts';
import { withWords, type Selection } from './results.ts';

/** A mutation, and the tests that should catch it. */
export interface Trial {
  readonly name: string;
  readonly mutation: Mutation;
  /** A group runs only if the ones before it have caught nothing. */
  readonly groups: readonly (readonly Selection[])[];
  /** Set if it takes a lab: the tests that have to run there, of which only those in `groups` count. */
  readonly inLab?: Selection;
}

const selectionsOf = (proofs: readonly Proof[]): Selection[] =>
  [...Map.groupBy(proofs, ([file]) => file)].map(([file, inFile]) => ({
    file: `test/${file}`,
    titles: withWords(inFile.map(([, words]) => words)),
  }));

/** Those of the proofs' tests that this one names too, so that no other test can count as a proof. */
const narrowed = (proofs: readonly Selection[], [file, words]: Proof = ['', '']): Selection[] =>
  proofs
    .filter((proof) => proof.file === `test/${file}`)
    .map((proof) => ({
      ...proof,
      titles: new RegExp(`^(?=.*(${proof.titles?.source})).*${withWords([words]).source}`),
    }));

const trialOf = ({ never, proofs }: SafetyPromise, mutation: StoredMutation): Trial => {
  const { lab, what, first } = mutation;
  const own = proofs.filter((proof) => (lab ? proof[0] === lab.file : !needsLab(proof)));
  const [inLab] = lab ? selectionsOf([...own, ...lab.after.map((words): Proof => [lab.file, words])]) : [];
  const name = `${never.split('**')[1]?.replace(/\.$/, '')}: ${what}`;
  const all = selectionsOf(own);
  return { name, mutation, groups: [...narrowed(all, first), ...all].map((selection) => [selection]), inLab };
};

export const storedTrials = (promises: readonly SafetyPromise[]): Trial[] =>
  promises.flatMap((promise) => promise.mutations.map((mutation) => trialOf(promise, mutation)));

/** @param tests the files for a mutation that names none; if there are none either, the related ones are used */
export const furtherTrials = (
  mutations: readonly (Mutation & { readonly tests?: readonly string[] })[],
  tests: readonly string[],
): Trial[] =>
  mutations.map((mutation) => {
    const given = mutation.tests ?? tests;
    const groups = given.length > 0 ? given.map((file) => [file]) : relatedTests(mutation.file);
    const name = `${mutation.file}: ${mutation.what}`;
    return { name, mutation, groups: groups.map((files) => files.map((file) => ({ file }))) };
  });
