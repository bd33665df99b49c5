import { expect, it } from 'vitest';
import { wasPromoted, type HostEvidence } from '../../../src/backups/rules/serving-host.ts';

const IDLE: HostEvidence = { serves: false, hasNewCertificate: false, clusters: 0 };
const asRecorded = (clusters: number): HostEvidence => ({ serves: true, hasNewCertificate: false, clusters });
const preparedSince = (clusters: number): HostEvidence => ({ serves: true, hasNewCertificate: true, clusters });

it.each([
  ['is parked', false, asRecorded(3), IDLE],
  ['is parked, and the arbiter is dead', false, IDLE, IDLE],
  ['is parked, and a cluster was pointed at it by hand', false, asRecorded(2), { ...IDLE, clusters: 1 }],
  ['is the old host of a promotion that the backup knows', false, asRecorded(2), asRecorded(0)],
  ['serves, and no cluster has followed yet', true, asRecorded(3), preparedSince(0)],
  ['serves, and the arbiter is dead', true, IDLE, preparedSince(3)],
  ['is an old host to which the clusters have returned', true, IDLE, asRecorded(2)],
  ['was promoted, and most clusters are back on the arbiter', false, preparedSince(2), preparedSince(1)],
  ['was promoted after the arbiter got a new certificate', true, preparedSince(1), preparedSince(2)],
])('a standby that %s: promoted is %s', (_, expected, arbiter, standby) => {
  expect(wasPromoted(arbiter, standby)).toBe(expected);
});
