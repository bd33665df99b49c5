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
  'manual-clusters': ['add-clusters', 'watchdogs', 'nodes', 'certificates', 'jobs', 'remove'],
  'manual-arbiters': ['arbiters', 'lost-arbiter'],
  'manual-routers': ['routers'],
} as const;

export type ManualSuite = keyof typeof PAGES_OF_SUITE;
export type Page = (typeof PAGES_OF_SUITE)[ManualSuite][number];

export const pathOfPage = (page: Page): string => (page === 'tutorial' ? 'docs/tutorial.md' : `docs/how-to/${page}.md`);

/** A line that ends with a pipe, or sets a variable, belongs to the next one. */
const END_OF_COMMAND = /(?<!\||^\w+=.*)\n/m;

/** The commands in a page's `sh` blocks. */
export const commandsIn = (markdown: string): string[] =>
  [...markdown.matchAll(/^```sh\n([^]*?)\n```$/gm)].flatMap(([, block = '']) => block.split(END_OF_COMMAND));
