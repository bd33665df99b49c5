import { warning, type Finding } from '../../../kernel/finding.ts';
import type { Instant } from '../../../kernel/time.ts';

/** From https://github.com/nodejs/Release/blob/main/schedule.json. */
const END_OF_LIFE = { major: 26, date: '2029-04-30' };

export const endOfLifeAt = (now: Instant): Finding | null =>
  now >= Date.parse(END_OF_LIFE.date) ? warning('nodejs_end_of_life', 'Umpire', END_OF_LIFE) : null;
