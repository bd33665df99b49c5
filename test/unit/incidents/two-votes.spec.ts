import { describe, expect, it } from 'vitest';
import { dueAt, timersFor } from '../../../src/incidents/rules/grace-period.ts';
import { KEYS, type Assessment } from '../../../src/diagnosis/rules/cause.ts';
import { instant } from '../../../src/kernel/time.ts';

describe.each(['two_qnetds', 'split_brain'] as const)('the first message about %s', (code) => {
  const waitIn = (key: string) => {
    const cause = { code, key, culprits: [], subject: 'duo', isAboutArbiter: false, action: null };
    const assessment: Assessment = { key, causes: [cause], meaning: 'may_run_twice' };
    return dueAt(timersFor(assessment, [], instant(0)));
  };

  it('does not wait in the incident about the quorum', () => {
    expect(waitIn(KEYS.quorum('C'))).toBe(0);
  });

  it('is not sent by a lesser incident that sees the cause first, unless no other follows', () => {
    expect(waitIn(KEYS.cluster('C'))).toBe(10_000);
  });
});
