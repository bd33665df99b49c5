import { describe, expect, it } from 'vitest';
import { whatFailed } from './what-failed.ts';

const quiet = (count: number): string[] => Array.from({ length: count }, (_, index) => `step ${index + 1} is done`);

describe('The report on a failed part', () => {
  it('has each failure with its reason, from anywhere in the output', () => {
    const reason = ['AssertionError: expected 45 to be greater than 50', ' ❯ test/e2e/rollover.spec.ts:61:5'];
    const failure = [' FAIL  |e2e| test/e2e/rollover.spec.ts > every node connects again', ...reason];
    const told = whatFailed([...quiet(300), ...failure, '', ...quiet(300)]);
    expect(told.slice(0, 3)).toEqual(failure);
    expect(told.length).toBeLessThan(20);
  });

  it('is the end of the output if the program marks no failure', () => {
    expect(whatFailed([...quiet(100), 'error TS2322: Type string is not a number'])).toHaveLength(20);
    expect(whatFailed([...quiet(100), 'error TS2322']).at(-1)).toBe('error TS2322');
    expect(whatFailed([])).toEqual([]);
  });

  it('stays short however much has failed', () => {
    const told = whatFailed(Array.from({ length: 500 }, (_, index) => `FAILED cell ${index}`));
    expect(told).toHaveLength(61);
    expect(told.at(-1)).toBe('… 440 more lines about failures');
  });
});
