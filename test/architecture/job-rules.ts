import { importsOf, type HouseRule } from './rules.ts';

/** The folders of `src/changes` in the order in which they may use each other: each imports only from those before it. */
const LAYERS: readonly string[] = ['rules', 'freeze', 'advice', 'engine', 'steps', 'kinds', 'proofs', 'api'];

/** They put the layers together, and so come after all of them. */
const ASSEMBLY: readonly string[] = ['catalogue.ts', 'jobs.module.ts'];

const ORDER = [...LAYERS, ...ASSEMBLY];

/** The folder or file directly in `src/changes`; null for a path outside it. */
const layerOf = (path: string): string | null => /^src\/changes\/([^/]+)/.exec(path)?.[1] ?? null;

const kindOf = (path: string): string | null => /^src\/changes\/kinds\/([^/]+)\//.exec(path)?.[1] ?? null;

const hasPlace = (path: string): boolean => {
  const layer = layerOf(path);
  return layer === null || (layer === 'kinds' ? kindOf(path) !== null : ORDER.includes(layer));
};

const comesAfter = (layer: string | null, other: string): boolean =>
  layer !== null && ORDER.indexOf(layer) > ORDER.indexOf(other);

export const JOB_RULES: readonly HouseRule[] = [
  {
    says: 'every file in src/changes is in one of its layers, and every kind of job has a folder',
    breaches: ({ path }) => (hasPlace(path) ? [] : [path]),
    wouldBreak: [
      { path: 'src/changes/a.ts', text: '' },
      { path: 'src/changes/gadgets/a.ts', text: '' },
      { path: 'src/changes/kinds/a.ts', text: '' },
    ],
  },
  {
    says: `in src/changes, each layer imports only from those before it: ${ORDER.join(', ')}`,
    breaches: (file) => {
      const layer = layerOf(file.path);
      return layer === null ? [] : importsOf(file, (name) => comesAfter(layerOf(name), layer));
    },
    wouldBreak: [
      { path: 'src/changes/engine/a.ts', text: `import { confirmVote } from '../steps/device/confirm-vote.ts';` },
      { path: 'src/changes/engine/a.ts', text: `import { KINDS } from '../catalogue.ts';` },
      { path: 'src/changes/steps/a.ts', text: `import type { Move } from '../kinds/move/move.ts';` },
      { path: 'src/changes/rules/a.ts', text: `import { decideMove } from '../kinds/move/rules/decide.ts';` },
    ],
  },
  {
    says: 'a kind of job imports no other kind',
    breaches: (file) => {
      const kind = kindOf(file.path);
      return kind === null ? [] : importsOf(file, (name) => ![null, kind].includes(kindOf(name)));
    },
    wouldBreak: [
      { path: 'src/changes/kinds/move/a.ts', text: `import { Reconcile } from '../reconcile/reconcile.ts';` },
      { path: 'src/changes/kinds/move/rules/a.ts', text: `import type { A } from '../../onboard/rules/decide.ts';` },
    ],
  },
];
