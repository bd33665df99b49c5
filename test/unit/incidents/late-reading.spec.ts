import { expect, it } from 'vitest';
import type { MemberAlert } from '../../../src/incidents/rules/alert-cause.ts';
import { placeAlert } from '../../../src/incidents/rules/placement.ts';
import { BEHIND_WITH_CHECKS } from '../../../src/diagnosis/rules/access.ts';
import { KEYS } from '../../../src/diagnosis/rules/cause.ts';
import { instant } from '../../../src/kernel/time.ts';

const ALERT = { rule: 'vote_absent', clusterId: 'duo', customerId: 'bakery', arbiterId: 'north' } as MemberAlert;

const keyWhile = (openKey: string): string => {
  const open = new Map([[openKey, { key: openKey, clearedAt: null, isKnown: true, cause: 'arbiter_down' } as const]]);
  return placeAlert(ALERT, { assessment: BEHIND_WITH_CHECKS, current: null, open, now: instant(0) });
};

it('a cluster whose reading is late joins the incident of its own arbiter only', () => {
  expect(keyWhile(KEYS.arbiter('north'))).toBe(KEYS.arbiter('north'));
  expect(keyWhile(KEYS.arbiter('south'))).toBe(KEYS.checks);
});

it.each([KEYS.cluster, KEYS.access, KEYS.certificate])('it joins an incident of its own cluster only (%#)', (keyOf) => {
  expect(keyWhile(keyOf('duo'))).toBe(keyOf('duo'));
  expect(keyWhile(keyOf('pair'))).toBe(KEYS.checks);
});
