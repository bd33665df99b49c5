import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { SECOND_MS, type Instant } from '../../../src/kernel/time.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { Timeline } from '../alerts/timeline.ts';
import { absent, dark, degraded, found, nodeDown, stopped, type Vote } from '../alerts/troubled-votes.ts';
import { startApp } from '../app.ts';
import { ALLOWED, registerAt, settled } from '../delivery/receiver.ts';

const shutDown = (node: number): Vote =>
  degraded('duo', found('node_offline', `duo-${node}.example`, { reason: 'shut_down' }));
const DEVICE_STOPPED = degraded('duo', found('qdevice_down', 'duo-1.example'));
const RUNS_ALONE = absent(found('node_runs_alone', 'duo-1.example'), found('node_offline', 'duo-2.example'));
const SPLIT: Vote = {
  state: 'lost',
  presence: 'absent',
  findings: [found('two_quorate_partitions', 'duo', { stop: ['duo-2.example'], keep: ['duo-1.example'] })],
};

describe('the times and the order of incidents', () => {
  let app: AlertsApp;
  let timeline: Timeline;
  let begun: Instant;

  beforeEach(async () => {
    app = await startAlertsApp(startApp, { config: ALLOWED });
    await app.pass(60);
    timeline = new Timeline(app);
    begun = app.clock.now();
  });
  afterEach(() => app.close());

  /** Rounded down to two steps of the timeline. */
  const second = (at: string): number => Math.floor((Date.parse(at) - begun) / SECOND_MS / 10) * 10;
  const listed = async () =>
    (await timeline.incidents()).map(({ diagnosis, since }) => [diagnosis.cause, second(since)]);
  const receiver = async (asked: object) => {
    const web = await startWebServer();
    onTestFinished(() => web.close());
    const { id } = await registerAt(app, web, asked);
    return async (): Promise<string[]> => {
      await settled(app, id);
      // The clock of the test can outrun the lease of an attempt, which is then made again.
      return [...new Map(web.seen.map(({ headers, body }) => [headers['webhook-id'], String(body)])).values()];
    };
  };

  it.each([10, 40])('a crash %i s after two reboots is not dated from them, and leaves them listed', async (pause) => {
    await timeline.play([50, shutDown(1)], [10, {}], [60, shutDown(2)], [pause, {}], [150, nodeDown('duo')]);
    await timeline.heal();
    expect(await listed()).toEqual([
      ['node_shut_down', 0],
      ['node_shut_down', 60],
      ['node_down', 120 + pause],
    ]);
    expect(app.incidentNotices.map(({ data }) => second(String(data['since'])))).toEqual([120 + pause, 120 + pause]);
    expect(timeline.messages).toMatchObject([{ event: 'incident.opened' }, { event: 'incident.resolved' }]);
  });

  it('a later cause has a start of its own, in the incident and in its messages', async () => {
    await timeline.play([180, DEVICE_STOPPED], [120, nodeDown('duo')]);
    await timeline.heal();
    const [incident, ...others] = await timeline.incidents();
    expect(others).toEqual([]);
    expect([incident?.since, incident?.causeSince].map((at) => second(String(at)))).toEqual([0, 180]);
    const [, update, resolved] = app.incidentNotices;
    expect(update?.text).toContain(`Since: ${incident?.causeSince.slice(0, 19).replace('T', ' ')} UTC`);
    expect(resolved?.text).toContain('after 2 minutes. It was: duo-2.example is down.');
  });

  it('a split brain is listed once, from its own start, even if the earlier incident sees it first', async () => {
    await timeline.play([170, RUNS_ALONE]);
    await app.vote(SPLIT);
    await app.tick('update-incidents');
    await timeline.play([30, SPLIT]);
    expect(await listed()).toEqual([
      ['runs_alone', 0],
      ['split_brain', 170],
    ]);
  });

  it.each([
    ['a lost quorum', stopped('duo'), /has stopped/],
    ['a dark site', dark('duo'), /reach neither/],
  ])('"Resolved" does not follow the message about %s that came next', async (_, next, words) => {
    const received = await receiver({ format: 'slack' });
    await timeline.play([150, DEVICE_STOPPED], [20, {}], [170, next]);
    expect(await received()).toEqual([
      expect.stringContaining('[error] The quorum device'),
      expect.stringContaining('Resolved: The quorum device'),
      expect.stringMatching(words),
    ]);
  });

  it('only a receiver that holds an alarm open is told that an incident continues in a new one', async () => {
    const chat = await receiver({ format: 'slack' });
    const pager = await receiver({ format: 'pagerduty', credential: 'a'.repeat(32) });
    await timeline.play([200, dark('duo')], [80, nodeDown('duo')]);
    expect(await chat()).toEqual([expect.stringContaining('reach neither'), expect.stringContaining('is down')]);
    expect((await pager()).map((body) => JSON.parse(body).event_action)).toEqual(['trigger', 'resolve', 'trigger']);
  });
});
