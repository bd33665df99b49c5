interface Correction {
  /** Matches the line that reports the difference. */
  readonly difference: RegExp;
  /** What was wrong before, and why no program can rely on it. */
  readonly reason: string;
}

/** Differences from a release that correct a wrong result. Anything else that a program can notice is a break. */
const CORRECTIONS: readonly Correction[] = [
  { difference: /^GET \/healthz: body\.version was /, reason: 'Each release has its own version.' },
];

export const withoutCorrections = (differences: readonly string[]): string[] =>
  differences.filter((line) => !CORRECTIONS.some(({ difference }) => difference.test(line)));
