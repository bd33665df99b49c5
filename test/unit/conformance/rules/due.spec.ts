import { describe, expect, it } from 'vitest';
import { outcomeOf } from '../../../../src/conformance/rules/due.ts';
import {
  confirmationAt,
  conformanceState,
  keepChecks,
  type StoredCheck,
} from '../../../../src/conformance/rules/judge.ts';
import { HOUR_MS, instant, type Instant } from '../../../../src/kernel/time.ts';
import { nodeSeen, ofNode, output } from './seen.ts';

const FILES = {
  current: 'c'.repeat(64),
  edited: 'e'.repeat(64),
  '1.1.0': 'd241e9178001874f3b52100708128e042c359601ca9b33cd0db562a7810f2efe',
  none: 'none',
} as const;
type Files = keyof typeof FILES;

const at = (hour: number): Instant => instant(hour * HOUR_MS);

/** The check of the files, after a node had these at one check per hour. */
const after = (...history: Files[]): readonly StoredCheck[] =>
  history.reduce<readonly StoredCheck[]>((kept, files, hour) => {
    const checks = ofNode(nodeSeen({ support: output(`files ${FILES[files]}\n`) }));
    return keepChecks(
      at(hour),
      checks.filter(({ code }) => code === 'support_files_current'),
      kept,
    ).kept;
  }, []);

describe('a check that is only due', () => {
  it.each<[Files[], string]>([
    [['none', 'none'], 'due'],
    [['1.1.0', '1.1.0'], 'due'],
    [['none', '1.1.0'], 'due'],
    [['1.1.0', 'edited', '1.1.0'], 'due'],
    [['1.1.0', 'current'], 'met'],
    [['edited'], 'failed'],
    [['none', 'edited'], 'failed'],
    [['1.1.0', 'edited', 'edited'], 'failed'],
    [['1.1.0', 'none', 'none'], 'failed'],
    [['current', 'none'], 'failed'],
    [['current', '1.1.0'], 'failed'],
  ])('after the files %j is %s', (history, outcome) => {
    expect(after(...history).map(outcomeOf)).toEqual([outcome]);
  });

  it('leaves the state to the other checks, and needs no confirmation', () => {
    const due = after('1.1.0');
    expect(conformanceState(due)).toBe('conformant');
    expect(conformanceState([...due, { result: 'unknown' }])).toBe('unknown');
    expect(conformanceState([...due, { result: 'failed' }])).toBe('not-conformant');
    expect(confirmationAt(due, at(0))).toBeNull();
  });

  it('has failed only since the files were changed', () => {
    expect(after('1.1.0', '1.1.0', 'edited')).toMatchObject([{ since: at(2), known: { since: at(2) } }]);
  });
});
