import { describe, expect, it } from 'vitest';
import { inStages, isAllowed, refusal } from '../../../../../src/changes/rules/jobs/plan.ts';
import { anyError, anyInfo, anyWarning } from '../../../any-finding.ts';

const step = (name: string) => ({ name, subject: name, hostId: null, input: {} });

describe('the stages of a plan', () => {
  it('are numbered in order, and steps listed together share one', () => {
    const steps = inStages([step('a')], [step('b'), step('c')], [step('d')]);
    expect(steps.map(({ name, stage }) => [name, stage])).toEqual([
      ['a', 0],
      ['b', 1],
      ['c', 1],
      ['d', 2],
    ]);
  });

  it('leave no gap where a stage has nothing to do', () => {
    expect(inStages([], [step('a')], [], [], [step('b')], []).map(({ stage }) => stage)).toEqual([0, 1]);
  });

  it('are empty if there is nothing to do', () => {
    expect(inStages([], [])).toEqual([]);
  });
});

describe('a plan', () => {
  const plan = { steps: [], quorum: null };

  it('is allowed if no finding is an error', () => {
    expect(isAllowed({ ...plan, findings: [] })).toBe(true);
    expect(isAllowed({ ...plan, findings: [anyInfo('i', 's', 'm'), anyWarning('w', 's', 'm')] })).toBe(true);
  });

  it('is refused by a single error among many findings', () => {
    expect(
      isAllowed({ ...plan, findings: [anyInfo('i', 's', 'm'), anyError('e', 's', 'm'), anyWarning('w', 's', 'm')] }),
    ).toBe(false);
  });

  it('that is refused has its reasons and no steps (invariant 3)', () => {
    const reasons = [anyError('e', 's', 'm')];
    expect(refusal(reasons)).toEqual({ steps: [], findings: reasons, quorum: null });
    expect(isAllowed(refusal(reasons))).toBe(false);
  });
});
