import { expect, it } from 'vitest';
import type { Member } from '../../../../src/alerts/incidents/rules/alert-cause.ts';
import { placeAlert } from '../../../../src/alerts/incidents/rules/placement.ts';
import { KEYS, type Assessment } from '../../../../src/diagnosis/rules/cause.ts';
import { instant } from '../../../../src/kernel/time.ts';

const ALERT = { rule: 'vote_absent', clusterId: 'duo', customerId: 'bakery', arbiterId: 'north' } as Member;
const NOT_READ = { causes: [{ code: 'not_read_yet', key: KEYS.access('duo') }] } as unknown as Assessment;

const keyWhile = (openKey: string): string => {
  const open = new Map([[openKey, { clearedAt: null }]]);
  return placeAlert(ALERT, { assessment: NOT_READ, current: null, open, now: instant(0) });
};

it('a cluster whose reading is late joins the incident of its own arbiter only', () => {
  expect(keyWhile(KEYS.arbiter('north'))).toBe(KEYS.arbiter('north'));
  expect(keyWhile(KEYS.arbiter('south'))).toBe(KEYS.access('duo'));
});
