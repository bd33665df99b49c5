import { expect, it } from 'vitest';
import { codesFor } from '../../../src/incidents/rules/customer-parts.ts';
import type { Notified } from '../../../src/incidents/rules/incident-state.ts';

const assessment = { causes: [{ code: 'arbiter_down' }] };

it.each([
  [{ bakery: ['qnetd_stopped', 'arbiter_down'] }, ['qnetd_stopped', 'arbiter_down']],
  [undefined, ['arbiter_down']],
])('what a customer was told is its own part, or else the first cause: %j', (parts, codes) => {
  expect(codesFor('bakery', { parts, assessment } as unknown as Notified)).toEqual(codes);
});
