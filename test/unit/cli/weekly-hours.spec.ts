import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { hoursText, parseHours } from '../../../src/cli/weekly-hours.ts';
import { readSchedule } from '../../../src/platform/clock/cron.ts';

describe('hours in words', () => {
  it.each([
    ['Saturdays 02:30', '30 2 * * 6', 180],
    [' saturday at 2:30 ', '30 2 * * 6', 180],
    ['SAT, sun 03:00 - 04:30', '0 3 * * 0,6', 90],
    ['Tuesdays and Thursdays 01:00 to 02:00', '0 1 * * 2,4', 60],
    ['Mon-Fri 22:00-01:00', '0 22 * * 1,2,3,4,5', 180],
    ['Fri–Mon 23:30–00:30', '30 23 * * 0,1,5,6', 60],
    ['weekends 0:00-0:00', '0 0 * * 0,6', 1440],
    ['daily 03:00', '0 3 * * *', 180],
  ])('%j is %j for %i minutes', (text, cron, durationMinutes) => {
    expect(parseHours(text)).toEqual({ cron, durationMinutes });
  });

  it.each([
    '',
    '02:30',
    'Saturdays',
    'S 02:30',
    'Sat 24:00',
    'Sat 2:30 pm',
    'Sat, 02:30',
    'constructor 02:30',
    'Mon-Wed-Fri 1:00',
  ])('%j is refused', (text) => expect(parseHours(text)).toBeNull());

  it('are shown in cron’s notation if words cannot say them', () => {
    expect(hoursText({ cron: '0 3 1 * *', durationMinutes: 120 })).toBe('"0 3 1 * *" for 2 h');
  });

  it('are refused, or are a valid schedule that is read back as it is shown', async () => {
    const day = fc.constantFrom(
      'mon',
      'Sundays',
      'fri-tue',
      'sat,sun',
      'wed and thu',
      'daily',
      'weekdays',
      'x',
      '-',
      '',
    );
    const time = fc.tuple(fc.nat(25), fc.nat(61)).map(([hour, minute]) => `${hour}:${String(minute).padStart(2, '0')}`);
    const near = fc.tuple(day, time, fc.option(time)).map(([days, from, to]) => `${days} ${from}${to ? `-${to}` : ''}`);
    const property = fc.property(fc.oneof(near, fc.string()), (text) => {
      const hours = parseHours(text);
      if (!hours) return;
      expect(readSchedule({ ...hours, timeZone: 'UTC', durationMinutes: 60 }).ok).toBe(true);
      expect(parseHours(hoursText(hours))).toEqual(hours);
    });
    await fc.assert(property);
  });
});
