import { expect, it } from 'vitest';
import { placeOf, STOCK_INSTANCE } from '../../../src/corosync/qnetd/instance-place.ts';
import type { LoopName } from '../../../src/platform/clock/loop-registry.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';
import { startWellApp } from './sources.ts';

const app = forEachTest(startWellApp);

/** The arguments of all readings of the arbiter in one round of a loop. */
const askedIn = async (loop: LoopName): Promise<string[]> => {
  const before = app.hosts.calls.length;
  await app.tick(loop);
  return app.hosts.calls.slice(before).flatMap(({ script, args }) => (script === 'look-arbiter.sh' ? args : []));
};

it('after a job, only the qnetd of its cluster is read, however many the arbiter has', async () => {
  const other = placeOf(await takeOwnForPrepared(app, app.arbiterId, await app.customer('Another')));
  expect(await app.ended(await app.rotate())).toMatchObject({ state: 'done' });
  const afterJob = await askedIn('read-after-job');
  expect(afterJob).toContain(STOCK_INSTANCE.key);
  expect(afterJob).not.toContain(other.key);
  expect(await askedIn('look-at-arbiter')).toContain(other.key);
});
