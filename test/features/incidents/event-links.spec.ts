import { afterEach, beforeEach, expect, it } from 'vitest';
import type { HistoryRow } from '../../../client/umpire.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { ARBITER_DOWN } from '../alerts/timeline.ts';
import { nodeDown, withoutArbiter } from '../alerts/troubled-votes.ts';
import { onEachDatabase } from '../each-database.ts';
import { crash, learn, noQuorum } from './outages.ts';

onEachDatabase('an event finds its incident', (start) => {
  let app: AlertsApp;
  beforeEach(async () => {
    app = await startAlertsApp(start);
    await app.instance({});
    await app.vote({});
    await app.pass(120);
  });
  afterEach(() => app.close());

  const pass = async (...steps: number[]): Promise<void> => {
    for (const seconds of steps) await app.pass(seconds);
  };
  const rowsOf = async (query = ''): Promise<string[]> => {
    const { items }: { items: HistoryRow[] } = (await app.admin.get(`/v1/history?${query}`).expect(200)).body;
    return items.map(({ event, incident }) => `${event?.kind ?? '-'} ${incident?.key.split(':')[0] ?? '-'}`);
  };

  it('when that opens later, and loses it when the journals move the event', async () => {
    const begun = app.clock.now();
    await app.pass(600);
    await learn(app, begun, [crash(2, 600, null)]);
    expect(await rowsOf()).toEqual(['node_down -']);
    await app.vote(nodeDown('duo'));
    await pass(5, 15, 60);
    expect(await rowsOf()).toEqual(['node_down cluster']);
    await learn(app, begun, [crash(2, 600, 601)]);
    await learn(app, begun, [crash(2, 100, 200)]);
    expect(await rowsOf()).toEqual(['- cluster', 'node_down -']);
    await learn(app, begun, [crash(2, 100, null)]);
    expect(await rowsOf()).toEqual(['node_down cluster']);
  });

  it('when it is reported afterwards', async () => {
    const begun = app.clock.now();
    await app.pass(600);
    await learn(app, begun, [noQuorum(100, 200)]);
    await pass(5, 60);
    expect(await rowsOf()).toEqual(['no_quorum outage']);
  });

  it('when its cluster joins that of an arbiter, and not before, however many that has', async () => {
    const clusters = new Map([['duo', app.clusterId]]);
    for (let number = 1; number <= 50; number += 1) clusters.set(`c${number}`, await app.cluster(`c${number}`));
    const late = await app.cluster('late');
    await app.vote({}, late);
    await learn(app, app.clock.now(), [{ kind: 'no_vote', from: 0, to: null }], late);
    await app.instance(ARBITER_DOWN);
    for (const [name, id] of clusters) await app.vote(withoutArbiter(name), id);
    await pass(5, 15, 60, 60, 60);
    expect((await app.admin.get('/v1/incidents')).body.items).toMatchObject([{ affected: { clusters: 51 } }]);
    expect(await rowsOf()).toEqual(['- arbiter', 'no_vote -']);
    await app.vote(withoutArbiter('late'), late);
    await pass(5, 15, 60);
    expect(await rowsOf()).toEqual(['no_vote arbiter']);
  });
});
