import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../machine/build.ts';
import { PROMISES_BY_SUBJECT } from '../promises/all.ts';
import { PROJECT_FILES, type Project } from './projects.ts';

export const specsOf = (project: Project): string[] => globSync(PROJECT_FILES[project], { cwd: PROJECT }).sort();

/** Whether only `npm run test:all` runs anything in this file. */
export const isThorough = (spec: string): boolean =>
  /^(?:\/\*| )\* @module-tag thorough/m.test(readFileSync(join(PROJECT, spec), 'utf8'));

export const isProofOfPromise = (spec: string): boolean =>
  Object.values(PROMISES_BY_SUBJECT)
    .flat()
    .some(({ proofs }) => proofs.some(([file]) => `test/${file}` === spec));
