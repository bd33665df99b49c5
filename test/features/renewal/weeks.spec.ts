import { beforeAll, expect, it } from 'vitest';
import { DAY_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { anyError } from '../../unit/any-finding.ts';
import { onEachDatabase } from '../each-database.ts';
import { epoch, startRenewalApp } from './renewal-app.ts';

onEachDatabase('renewals by week', (start) => {
  const app = forAllTests(() => startRenewalApp(start));
  beforeAll(async () => {
    app.holdVote();
    await app.pass();
  });

  const listed = async (query: string): Promise<unknown[]> =>
    (await app.admin.get(`/v1/renewals?clusterId=${app.clusterId}&${query}`).expect(200)).body.items;

  it('are counted from Monday to Sunday, and can be listed', async () => {
    const { items } = (await app.admin.get(`/v1/renewals/weeks?clusterId=${app.clusterId}`).expect(200)).body;
    expect(items).toEqual([{ week: expect.any(String), renewals: 1 }]);
    const monday = new Date(items[0].week);
    expect(monday.getUTCDay()).toBe(1);
    const inWeek = (offset: number) =>
      listed(`week=${new Date(+monday + offset * 7 * DAY_MS).toISOString().slice(0, 10)}`);
    expect([await inWeek(-1), await inWeek(0), await inWeek(1)].map(({ length }) => length)).toEqual([0, 1, 0]);
  });

  it('are not counted for another customer', async () => {
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: await app.customer('Another') });
    await agent.get('/v1/renewals/weeks').expect(200, { items: [] });
  });

  it('count as failing once a rotation was refused', async () => {
    expect(await listed('failing=true')).toEqual([]);
    app.clock.advance(epoch((await app.renewal()).dueAt) - app.clock.now() + MINUTE_MS);
    app.rotations = anyError('membership_differs', 'c1', 'A node is away.');
    await app.pass();
    expect(await listed('failing=true')).toMatchObject([{ failures: 1 }]);
  });
});
