import { expect, it } from 'vitest';
import { instant } from '../../../src/kernel/time.ts';
import { endOfLifeAt } from '../../../src/reports/fleet/rules/end-of-life.ts';

const on = (time: string) => endOfLifeAt(instant(Date.parse(time)));

it('warns from the day on which the running version of Node.js ends', () => {
  const major = Number.parseInt(process.versions.node, 10);
  expect(on('2029-04-29T23:59:59Z')).toBeNull();
  expect(on('2029-04-30T00:00:00Z')).toMatchObject({ params: { major, date: '2029-04-30' } });
});
