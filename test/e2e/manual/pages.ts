import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../../machine/build.ts';

/** The pages whose commands each suite runs. */
export const PAGES_OF_SUITE = {
  tutorial: ['tutorial'],
  'manual-service': [
    'install',
    'people',
    'alerts',
    'incidents',
    'reports',
    'monitoring',
    'scripts',
    'operate',
    'backups',
  ],
  'manual-clusters': ['add-clusters', 'watchdogs', 'nodes', 'certificates', 'jobs'],
  'manual-remove': ['remove'],
  'manual-arbiters': ['arbiters', 'lost-arbiter'],
  'manual-routers': ['routers'],
  'many-sites': ['many-sites'],
  'manual-containers': ['containers'],
  'manual-restrict': ['restrict'],
  'manual-upgrades': ['upgrade-proxmox', 'upgrade-debian'],
  'second-server': ['second-server', 'lost-server'],
  'take-over-faults': [],
  'run-alone': ['run-alone'],
  guests: ['guests'],
} as const;

export type ManualSuite = keyof typeof PAGES_OF_SUITE;
export type Page = (typeof PAGES_OF_SUITE)[ManualSuite][number];

export const pathOfPage = (page: Page): string => (page === 'tutorial' ? 'docs/tutorial.md' : `docs/how-to/${page}.md`);

/** A line that ends with a pipe, or sets a variable, belongs to the next one. So do the lines of a `case`. */
const END_OF_COMMAND = /(?<!\||^\w+=.*)\n(?! +\S+\) |esac)/m;

const blocksIn = (path: string, language: string): string[] =>
  [...readFileSync(join(PROJECT, path), 'utf8').matchAll(/^```(\w+)\n([^]*?)^```$/gm)]
    .filter((block) => block[1] === language)
    .map((block) => block[2] ?? '');

/** The commands in a file's `sh` blocks. */
export const commandsIn = (path: string): string[] =>
  blocksIn(path, 'sh').flatMap((block) => block.trimEnd().split(END_OF_COMMAND));

/** A page's first example in this language. */
export const exampleOn = (page: Page, language: string): string => blocksIn(pathOfPage(page), language)[0] ?? '';
