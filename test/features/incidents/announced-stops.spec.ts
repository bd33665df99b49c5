import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, plus } from '../../../src/kernel/time.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { Timeline } from '../alerts/timeline.ts';
import { dark, degraded, found, nodeDown, silent, stopped } from '../alerts/troubled-votes.ts';

const TWO = 'duo-2.example';
const FROZEN = degraded(
  'duo',
  found('node_offline', TWO, { reason: 'shut_down' }),
  found('node_unreachable', TWO, { reason: 'ssh_connect_timeout' }),
  found('guests_frozen', 'duo', { nodes: [TWO] }),
);
const STOPS = [
  ['a lost quorum', stopped('duo'), 60],
  ['nodes that are all off', dark('duo'), 240],
  ['guests that stay frozen', FROZEN, 720],
] as const;

describe('a maintenance window', () => {
  let app: AlertsApp;

  beforeAll(async () => {
    app = await startAlertsApp();
    await new Timeline(app).heal();
  });
  beforeEach(() => app.pass(DAY_MS / 1000));
  afterEach(() => new Timeline(app).heal());
  afterAll(() => app.close());

  const announce = async (stopsCluster: boolean): Promise<Timeline> => {
    const from = app.clock.now();
    await app.announce({ createdAt: from, from, to: plus(from, HOUR_MS), stopsCluster });
    return new Timeline(app);
  };

  it.each(STOPS)('does not silence %s', async (_, vote, seconds) => {
    const timeline = await announce(false);
    await timeline.play([30, nodeDown('duo')], [seconds, vote]);
    expect(timeline.messages).toMatchObject([{ event: 'incident.opened' }]);
  });

  it.each(STOPS)('for the whole cluster silences %s', async (_, vote, seconds) => {
    const timeline = await announce(true);
    await timeline.play([30, nodeDown('duo')], [seconds, vote]);
    expect([timeline.messages, await app.alerts('?state=open')]).toEqual([[], []]);
  });

  it.each([
    ['a node that is away', nodeDown('duo')],
    ['nodes that only Umpire cannot reach', silent('duo')],
    ['a reboot of under ten minutes that freezes guests', FROZEN],
  ])('silences %s', async (_, vote) => {
    const timeline = await announce(false);
    await timeline.play([590, vote]);
    expect(timeline.messages).toEqual([]);
  });

  it('does not hide that its node is still away when a lost quorum has ended (invariant 48)', async () => {
    const timeline = await announce(false);
    await timeline.play([30, nodeDown('duo')], [60, stopped('duo')], [900, nodeDown('duo')]);
    expect(timeline.messages).toMatchObject([
      { event: 'incident.opened' },
      { event: 'incident.resolved' },
      { event: 'incident.opened', subject: expect.stringContaining(`${TWO} is down`) },
    ]);
  });
});
