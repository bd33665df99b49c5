/** Tests of one file. */
export interface Selection {
  /** From the project's directory. */
  readonly file: string;
  /** Matches the titles of a test and its suites; without it, all tests are meant. */
  readonly titles?: RegExp;
}

/** A test that has run, or a file or suite that could not. */
export interface Result {
  readonly file: string;
  /** Its own title; empty for a file or a suite. */
  readonly title: string;
  /** The name and the message of its error; null if it passed. */
  readonly failure: string | null;
}

/** How a failed assertion begins. */
const ASSERTIONS = [
  /^AssertionError\b/,
  // Vitest's `resolves` and `rejects`
  /^Error: promise (resolved|rejected) /,
  // Supertest
  /^Error: expected \d+ "/,
  // fast-check
  /^Error: Property failed by returning false/,
  // The lab's sampler
  /^Error: \S+ was not quorate for /,
];

/** How Vitest and the tests' own helpers give up waiting. */
const TIMEOUT =
  /^\w*Error: ((Test|Hook) timed out in|Timed out in wait|waited \S+ s in vain|not within \d+ ms|job \S+ did not end in)/;

/** @param failure the name and the message of an error */
export const isFailedAssertion = (failure: string): boolean => ASSERTIONS.some((assertion) => assertion.test(failure));

/** A test that waits in vain has noticed a mutation too. A crash or a file that does not load says nothing about what a test checks. */
export const isCatch = ({ title, failure }: Result): boolean =>
  title !== '' && failure !== null && (isFailedAssertion(failure) || TIMEOUT.test(failure));

const literally = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');

/** Matches titles that contain any of these words, as a spec declares them: with placeholders such as `%s`. */
export const withWords = (words: readonly string[]): RegExp =>
  new RegExp(
    words
      .map((one) =>
        one
          .split(/%[sidj]|\$\{.*?\}|\$\w+/)
          .map(literally)
          .join('.*'),
      )
      .join('|'),
  );

/** Matches the tests with these titles. */
export const withTitles = (titles: readonly string[]): RegExp => new RegExp(`(${titles.map(literally).join('|')})$`);
