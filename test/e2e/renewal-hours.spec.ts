import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../src/kernel/time.ts';
import { User } from '../cli/user.ts';
import { MovedTime } from './moved-time.ts';
import { TOKEN } from './service.ts';
import { handshakesOf, shownIn } from './shown-certificates.ts';
import { describeWorld, watched } from './world.ts';

const PATIENCE = { timeout: 120_000, interval: 500 };

const time = new MovedTime();
const options = { main: new URL('./timely-service.ts', import.meta.url).pathname, listener: time.listener };

describeWorld('A renewal that is due', options, (world) => {
  it('waits for its hours, and then replaces the certificates on the nodes', async () => {
    const { client, inventory, lab, service } = world();
    const serials = async (): Promise<string[]> => (await shownIn(lab, ['duo'])).slice(1).map(({ serial }) => serial);
    await client.require('PUT', '/v1/renewal-policies/client', { validityMinutes: (90 * DAY_MS) / MINUTE_MS });
    await time.takeOver(lab, service);
    await inventory.prepareArbiter();
    const clusterId = await inventory.register('duo');
    expect((await inventory.onboard(clusterId)).state).toBe('done');
    const before = await serials();

    // The renewal is due on day 60, and would ignore its hours from day 80.
    const opensAt = time.now() + 72 * DAY_MS;
    const day = new Date(opensAt).toLocaleDateString('en', { weekday: 'short', timeZone: 'UTC' });
    const hours = `${day} ${new Date(opensAt).toISOString().slice(11, 16)}`;
    using user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
    expect(await user.run('renewals', 'set', '--hours', hours, '--zone', 'UTC')).toMatchObject({ exitCode: 0 });

    await time.forward(lab, service, opensAt - HOUR_MS - time.now());
    await expect
      .poll(() => client.get(`/v1/renewals?clusterId=${clusterId}`), PATIENCE)
      .toMatchObject({ items: [{ waitsFor: 'schedule' }] });
    expect([await serials(), await client.get('/v1/jobs?kind=rotate')]).toMatchObject([before, { items: [] }]);

    await time.forward(lab, service, 3.5 * HOUR_MS);
    await watched(world(), ['duo'], () =>
      expect.poll(() => client.get('/v1/jobs?kind=rotate'), PATIENCE).toMatchObject({ items: [{ state: 'done' }] }),
    );
    expect((await serials()).filter((serial) => before.includes(serial))).toEqual([]);
    expect(await handshakesOf(lab, ['duo'])).toEqual({ 'duo-1': 'accepted', 'duo-2': 'accepted' });
  });
});
