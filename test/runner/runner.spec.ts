import { globSync } from 'node:fs';
import { devNull } from 'node:os';
import { basename, join, matchesGlob } from 'node:path';
import { describe, expect, it } from 'vitest';
import { WORLDS } from '../e2e/worlds/all.ts';
import { PROJECT } from '../machine/build.ts';
import { allParts, choose, type Part } from './parts.ts';
import { runAll } from './run-all.ts';
import { runPart } from './run-part.ts';

/* Only what would let `npm test` pass although it should not. Any other fault of the runner shows when it is used. */

const part = (name: string, code: string, more: Partial<Part> = {}): Part => ({
  name,
  lane: 'others',
  argv: [process.execPath, '--eval', code],
  needs: [],
  limitMinutes: 1,
  ...more,
});

const resultsOf = async (parts: readonly Part[], nothingMayBeSkipped = false): Promise<string[]> => {
  const outcomes = await runAll(parts, {
    obstacles: Promise.resolve(new Map([['lab', 'No root.']])),
    nothingMayBeSkipped,
    run: (each) => runPart(each, { logFile: devNull, isShown: false, stop: new AbortController().signal }),
  });
  return outcomes.map(({ result, why }) => (why === undefined ? result : `${result}: ${why}`));
};

describe('A part', () => {
  it('fails unless its program exits with 0 in time, and stops no other', async () => {
    const parts = [
      part('exits', 'process.exit(3)'),
      part('killed', 'process.kill(process.pid, "SIGKILL")'),
      part('hangs', 'setInterval(() => {}, 1000)', { limitMinutes: 0.005 }),
      part('fine', ''),
    ];
    expect(await resultsOf(parts)).toEqual([
      'failed: exit code 3',
      'failed: ended by SIGKILL',
      'failed: not done in 0.005 minutes',
      'passed',
    ]);
  });

  it('is skipped if the machine cannot run it, which fails in CI', async () => {
    const parts = [part('e2e', '', { needs: ['lab'] })];
    expect(await resultsOf(parts)).toEqual(['skipped: No root.']);
    expect(await resultsOf(parts, true)).toEqual(['failed: No root.']);
  });

  it('does not run on an old build', async () => {
    const parts = [part('build', 'process.exit(1)'), part('e2e', '', { lane: 'labs', needs: ['build'] })];
    expect(await resultsOf(parts)).toEqual(['failed: exit code 1', 'failed: The service was not built.']);
  });

  it('that is misspelt selects nothing', () => {
    expect(choose(allParts(), ['unit', 'untit'])).toEqual({ unknown: ['untit'] });
  });
});

interface Projects {
  readonly test: {
    readonly projects: readonly { readonly test: { readonly name: string; readonly include: readonly string[] } }[];
  };
}

// Imported by its path only: it is no part of the TypeScript project.
const { default: config } = (await import(join(PROJECT, 'vitest.config.ts'))) as { default: Projects };
const projects = config.test.projects.map(({ test }) => test);
const specs = globSync('test/**/*.spec.ts', { cwd: PROJECT });

describe('Every spec', () => {
  it('belongs to exactly one project, which is a part', () => {
    const projectsOf = (spec: string) =>
      projects.filter(({ include }) => include.some((glob) => matchesGlob(spec, glob)));
    expect(specs.filter((spec) => projectsOf(spec).length !== 1)).toEqual([]);
    expect(allParts().map(({ name }) => name)).toEqual(expect.arrayContaining(projects.map(({ name }) => name)));
  });

  it('in test/e2e has its world', () => {
    const suites = specs.filter((spec) => spec.startsWith('test/e2e/')).map((spec) => basename(spec, '.spec.ts'));
    expect(Object.keys(WORLDS).sort()).toEqual(suites.sort());
  });
});
