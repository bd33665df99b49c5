import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { PROJECT } from '../machine/build.ts';

type Internals = typeof import('../../src/internals.ts');

/** The parts of the shipped service, for the programs that start it in a way of their own. */
export const loadService = async (): Promise<Internals> =>
  (await import(pathToFileURL(join(PROJECT, 'dist/src/internals.js')).href)) as Internals;
