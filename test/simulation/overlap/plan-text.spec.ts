import { describe, expect, it } from 'vitest';
import { parsePlan, planText } from './plan-text.ts';
import { planOf } from './plan.ts';

describe('A plan as text', () => {
  it.each([1, 2, 3])('is read as it is printed, for seed %i', (seed) => {
    const text = planText(planOf(seed));
    expect(planText(parsePlan(text))).toBe(text);
  });

  it('needs no seed, and may have comments', () => {
    expect(parsePlan('# Why.\n 5 s to 65 s  acme: power is cut, and acme-2 returns first\n')).toEqual({
      faults: [{ kind: 'power is cut', site: 'acme', node: 1, from: 5, seconds: 60 }],
      seed: 1,
    });
  });

  it.each(['', '5 s to 9 s  acme: node crashes', '9 s to 5 s  acme-1: node crashes'])('refuses %j', (text) => {
    expect(() => parsePlan(text)).toThrow(/no fault/);
  });
});
