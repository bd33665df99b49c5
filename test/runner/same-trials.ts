import * as fc from 'fast-check';
import { runsEverything } from './selection.ts';

/* Only `npm run test:all` makes other random trials in each run. */
if (!runsEverything) fc.configureGlobal({ seed: 1 });
