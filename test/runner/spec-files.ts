import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../machine/build.ts';
import { PROMISES_BY_SUBJECT } from '../promises/all.ts';
import { PROJECT_FILES, type Project } from './projects.ts';

export const specsOf = (project: Project): string[] => globSync(PROJECT_FILES[project], { cwd: PROJECT }).sort();

/** Whether only `npm run test:all` runs anything in this file. */
export const isThorough = (spec: string): boolean =>
  /^(?:\/\*| )\* @module-tag thorough/m.test(readFileSync(join(PROJECT, spec), 'utf8'));

const isProofOfPromise = (spec: string): boolean =>
  Object.values(PROMISES_BY_SUBJECT)
    .flat()
    .some(({ proofs }) => proofs.some(([file]) => `test/${file}` === spec));

/** Any change to a rule about votes or alerts can cause a needless message, and only this file shows that without a lab. */
const REPLAY = 'test/features/alerts/reading-orders.spec.ts';

/** Whether `npm test` runs this file of feature tests. */
export const isQuick = (spec: string): boolean => spec === REPLAY || isProofOfPromise(spec);
