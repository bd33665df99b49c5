import { built } from './built.ts';

/* The service removes old rows only once its clock has been steady for a long time. A benchmark cannot wait for that. */
const { SystemClock } =
  await built<typeof import('../../../src/platform/clock/clock.ts')>('src/platform/clock/clock.js');
SystemClock.prototype.isSteady = (): boolean => true;
