import { describe, expect, it } from 'vitest';
import { declaredTests } from './declared-tests.ts';

const runs = (source: string, path = 'test/unit/some.spec.ts'): boolean[] =>
  declaredTests(path, source).map(({ runsInCi }) => runsInCi);

describe('A declared test', () => {
  it('has the titles of its suites', () => {
    const source = "describe('a', () => { it.each([1])('b %s', () => {}); it(`c ${d}`, () => {}); });";
    expect(declaredTests('test/some.spec.ts', source).map(({ titles }) => titles)).toEqual([
      ['a', 'b %s'],
      ['a', 'c ${d}'],
    ]);
  });

  it.each([
    "it('a', () => {});",
    "it('a', () => {}, 5_000);",
    "it('a', body, 5_000);",
    "it('a', { tags: 'sshd' }, () => {});",
    "it.concurrent.each([1])('a', { timeout: 5 }, () => {});",
    "describe.skipIf(labObstacle() !== null)('a', () => { it('b', () => {}); });",
    "onEachDatabase('a', (start) => { it('b', () => {}); });",
  ])('runs in CI: %s', (source) => {
    expect(runs(source)).toEqual([true]);
  });

  it.each([
    "it('a', { tags: 'thorough' }, () => {});",
    "it('a', OPTIONS, () => {});",
    "describe('a', { tags: ['thorough'] }, () => { it('b', () => {}); });",
    `/** @module-${'tag'} thorough */ it('a', () => {});`,
    "it.skip('a', () => {});",
    "it.todo('a');",
    "describe.skipIf(true)('a', () => { it('b', () => {}); });",
    "if (isSo) it('a', () => {});",
    "const unused = () => { it('a', () => {}); };",
    "describeInOwnLab('a', {}, () => { it('b', () => {}); });",
  ])('does not count as running: %s', (source) => {
    expect(runs(source)).toEqual([false]);
  });

  it('runs in an end-to-end suite only if that is a quick one', () => {
    const source = "describeWorld('a', options, (world) => { it('b', () => {}); });";
    expect([runs(source, 'test/e2e/tour.spec.ts'), runs(source, 'test/e2e/rollover.spec.ts')]).toEqual([
      [true],
      [false],
    ]);
  });
});
