import { warning, type Finding } from '../../../kernel/finding.ts';
import type { Instant } from '../../../kernel/time.ts';

/** For each major version that `scripts/node.sh` accepts, from https://github.com/nodejs/Release/blob/main/schedule.json. */
const END_OF_LIFE: Readonly<Record<number, string>> = { 24: '2028-04-30', 26: '2029-04-30' };

/** @param version of Node.js, such as `24.16.0` */
export const endOfLifeOf = (version: string, now: Instant): Finding | null => {
  const major = Number.parseInt(version, 10);
  const date = END_OF_LIFE[major];
  return date && now >= Date.parse(date) ? warning('nodejs_end_of_life', 'Umpire', { major, date }) : null;
};
