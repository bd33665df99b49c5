import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { PROJECT } from './machine/build.ts';
import { mutate } from './mutations/mutation.ts';
import { PROMISES_BY_SUBJECT } from './promises/all.ts';
import { needsLab, type Proof } from './promises/promise.ts';
import { declaredTests, type DeclaredTest } from './runner/declared-tests.ts';

const PROMISES = Object.values(PROMISES_BY_SUBJECT).flat();

/** This spec makes a suite of each table in the folder of the same name. */
const REFUSALS = 'test/unit/corosync/scripts/refusals';
const refusalSuites = globSync(join(PROJECT, REFUSALS, '*.ts'))
  .flatMap((file) => readFileSync(file, 'utf8').match(/(?<=^ +title: ').*(?=',$)/gm) ?? [])
  .map((title): DeclaredTest => ({ titles: [title], runsInCi: true }));

const parsed = new Map<string, DeclaredTest[]>([[`${REFUSALS}.spec.ts`, refusalSuites]]);
const testsIn = (file: string): DeclaredTest[] => {
  const path = join(PROJECT, file);
  if (!parsed.has(file) && existsSync(path)) parsed.set(file, declaredTests(file, readFileSync(path, 'utf8')));
  return parsed.get(file) ?? [];
};

const testsOf = ([file, words]: Proof): DeclaredTest[] =>
  testsIn(`test/${file}`).filter(({ titles }) => titles.some((title) => title.includes(words)));

const invariantsIn = (text: string): number[] =>
  [...text.matchAll(/invariants? (\d+(?:(?:, | and )\d+)*)/g)].flatMap(([, list = '']) =>
    list.split(/\D+/).map(Number),
  );

describe('What Umpire never does', () => {
  it.each(PROMISES)('is proven by tests that CI runs, also on real daemons: $never', ({ proofs, more = [] }) => {
    expect(proofs.filter(needsLab), 'name a test in e2e').not.toEqual([]);
    const notRun = proofs.filter((proof) => !testsOf(proof).some(({ runsInCi }) => runsInCi));
    expect(notRun, 'CI does not run these: move them to "more"').toEqual([]);
    expect(more.filter((proof) => testsOf(proof).length === 0)).toEqual([]);
  });

  it.each(PROMISES)('has mutations that fit the source, and one that needs no lab: $never', ({ proofs, mutations }) => {
    for (const mutation of mutations) {
      expect(() => mutate(readFileSync(join(PROJECT, mutation.file), 'utf8'), mutation)).not.toThrow();
      const { lab, first } = mutation;
      if (first) expect(testsOf(first), first.join(': ')).not.toEqual([]);
      expect(proofs.filter((proof) => (lab ? proof[0] === lab.file : !needsLab(proof)))).not.toEqual([]);
      expect(lab?.after.filter((words) => testsOf([lab.file, words]).length === 0) ?? []).toEqual([]);
    }
    expect(mutations.filter(({ lab }) => !lab)).not.toEqual([]);
  });

  it('has a test in CI for each of its invariants', () => {
    const titles = globSync('test/{unit,features,e2e}/**/*.spec.ts', { cwd: PROJECT })
      .filter((file) => readFileSync(join(PROJECT, file), 'utf8').includes('invariant'))
      .flatMap(testsIn)
      .flatMap((test) => (test.runsInCi ? test.titles : []));
    const tested = invariantsIn(titles.join('\n'));
    const promised = new Set([
      ...PROMISES.flatMap(({ invariants = [] }) => invariants),
      ...invariantsIn(JSON.stringify(PROMISES)),
    ]);
    expect(promised.size).toBeGreaterThan(29);
    expect([...promised].filter((number) => !tested.includes(number))).toEqual([]);
  });
});
