import { importsOf, type HouseRule } from './rules.ts';

/** What is directly in `src/votes`, in the order in which it may be used: each imports only from those before it. */
const STAGES: readonly string[] = ['rules', 'store', 'evaluate', 'read', 'watch', 'serve', 'votes.module.ts'];

const stageOf = (path: string): string | null => /^src\/votes\/([^/]+)/.exec(path)?.[1] ?? null;

const positionOf = (path: string): number => STAGES.indexOf(stageOf(path) ?? '');

export const VOTE_RULES: readonly HouseRule[] = [
  {
    says: 'every file in src/votes is in one of its stages',
    breaches: ({ path }) => (stageOf(path) !== null && positionOf(path) < 0 ? [path] : []),
    wouldBreak: [
      { path: 'src/votes/a.ts', text: '' },
      { path: 'src/votes/gadgets/a.ts', text: '' },
    ],
  },
  {
    says: 'in src/votes, each stage imports only from those before it; only modules import the module',
    breaches: (file) =>
      stageOf(file.path) === null || file.path.endsWith('.module.ts')
        ? []
        : importsOf(file, (name) => positionOf(name) > positionOf(file.path)),
    wouldBreak: [
      { path: 'src/votes/store/a.ts', text: `import { EvaluateVotes } from '../evaluate/evaluate-votes.ts';` },
      { path: 'src/votes/read/a.ts', text: `import { WatchVotes } from '../watch/watch-votes.ts';` },
    ],
  },
];
