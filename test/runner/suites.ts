import { globSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { coresOf, QUICK, SUITES } from '../e2e/worlds/all.ts';
import { PROJECT } from '../machine/build.ts';
import type { Project } from './projects.ts';
import { selectionOf, type Tier } from './selection.ts';
import { isQuick, isThorough, specsOf } from './spec-files.ts';
import type { Suite } from './suite.ts';

/** What each command runs, in starting order: long suites come first, so that all end at about the same time. */
export const suitesOf = (tier: Tier): Suite[] => ({ quick: quickSuites, ci: ciSuites, all: allSuites })[tier]();

const quickSuites = (): Suite[] => [
  unit('quick'),
  ...staticChecks(),
  features('quick', 'features', specsOf('features').filter(isQuick)),
];

/** Only what `npm test` leaves out. */
const ciSuites = (): Suite[] => [
  quiet(0.35, 20, '--quick'),
  installation('ci'),
  features(
    'ci',
    'features',
    specsOf('features').filter((spec) => !isQuick(spec) && !isThorough(spec)),
  ),
  ...QUICK.map((name) => endToEnd(name, '--quick')),
  { ...mutations('--quick'), needs: ['tools'] },
  inLab('faults', 0.8, 30, node('test/faults/run.ts', 'ci')),
  chaos(CHAOS_SEEDS.slice(0, 2)),
  lab('ci'),
  demo(),
];

const allSuites = (): Suite[] => [
  ...staticChecks(),
  unit('all'),
  ...Array.from(Map.groupBy(specsOf('features'), folderOf), ([folder, specs]) =>
    features('all', `features/${folder}`, specs),
  ),
  installation('all'),
  lab('all'),
  demo(),
  // It needs 0.9 of a core on average, and misses its deadlines beside more than two small labs.
  quiet(1.4, 90, '--events', '100'),
  chaos(CHAOS_SEEDS),
  mutations(),
  inLab('faults/durability', 1, 30, node('test/faults/run.ts', 'durability', '--kills', '10')),
  ...MATRIX_SLICES.map((slice) =>
    inLab(`faults/matrix-${slice}`, 0.8, 90, node('test/faults/run.ts', '--slice', `${slice}/${MATRIX_SLICES.length}`)),
  ),
  ...SUITES.map((name) => endToEnd(name)),
];

/**
 * A move and two promotions on plain corosync, two adoptions on Proxmox VE, and an off-boarding on each. The first four seeds have
 * found faults.
 */
const CHAOS_SEEDS = ['29', '8', '350', '121', '14', '619', '10'];

const MATRIX_SLICES = [1, 2, 3, 4];

/** `test/features/votes/risk/a.spec.ts` gives `votes`, and `test/released/a.spec.ts` gives `released`. */
const folderOf = (spec: string): string => /^test\/(?:features\/|(?!features\/))([^/]+)\//.exec(spec)?.[1] ?? 'service';

const node = (file: string, ...args: readonly string[]): string[] => [process.execPath, file, ...args];

const staticChecks = (): Suite[] => {
  const check = { needs: [], cores: 1, limitMinutes: 10, readsEveryFile: true, isStatic: true } as const;
  const tsc = 'node_modules/@typescript/native/bin/tsc';
  const shellFiles = globSync(['{src,scripts,debian-package,test,docker}/**/*.sh', '.ci/run'], { cwd: PROJECT });
  return [
    { ...check, name: 'typecheck', argv: node(tsc, '--noEmit') },
    { ...check, name: 'typecheck-web', argv: node(tsc, '-p', 'web') },
    { ...check, name: 'lint', argv: node('node_modules/oxlint/bin/oxlint') },
    { ...check, name: 'format', argv: node('node_modules/oxfmt/bin/oxfmt', '--check') },
    { ...check, name: 'shell', argv: ['shellcheck', ...shellFiles], needs: ['shellcheck'] },
  ];
};

const vitest = (tier: Tier, project: Project, specs: readonly string[], ...args: readonly string[]): string[] => {
  const output = ['--reporter=default', '--silent=passed-only'];
  const selection = ['--project', project, ...selectionOf(tier), ...specs];
  return node('node_modules/vitest/vitest.mjs', 'run', ...output, ...args, ...selection);
};

/** These tests mostly wait for programs, leases and deadlines, so it takes three workers to keep a core busy. */
const withWorkers = (tier: Tier, project: Project, specs: readonly string[]): Omit<Suite, 'name'> => {
  const workers = Math.min(specs.length, 3 * Math.ceil(availableParallelism() / 2));
  const argv = vitest(tier, project, specs, `--maxWorkers=${workers}`);
  return { argv, specs, needs: ['tools'], cores: Math.max(0.7, workers / 3), limitMinutes: 60 };
};

const unit = (tier: Tier): Suite => ({
  ...withWorkers(tier, 'unit', specsOf('unit')),
  name: 'unit',
  readsEveryFile: true,
});

const features = (tier: Tier, name: string, specs: readonly string[]): Suite => ({
  ...withWorkers(tier, 'features', specs),
  name,
});

const installation = (tier: Tier): Suite => ({
  name: 'package',
  argv: vitest(tier, 'package', []),
  specs: specsOf('package'),
  needs: [],
  cores: 0.8,
  limitMinutes: 30,
  readsEveryFile: true,
});

const inLab = (name: string, cores: number, limitMinutes: number, argv: readonly string[]): Suite => ({
  name,
  argv,
  needs: ['lab', 'tools'],
  cores,
  limitMinutes,
});

const endToEnd = (name: string, ...args: readonly string[]): Suite => ({
  ...inLab(`e2e/${name}`, coresOf(name), 45, node('test/e2e/run.ts', ...args, name)),
  specs: [`test/e2e/${name}.spec.ts`],
});

const mutations = (...args: readonly string[]): Suite => ({
  ...inLab('mutations', 1, 90, node('test/mutations/run.ts', ...args)),
  readsEveryFile: true,
});

const chaos = (seeds: readonly string[]): Suite =>
  inLab('chaos', 0.7, 30, node('test/chaos/run.ts', '--labs', '2', '--seed', ...seeds));

const quiet = (cores: number, limitMinutes: number, ...args: readonly string[]): Suite =>
  inLab('quiet', cores, limitMinutes, node('test/quiet/run.ts', '--seed', '1', ...args));

const lab = (tier: Tier): Suite => ({ ...inLab('lab', 0.8, 30, vitest(tier, 'lab', [])), specs: specsOf('lab') });

const demo = (): Suite => inLab('demo', 0.8, 10, node('test/demo/demo.ts', '--once'));
