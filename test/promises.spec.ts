import { existsSync, globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { PROJECT } from './machine/build.ts';
import { declaredTests, type DeclaredTest } from './runner/declared-tests.ts';

const textOf = (path: string): string => readFileSync(join(PROJECT, path), 'utf8');
const PAGE = textOf('docs/safety.md');

/** A link to a test: words from its title or the title of its suite, and its file. */
interface Proof {
  readonly words: string;
  readonly file: string;
}

const linksIn = (text: string): Proof[] =>
  [...text.matchAll(/\[([^\]]+)\]\(([^)\s]+)\)/g)].map(([, words = '', file = '']) => ({
    words,
    file: join('docs', file),
  }));

const [, SECTION = ''] = /^## What Umpire never does to a cluster$([\s\S]*?)^## /m.exec(PAGE) ?? [];
const PROMISES = SECTION.split(/^- /m)
  .slice(1)
  .map((bullet) => {
    const text = (bullet.split('\n\n')[0] ?? '').replace(/\s+/g, ' ');
    const [sentence = '', proofs = '', more = ''] = text.split(/ (?:Proof|More):/);
    return { sentence, proofs: linksIn(proofs), more: linksIn(more) };
  });

const testsOf = ({ words, file }: Proof): DeclaredTest[] =>
  existsSync(join(PROJECT, file))
    ? declaredTests(file, textOf(file)).filter(({ titles }) => titles.some((title) => title.includes(words)))
    : [];

const numbersIn = (text: string, lists: RegExp): number[] =>
  [...text.matchAll(lists)].flatMap(([, list = '']) => list.split(/\D+/).map(Number));

const NAMED_INVARIANTS = /invariants? (\d+(?:(?:, | and )\d+)*)/g;
const BRACKETED_INVARIANTS = /\((\d+(?:, \d+)*)\)/g;

describe('What Umpire never does', () => {
  it('is stated in sentences that this test can find', () => {
    expect(PROMISES.length).toBeGreaterThan(29);
  });

  it.each(PROMISES)('is proven by tests that npm test runs: $sentence', ({ proofs, more }) => {
    expect(proofs).not.toEqual([]);
    const notRun = proofs.filter((proof) => !testsOf(proof).some(({ runsInNpmTest }) => runsInNpmTest));
    expect(notRun, 'npm test does not run these: move them after "More:"').toEqual([]);
    expect(more.filter((proof) => testsOf(proof).length === 0)).toEqual([]);
  });

  it('has a test in npm test for each of its invariants', () => {
    const titles = globSync('test/{unit,features,e2e}/**/*.spec.ts', { cwd: PROJECT })
      .filter((file) => textOf(file).includes('invariant'))
      .flatMap((file) => declaredTests(file, textOf(file)))
      .flatMap((test) => (test.runsInNpmTest ? test.titles : []));
    const tested = numbersIn(titles.join('\n'), NAMED_INVARIANTS);
    const promised = new Set([...numbersIn(PAGE, BRACKETED_INVARIANTS), ...numbersIn(PAGE, NAMED_INVARIANTS)]);
    expect(promised.size).toBeGreaterThan(29);
    expect([...promised].filter((number) => !tested.includes(number))).toEqual([]);
  });
});
