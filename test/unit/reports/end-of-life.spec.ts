import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { instant } from '../../../src/kernel/time.ts';
import { endOfLifeOf } from '../../../src/reports/fleet/rules/end-of-life.ts';

const on = (version: string, time: string) => endOfLifeOf(version, instant(Date.parse(time)));

it('warns from the day on which a version of Node.js ends', () => {
  expect(on('24.21.0', '2028-04-29T23:59:59Z')).toBeNull();
  expect(on('24.21.0', '2028-04-30T00:00:00Z')).toMatchObject({ params: { major: 24, date: '2028-04-30' } });
  expect(on('26.1.0', '2028-04-30T00:00:00Z')).toBeNull();
});

it('knows that day for every version on which Umpire runs', () => {
  const script = readFileSync(new URL('../../../scripts/node.sh', import.meta.url), 'utf8');
  const majors = script.match(/(?<=^MAJOR=)\d+|(?<=^ +v)\d+(?=\.\*\))/gm) ?? [];
  expect(majors.length).toBeGreaterThan(1);
  expect(majors.filter((major) => on(`${major}.0.0`, '2100-01-01') === null)).toEqual([]);
});
