import * as fc from 'fast-check';
import { afterAll, vi } from 'vitest';
import { runsEverything } from './selection.ts';

/* Only `npm run test:all` makes other random trials in each run. */
if (!runsEverything) fc.configureGlobal({ seed: 1 });

/* The files of one worker share their modules, so a spy would stay for the next file. */
afterAll(() => void vi.restoreAllMocks());
