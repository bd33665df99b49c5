import { expect, it } from 'vitest';
import { readFleet } from './read-fleet.ts';

const endOf = (time: string): string | undefined =>
  readFleet(`maintenanceWindows:\n  - customer: A\n    reason: r\n    from: 2027-01-01T00:00:00Z\n    to: ${time}`)
    .maintenanceWindows?.[0]?.to;

it.each([
  ['2027-01-09T22:00:00.5Z', '2027-01-09T22:00:00.5Z'],
  ['2027-01-09 22:00:00Z', '2027-01-09T22:00:00Z'],
  ['2027-01-09 22:00 UTC', '2027-01-09T22:00:00Z'],
  ['2027-01-09t22:00z', '2027-01-09T22:00:00Z'],
  ['2027-01-09 22:00:00+01', '2027-01-09T22:00:00+01:00'],
  ['2027-01-09 9:00:00 -0330', '2027-01-09T09:00:00-03:30'],
])('a fleet file may have the time %s', (written, meant) => expect(endOf(written)).toBe(meant));

it.each(['2027-01-09 22:00:00', '2027-01-09', '2027-02-30 22:00:00Z', '2027-01-09 22:00 CST', '09.01.2027 22:00Z'])(
  'a fleet file is refused with the time %s',
  (written) => expect(() => endOf(written)).toThrow(/^line 5: .*must be a time with its zone/),
);
