import { expect, it } from 'vitest';
import { codesFor } from '../../../src/incidents/rules/customer-parts.ts';
import type { Notified } from '../../../src/incidents/rules/incident-state.ts';

const assessment = { causes: [{ code: 'arbiter_down' }] };

it.each([
  [{ bakery: ['qnetd_stopped', 'arbiter_down'] }, ['qnetd_stopped', 'arbiter_down']],
  [{ bakery: 'qnetd_stopped' }, ['qnetd_stopped']],
  [undefined, ['arbiter_down']],
])('what a customer was told is read from each form in which it was stored: %j', (parts, codes) => {
  expect(codesFor('bakery', { parts, assessment } as unknown as Notified)).toEqual(codes);
});
