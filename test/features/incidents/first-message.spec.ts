import { describe, expect, it, onTestFinished } from 'vitest';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { startApp } from '../app.ts';
import { handsOn, startAlertsApp } from '../alerts/alerts-app.ts';
import { ALLOWED, deliveriesOf, registerAt, settled } from '../delivery/receiver.ts';
import { ARBITER_DOWN, QNETD_DOWN, Timeline, type Phase } from '../alerts/timeline.ts';
import {
  ARBITER_AWAY,
  nodeDown,
  silent,
  stopped,
  uncalled,
  withoutArbiter,
  withoutQnetd,
} from '../alerts/troubled-votes.ts';

describe('while the first message waits', () => {
  const app = forEachTest(() => startAlertsApp(startApp, { config: ALLOWED }));
  const timeline = forEachTest(() => new Timeline(app));

  const receiver = async (asked: object) => {
    const web = await startWebServer();
    onTestFinished(() => web.close());
    return { web, ...(await registerAt(app, web, asked)) };
  };

  it('Alertmanager hears nothing, also not at the end', async () => {
    const { web, id } = await receiver({ format: 'alertmanager' });
    await timeline.play([60, withoutQnetd('duo'), QNETD_DOWN]);
    await app.tick('repeat-incidents');
    await timeline.heal();
    await app.tick('repeat-incidents');
    expect(web.seen).toEqual([]);

    await timeline.play([150, withoutQnetd('duo'), QNETD_DOWN]);
    await settled(app, id);
    await app.tick('repeat-incidents');
    expect(web.seen).toHaveLength(2);
  });

  it('closing an older ticket of the same problem causes no reminder', async () => {
    const { id, secret } = await receiver({ events: ['incident.opened', 'incident.updated'] });
    await timeline.play([60, withoutQnetd('duo'), QNETD_DOWN]);
    const body = { dedupKey: `arbiter:${app.arbiterId}`, ticket: { id: 'T-1', state: 'closed' } };
    await app.as(secret).post(`/v1/webhooks/${id}/tickets`).send(body).expect(204);
    expect(await deliveriesOf(app, `/v1/webhooks/${id}`)).toEqual([]);
  });

  it('an incident that is merged into a lost quorum sends nothing of its own', async () => {
    await timeline.play([20, nodeDown('duo')], [10, stopped('duo')]);
    expect(await timeline.incidents()).toMatchObject([{ resolution: 'merged', notified: false }, { notified: true }]);
    expect(timeline.messages).toMatchObject([{ second: 25, event: 'incident.opened' }]);
  });

  it('no customer is told, and later only those whose own vote stays away', async () => {
    const millId = await app.customer('Mill');
    const clusterId = await app.cluster('mill');
    await app.database.write((tx) => tx.manager.update(Cluster, { id: clusterId }, { customerId: millId }));
    for (const customerId of [app.customerId, millId]) await receiver({ format: 'slack', customerId });
    const toCustomers = () =>
      app.incidentNotices.filter((one) => one.isForCustomerOnly).map(({ customerId, event }) => [customerId, event]);

    await timeline.play([140, withoutQnetd('duo'), QNETD_DOWN]);
    expect(toCustomers()).toEqual([]);
    await app.vote({ ...withoutQnetd('mill'), customerId: millId }, clusterId);
    await timeline.play([30, withoutQnetd('duo'), QNETD_DOWN]);
    await app.vote({ customerId: millId }, clusterId);
    await timeline.play([180, withoutQnetd('duo'), QNETD_DOWN]);
    await timeline.heal();
    expect(toCustomers()).toEqual([
      [app.customerId, 'incident.opened'],
      [app.customerId, 'incident.resolved'],
    ]);
  });

  it('an arbiter that was reported is not called resolved while Umpire is cut off, and that has its own grace period', async () => {
    await timeline.play([150, { state: 'unknown', presence: 'unknown', findings: [ARBITER_AWAY] }, ARBITER_DOWN]);
    await timeline.play([180, silent('duo', ARBITER_AWAY), ARBITER_DOWN]);
    expect(timeline.messages).toMatchObject([
      { second: 145, subject: expect.stringContaining('north does not answer') },
      { second: 295, subject: expect.stringContaining('No site answers Umpire') },
    ]);
  });
});

describe('after a restart of Umpire', () => {
  const ARBITER_OFF: Phase = [60, withoutArbiter('duo'), ARBITER_DOWN];
  const restartAfter = async (seconds: number, before = ARBITER_OFF): Promise<Timeline> => {
    const first = await startAlertsApp();
    await new Timeline(first).play(before);
    await first.stop();
    const { clock, config } = first;
    clock.advance(seconds * SECOND_MS);
    const app = await startApp({ dataDirectory: config.dataDirectory, clock });
    onTestFinished(() => app.close());
    return new Timeline({ ...first, ...app, ...handsOn(app, first) });
  };

  it('a grace period continues where it was', async () => {
    const timeline = await restartAfter(10);
    await timeline.play([120, withoutArbiter('duo'), ARBITER_DOWN]);
    expect(timeline.messages).toMatchObject([{ second: 75 }]);
  });

  it('what has ended during the downtime sends nothing, although the stored states still show it', async () => {
    const timeline = await restartAfter(3_600);
    await timeline.play([45, withoutArbiter('duo'), ARBITER_DOWN]);
    await timeline.heal();
    expect(timeline.messages).toEqual([]);
  });

  it('tunnels that ended before it stopped get their whole grace period to return', async () => {
    const timeline = await restartAfter(120, [5, uncalled('duo')]);
    await timeline.play([150, uncalled('duo')]);
    expect(timeline.messages).toMatchObject([{ second: 145 }]);
  });

  it('what has lasted is reported after a minute, and a lost quorum at once', async () => {
    const timeline = await restartAfter(3_600);
    await timeline.play([10, withoutArbiter('duo'), ARBITER_DOWN], [60, stopped('duo', ARBITER_AWAY), ARBITER_DOWN]);
    expect(timeline.messages.map(({ second }) => second)).toEqual([15, 60]);
  });
});
