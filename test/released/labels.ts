import { LANGUAGES, type Language } from '../../src/kernel/language.ts';

/** The paths of the words that CSV and JSON have as titles or values. */
const LABEL =
  /^\w+\/((jobKinds|jobStates|changeKinds|causes|checks|columns|presence)\/|\w+\/figures\/|kinds\/\w+\/title$)/;

const leavesOf = (words: unknown, path: string): [string, unknown][] =>
  typeof words === 'object' && words !== null
    ? Object.entries(words).flatMap(([key, inner]) => leavesOf(inner, `${path}/${key}`))
    : [[path, words]];

/** Also those that the recorded data does not need. */
export const labelsOf = (wordsIn: (language: Language) => unknown): Record<string, unknown> =>
  Object.fromEntries(
    LANGUAGES.flatMap((language) => leavesOf(wordsIn(language), language)).filter(
      ([path, text]) => typeof text === 'string' && LABEL.test(path),
    ),
  );
