import { afterEach, describe, expect, it, vi } from 'vitest';
import { jobName } from '../../../src/cli/terminal/text.ts';
import { localTime, parseTime } from '../../../src/cli/parse-time.ts';

afterEach(() => vi.unstubAllEnvs());

describe('a time that is typed in Berlin, on the evening before the clocks go forward', () => {
  const NOW = Date.parse('2027-03-27T21:00:30+01:00');

  it.each([
    ['22:00', '2027-03-27 22:00 +01:00'],
    ['21:00', '2027-03-27 21:00 +01:00'],
    ['8:15', '2027-03-28 08:15 +02:00'],
    ['2027-07-01 22:00', '2027-07-01 22:00 +02:00'],
    ['2027-07-01T22:00:00.000Z', '2027-07-02 00:00 +02:00'],
    ['2027-07-01 22:00 -03:30', '2027-07-02 03:30 +02:00'],
  ])('%s is %s', (text, shown) => {
    vi.stubEnv('TZ', 'Europe/Berlin');
    expect(localTime(parseTime(text, NOW) ?? NaN)).toBe(shown);
    expect(parseTime(shown, NOW)).toBe(parseTime(text, NOW));
  });

  it.each(['', 'tonight', '22', '24:00', '22:00Z', '2027-02-31 22:00', '2027-13-01 22:00', '1.7.2027 22:00'])(
    '"%s" is refused',
    (text) => expect(parseTime(text, NOW)).toBeNull(),
  );
});

it.each([
  ['reconcile', {}, 'reconcile'],
  ['reconcile', { toArbiterId: 'an id' }, 'move'],
  ['restrict', { lift: false }, 'restrict'],
  ['restrict', { lift: true }, 'restrict --lift'],
  ['prove-arbiter', {}, 'test-arbiter'],
] as const)('the job %s with %j is called after the command %s', (kind, options, name) => {
  expect(jobName({ kind, options })).toBe(name);
});
