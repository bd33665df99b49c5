import { expect, it } from 'vitest';
import { User } from '../../cli/user.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN, presentClock } from '../app.ts';
import { SHARED, startGuestsApp } from './guests-app.ts';

const app = forAllTests(() => startGuestsApp(undefined, { clock: presentClock() }));
const user = forAllTests(() => new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN }));

it('says that a frozen guest and one with onboot wait for their own node', async () => {
  app.site.guest(100, `onboot: 1\n${SHARED}`).guest(101, SHARED);
  app.site.guest(102, `onboot: 1\n${SHARED}`, { ha: null }).guest(103, `onboot: 0\n${SHARED}`, { ha: null });
  await app.pass(1);
  app.site.move(101, app.names[0], { haState: 'freeze' });
  app.power(false);
  for (const minutes of [1, 1]) await app.pass(minutes);
  expect(app.messages[0]?.text).toContain(
    [
      'Not running, and not expected to restart: VM 103',
      'Not running yet, and waiting for their own node: VM 101, VM 102',
      'Not running yet, but HA should restart them: VM 100',
    ].join('\n'),
  );
  expect((await user.run('status')).out).toMatch(/VM 101 does not run\. It waits for its own node\.$/m);
});

it('stops saying so when the node is back, and has not started them', async () => {
  const waiting = async () => (await app.outage()).guests?.filter((one) => one.waitsForNode).map(({ id }) => id);
  app.power(true);
  app.site.move(101, app.names[0], { haState: 'started', startedAt: app.site.now });
  app.site.move(102, app.names[0], { startedAt: null });
  await app.pass(1);
  expect(await waiting()).toEqual([102]);
  await app.pass(11);
  expect(await waiting()).toEqual([]);
});
