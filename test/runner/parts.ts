import { globSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../machine/build.ts';
import { runsEverything, SELECTION } from './selection.ts';

/** What a part needs of the machine beyond the project's own packages. */
export type Need = 'tools' | 'shellcheck' | 'lab' | 'build';

/**
 * Lanes run side by side, and the parts of a lane one after another. Parts that start a lab never overlap, because real daemons
 * miss their deadlines if there are too many. Installing the package uses only one core, so it must not be left for the end.
 * `alone` begins when the others have ended, because the end-to-end suites would leave them almost nothing of the processors.
 */
export type Lane = 'labs' | 'package' | 'others' | 'alone';

/** One part of `npm test`: a program that exits with 0 on success. */
export interface Part {
  readonly name: string;
  readonly lane: Lane;
  readonly argv: readonly string[];
  readonly needs: readonly Need[];
  /** After this it counts as hung: well beyond what it takes on two busy cores. */
  readonly limitMinutes: number;
}

const tool = (file: string, ...args: string[]): string[] => [
  process.execPath,
  join(PROJECT, 'node_modules', file),
  ...args,
];
const script = (file: string, ...args: string[]): string[] => [process.execPath, join(PROJECT, 'test', file), ...args];
const suite = (project: string, ...args: string[]): string[] =>
  tool('vitest/vitest.mjs', 'run', '--project', project, '--silent=passed-only', ...SELECTION, ...args);

const shellFiles = (): string[] => [
  ...globSync('{src,scripts,test,docker}/**/*.sh', { cwd: PROJECT }),
  ...globSync('.ci/run', { cwd: PROJECT }),
];

/**
 * A move and two promotions on plain corosync, two adoptions on Proxmox VE, and an off-boarding on each. The first four seeds have
 * found faults.
 */
const CHAOS_SEEDS = ['29', '8', '350', '121', '14', '619', '10'].slice(0, runsEverything ? undefined : 2);

const inLane = (lane: Lane, parts: readonly Omit<Part, 'lane'>[]): Part[] => parts.map((part) => ({ ...part, lane }));

export const allParts = (): Part[] => [
  ...inLane('others', [
    { name: 'build', argv: script('runner/build-service.ts'), needs: [], limitMinutes: 10 },
    { name: 'typecheck', argv: tool('@typescript/native/bin/tsc', '--noEmit'), needs: [], limitMinutes: 10 },
    { name: 'typecheck-web', argv: tool('@typescript/native/bin/tsc', '-p', 'web'), needs: [], limitMinutes: 10 },
    { name: 'lint', argv: tool('oxlint/bin/oxlint'), needs: [], limitMinutes: 10 },
    { name: 'format', argv: tool('oxfmt/bin/oxfmt', '--check'), needs: [], limitMinutes: 10 },
    { name: 'shell', argv: ['shellcheck', ...shellFiles()], needs: ['shellcheck'], limitMinutes: 10 },
    { name: 'unit', argv: suite('unit', '--maxWorkers=3'), needs: ['tools'], limitMinutes: 45 },
    // These tests mostly wait for leases and deadlines, so more of them than there are processors run at once.
    { name: 'features', argv: suite('features', '--maxWorkers=5'), needs: ['tools', 'build'], limitMinutes: 70 },
  ]),
  { name: 'package', lane: 'package', argv: suite('package'), needs: ['build'], limitMinutes: 30 },
  ...inLane('labs', [
    // The busiest first, so that it has ended when the feature tests begin.
    { name: 'faults', argv: script('faults/run.ts', 'ci'), needs: ['lab', 'tools', 'build'], limitMinutes: 120 },
    {
      name: 'chaos',
      argv: script('chaos/run.ts', '--labs', '2', '--seed', ...CHAOS_SEEDS),
      needs: ['lab', 'build'],
      limitMinutes: 30,
    },
    { name: 'lab', argv: suite('lab'), needs: ['lab'], limitMinutes: 30 },
    { name: 'demo', argv: script('demo/demo.ts', '--once'), needs: ['lab', 'build'], limitMinutes: 5 },
  ]),
  { name: 'e2e', lane: 'alone', argv: script('e2e/run.ts'), needs: ['lab', 'tools', 'build'], limitMinutes: 150 },
];

/** The requested parts, or the unknown names. */
export type Choice = { readonly parts: readonly Part[] } | { readonly unknown: readonly string[] };

/**
 * Chooses parts by name, or all if none is named. Adds `build` if one of them needs it.
 */
export const choose = (all: readonly Part[], names: readonly string[]): Choice => {
  const unknown = names.filter((name) => !all.some((part) => part.name === name));
  if (unknown.length > 0) return { unknown };
  const named = all.filter(({ name }) => names.length === 0 || names.includes(name));
  const building = named.some(({ needs }) => needs.includes('build'));
  return { parts: all.filter((part) => named.includes(part) || (building && part.name === 'build')) };
};
