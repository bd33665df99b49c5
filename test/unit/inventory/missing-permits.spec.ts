import { describe, expect, it } from 'vitest';
import { forManyClusters, missingWindows } from '../../../src/inventory/permits/rules/missing-permits.ts';
import type { AccessWindow } from '../../../src/inventory/permits/rules/windows.ts';
import { actionFor } from '../../../src/kernel/findings/catalogue.ts';
import { HOUR_MS, instant } from '../../../src/kernel/time.ts';
import { REBUILD_PACE, USUAL_PACE } from '../../../src/campaigns/rules/campaign.ts';
import { minutesForMoving } from '../../../src/campaigns/rules/window.ts';

const NOW = instant(0);
const NOWHERE = { subject: '', clusterId: null, arbiterId: null, jobId: null, isAboutNode: false };

const cluster = (name: string, customerId: string, signers = ['ada']) => ({
  name,
  customerId,
  restriction: { customer: customerId, signers, gate: '' },
});
const FLEET = [
  cluster('duo', 'acme'),
  cluster('pair', 'bank'),
  { name: 'open', customerId: 'cafe', restriction: null },
];

const WINDOW = {
  customers: 'all',
  signerName: 'Ada',
  signerFingerprint: 'ada',
  until: instant(HOUR_MS),
} as AccessWindow;
const openFor = (customerIds: readonly string[], window = WINDOW) => new Map(customerIds.map((id) => [id, window]));

describe('the windows that are missing', () => {
  it('are one finding for a fleet, whose command opens one window that lasts long enough', () => {
    const [finding, ...others] = missingWindows(FLEET, openFor([]), 130, NOW);
    expect(others).toEqual([]);
    expect(finding?.message).toBe(
      'duo and 1 more are restricted, and this needs an access window, but no window is open.',
    );
    expect(actionFor('window_needed', { ...NOWHERE, params: finding?.params })?.command).toBe(
      'umpire window --all --for 3h',
    );
  });

  it('leave out customers that have one, and clusters that are not restricted', () => {
    expect(missingWindows(FLEET, openFor(['acme']), 60, NOW)).toMatchObject([{ params: { customerId: 'bank' } }]);
    expect(missingWindows(FLEET, openFor(['acme', 'bank']), 60, NOW)).toEqual([]);
  });

  it('include one that has another name for the customer', () => {
    const renamed = openFor(['acme'], { ...WINDOW, customers: ['acme ltd'] });
    expect(missingWindows(FLEET.slice(0, 1), renamed, 60, NOW)).toMatchObject([{ params: { cause: 'other-name' } }]);
  });

  it('do not hold up a fleet for one cluster that does not know the signer', () => {
    const odd = cluster('odd', 'acme', ['bo']);
    const severities = (clusters: typeof FLEET) =>
      forManyClusters(missingWindows(clusters, openFor(['acme', 'bank']), 60, NOW), clusters).map(
        ({ severity }) => severity,
      );
    expect(severities([...FLEET, odd])).toEqual(['warning']);
    expect(severities([odd])).toEqual(['error']);
  });
});

it('a window for many moves grows with their number, and stays below the longest that a gate accepts', () => {
  const fleetOf = (length: number) => Array.from({ length }, (_, at) => ({ customerId: String(at) }));
  expect(minutesForMoving(fleetOf(300), REBUILD_PACE)).toBe(46);
  expect(minutesForMoving(fleetOf(300), USUAL_PACE)).toBe(330);
  expect(minutesForMoving(fleetOf(10_000), USUAL_PACE)).toBe(23 * 60);
});
