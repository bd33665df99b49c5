import { expect, it } from 'vitest';
import { forEachTest } from '../../runner/set-up.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';
import { startWellApp } from './sources.ts';

const app = forEachTest(startWellApp);

/** The qnetds that each reading of the arbiter asks for during these loops. */
const qnetdsReadIn = async (...loops: Parameters<typeof app.tick>): Promise<number[]> => {
  const before = app.hosts.calls.length;
  await app.tick(...loops);
  const readings = app.hosts.calls.slice(before).filter(({ script }) => script === 'look-arbiter.sh');
  return readings.map(({ args }) => args.length);
};

it('after a job, only the qnetd of its cluster is read, however many the arbiter has', async () => {
  await takeOwnForPrepared(app, app.arbiterId, await app.customer('Another'));
  expect(await app.ended(await app.rotate())).toMatchObject({ state: 'done' });
  expect(await qnetdsReadIn('read-after-job')).toEqual([1]);
  expect(await qnetdsReadIn('look-at-arbiter')).toEqual([2]);
});
