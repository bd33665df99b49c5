/** Files that can change the result of a suite only if the suite asks for what they do. */
interface OptionalPart {
  readonly files: RegExp;
  /** Matches the test code of a suite that does. */
  readonly askedForBy: readonly RegExp[];
}

const rooms = (...names: readonly string[]): RegExp => new RegExp(`^src/(${names.join('|')})/`);

const MESSAGES = /alerts?\b|incident|webhook|\bmail|\/reports|metrics|\bumpire (status|report|history|notify)/i;
const COMMAND = /umpire\.cjs|\b(cli|client)\/[\w-]+\.ts/;
const BROWSER = /\bbrowser\//;
const MANUAL = /['`](?:\.\.\/)*docs['`/]|\.md['`]/;

/** Every suite covers all other files. So a suite about jobs, which asks for none of this, is not due after a change here. */
const OPTIONAL_PARTS: readonly OptionalPart[] = [
  { files: /^docs\/|(?:^|\/)(?:README|CHANGELOG|SECURITY)\.md$/, askedForBy: [MANUAL] },
  { files: /^web\//, askedForBy: [BROWSER] },
  { files: /^(src\/cli|client)\//, askedForBy: [COMMAND, BROWSER] },
  { files: rooms('kernel/findings', 'diagnosis', 'overview'), askedForBy: [MESSAGES, COMMAND, BROWSER] },
  { files: rooms('alerts', 'incidents', 'delivery', 'reports'), askedForBy: [MESSAGES, BROWSER, MANUAL] },
  { files: rooms('backups', 'standby'), askedForBy: [/backup|take-over/i, MANUAL] },
];

/** @returns whether a suite with this test code covers a file of the product or the manual */
export const coverageOf = (testCode: string): ((path: string) => boolean) => {
  const uncovered = OPTIONAL_PARTS.filter(({ askedForBy }) => !askedForBy.some((words) => words.test(testCode)));
  return (path) => !uncovered.some(({ files }) => files.test(path));
};
