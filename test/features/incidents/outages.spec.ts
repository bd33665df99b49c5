import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { alertRule } from '../../../src/alerts/rules/rule.ts';
import { settingsOf } from '../../../src/alerts/rules/settings.ts';
import { ReportOutages } from '../../../src/incidents/report-outages.ts';
import { HOUR_MS, iso, plus, SECOND_MS, type Instant } from '../../../src/kernel/time.ts';
import { JournalCursorsStore } from '../../../src/votes/store/events/journal-cursors.store.ts';
import { startMailServer } from '../../unit/platform/mail/mail-server.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { handsOn, startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { Timeline } from '../alerts/timeline.ts';
import { dark, nodeDown, reconnecting, stopped } from '../alerts/troubled-votes.ts';
import { startApp } from '../app.ts';
import { ALLOWED, deliveriesOf, registerAt } from '../delivery/receiver.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { crash, learn, noQuorum, noVote, type Logged } from './outages.ts';

const POWER_CUT = [noQuorum(1, 101), crash(1, 1, 95), crash(2, 1, 104)];

let app: AlertsApp;
let timeline: Timeline;
let begun: Instant;

const begin = async (...how: Parameters<typeof startAlertsApp>): Promise<void> => {
  app = await startAlertsApp(...how);
  await app.pass(150);
  timeline = new Timeline(app);
  begun = app.clock.now();
};
const at = (second: number): string => iso(plus(begun, second * SECOND_MS));
const written = (second: number): string => `${at(second).slice(0, 19).replace('T', ' ')} UTC`;
/** Those that a person reads. */
const messages = (of: Pick<AlertsApp, 'incidentNotices'> = app) =>
  of.incidentNotices.filter(({ onlyEndsAlarm }) => !onlyEndsAlarm);
const firstLines = (): string[] => messages().map(({ text }) => text.split('\n')[0] ?? '');
const returns = async (...events: Logged[]): Promise<void> => {
  await learn(app, begun, events);
  await timeline.play([10, {}]);
  await timeline.heal();
};

onEachDatabasePreferringPostgres('a stop that Umpire could not see', (start) => {
  beforeEach(() => begin(start));
  afterEach(() => app.close());

  it('is one message and one incident, with the times of the nodes', async () => {
    await timeline.play([10, reconnecting('duo')], [70, dark('duo')]);
    await returns(noQuorum(4, 72));
    expect(messages()).toMatchObject([
      {
        occurredAt: plus(begun, 85 * SECOND_MS),
        subject: 'Bakery/duo: [error] The cluster had no quorum for 68 seconds. This is over.',
        text: expect.stringContaining(`over.\nIt began at ${written(4)}, and ended at ${written(72)}.`),
      },
    ]);
    expect(await timeline.incidents()).toMatchObject([
      { state: 'resolved', notified: true, since: at(4), clearedAt: at(72), diagnosis: { cause: 'had_no_quorum' } },
    ]);
  });

  it('is reported once by rounds that run side by side', async () => {
    await app.pass(120);
    await learn(app, begun, POWER_CUT);
    const report = app.umpire.app.get(ReportOutages, { strict: false });
    await Promise.all([report.run(), report.run(), report.run()]);
    expect(firstLines()).toEqual([
      expect.stringMatching(
        /^The cluster had no quorum for 100 seconds\.( duo-\d.example was down for \d+ seconds after a crash or a reset\.){2} This is over\.$/,
      ),
    ]);
  });
});

describe('what the nodes tell afterwards', () => {
  beforeEach(() => begin(startApp, { config: ALLOWED }));
  afterEach(() => app.close());

  it('gives the bounds of a start that is not known', async () => {
    await app.pass(300);
    await returns({ ...crash(2, 0, 240), fromLatest: 90 });
    expect(messages().map(({ text }) => text.split('\n', 2))).toEqual([
      [
        'duo-2.example was down for up to 4 minutes after a crash or a reset. This is over.',
        `It began between ${written(0)} and ${written(90)}, and ended at ${written(240)}.`,
      ],
    ]);
  });

  it('waits a moment for the second node, and sends nothing more if that returns minutes later', async () => {
    await app.pass(105);
    await learn(app, begun, [noQuorum(1, 101), crash(1, 1, 95), crash(2, 1, null)]);
    await timeline.play([40, {}]);
    expect(messages()).toEqual([]);
    await timeline.play([150, {}]);
    await returns(noQuorum(1, 101), crash(1, 1, 95), crash(2, 1, 290));
    expect(firstLines()).toEqual([expect.stringMatching(/^The cluster had no quorum for 100 seconds\. duo-1/)]);
  });

  it('waits a moment for the journal of the other node, which may show a stop', async () => {
    await app.pass(105);
    await learn(app, begun, [crash(1, 40, 95), { kind: 'unchecked', source: 'check', from: 10, to: 100 }]);
    await timeline.play([10, {}]);
    await returns(crash(1, 40, 95), noQuorum(47, 99));
    expect(firstLines()).toEqual([expect.stringMatching(/^The cluster had no quorum for 52 seconds\. duo-1/)]);
  });

  describe('while a node has not told its part', () => {
    const toldUntil = (...seconds: number[]): Promise<void> => {
      const whole = { bootId: 'a', uptimeMs: 0, mark: '', ringId: null, bootStarts: {} };
      const nodes = seconds.map((second, id) => [id, { ...whole, toldUntil: plus(begun, second * SECOND_MS) }]);
      const cursor = { clusterId: app.clusterId, customerId: app.customerId, at: begun };
      const store = app.umpire.app.get(JournalCursorsStore, { strict: false });
      return app.database.write((tx) => store.put(tx, { ...cursor, nodes: Object.fromEntries(nodes) }));
    };
    beforeEach(async () => {
      await app.pass(105);
      await toldUntil(105, 0);
      await learn(app, begun, [noQuorum(40, 100)]);
      await timeline.play([600, {}]);
    });

    it('waits for that node, also if its journal changes nothing', async () => {
      expect(messages()).toEqual([]);
      await toldUntil(705, 705);
      await timeline.play([10, {}]);
      expect(firstLines()).toEqual(['The cluster had no quorum for 60 seconds. This is over.']);
    });

    it('gives only a bound after a quarter of an hour', async () => {
      await timeline.play([310, {}]);
      expect(firstLines()).toEqual(['The cluster had no quorum for up to 60 seconds. This is over.']);
    });
  });

  it('adds no message to a short crash that an operator’s rule has reported', async () => {
    const settings = { ...settingsOf(alertRule('next_failure_fatal')), afterSeconds: 0 };
    await app.admin.put('/v1/alert-rules/next_failure_fatal').send(settings).expect(200);
    await timeline.play([15, nodeDown('duo')]);
    await returns(crash(2, -3, 15));
    expect(firstLines()).toEqual([expect.stringContaining('is down'), expect.stringContaining('The problem is over')]);
  });

  it('tells of a stop that may have begun at any time after a reported one', async () => {
    await timeline.play([40, stopped('duo')], [200, {}]);
    await returns(noQuorum(0, 38), { ...noQuorum(39, 230), fromLatest: 220 });
    expect(firstLines().at(-1)).toBe('The cluster had no quorum for up to 4 minutes. This is over.');
  });

  it('reports each of two stops, also while a node is known to be down', async () => {
    await timeline.play([300, nodeDown('duo')]);
    await learn(app, begun, [crash(2, 0, null), noQuorum(100, 120), noQuorum(200, 230)]);
    await timeline.play([60, nodeDown('duo')]);
    expect(firstLines().slice(1)).toEqual([
      'The cluster had no quorum for 20 seconds. This is over.',
      'The cluster had no quorum for 30 seconds. This is over.',
    ]);
    expect(await timeline.incidents()).toHaveLength(3);
  });

  it('is in the "Resolved" of a dark site that was reported', async () => {
    await timeline.play([305, dark('duo')]);
    await returns(noQuorum(2, 302), crash(1, 2, 290), crash(2, 2, 295));
    expect(firstLines()).toEqual([
      expect.stringContaining('reach neither'),
      expect.stringMatching(
        /^The problem is over.*arbiter\. The cluster had no quorum for 5 minutes\.( duo-.*reset\.){2}$/,
      ),
    ]);
    expect(await timeline.incidents()).toMatchObject([{ since: at(2), clearedAt: at(302), resolution: 'healthy' }]);
  });

  it('is in the last message of the dark site also if one node stays off', async () => {
    await timeline.play([305, dark('duo')]);
    await learn(app, begun, [noQuorum(2, 302), crash(1, 2, 290), crash(2, 2, null)]);
    await timeline.play([180, nodeDown('duo')]);
    await returns(noQuorum(2, 302), crash(1, 2, 290), crash(2, 2, 482));
    expect(firstLines()).toEqual([
      expect.stringContaining('reach neither'),
      expect.stringMatching(
        /^Both nodes lost power. duo-1.example is back; duo-2.example is still down. The cluster had no quorum for 5 minutes\./,
      ),
      expect.stringMatching(/^duo-2.example is down\./),
      expect.stringContaining('after 8 minutes. It was: duo-2.example is down.'),
    ]);
  });

  it('names the cluster that had stopped, if the site has two', async () => {
    const pair = await app.cluster('pair');
    await app.vote(dark('pair'), pair);
    await timeline.play([200, dark('duo')]);
    await app.vote({}, pair);
    await returns(noQuorum(2, 182));
    expect(firstLines()[1]).toMatch(/ Cluster duo had no quorum for 3 minutes\.$/);
  });

  it('is a message of its own if only another site of the customer was reported dark', async () => {
    const pair = await app.cluster('pair');
    await app.vote(dark('pair'), pair);
    await timeline.play([200, {}]);
    await returns(noQuorum(100, 168));
    await app.vote({}, pair);
    await timeline.play([180, {}]);
    expect(firstLines()).toEqual([
      expect.stringMatching(/^pair-1.* reach neither/),
      'The cluster had no quorum for 68 seconds. This is over.',
      expect.stringMatching(/^The problem is over.* reach neither Umpire nor the arbiter\.$/),
    ]);
  });

  it.each([
    ['a lost quorum', stopped('duo'), [noQuorum(-3, 147), crash(2, -3, 147)]],
    ['a crash', nodeDown('duo'), [crash(2, -3, 147)]],
  ])('adds no message to %s that was reported, and corrects its times', async (_, vote, events) => {
    await timeline.play([150, vote]);
    await returns(...events);
    expect(firstLines()).toEqual([expect.any(String), expect.stringContaining(`It ended at ${written(147)}`)]);
    expect(await timeline.incidents()).toMatchObject([{ since: at(-3), clearedAt: at(147) }]);
  });

  it.each([
    [40, 0],
    [200, 2],
  ])('says that the cluster kept running while its line was away for %i s', async (seconds, count) => {
    await timeline.play([10, reconnecting('duo')], [seconds, dark('duo')]);
    await returns(noVote(1, seconds + 8));
    expect(messages()).toHaveLength(count);
    expect(firstLines().slice(1)).toEqual(count ? [expect.stringMatching(/ The cluster kept running\.$/)] : []);
    expect(await timeline.incidents()).toMatchObject([{ diagnosis: { meaning: 'The cluster kept running.' } }]);
  });

  it('does not say so while a part of that time is unknown', async () => {
    await timeline.play([200, dark('duo')]);
    await returns(noVote(1, 50), { kind: 'unchecked', source: 'check', from: 50, to: 200 });
    expect(JSON.stringify([firstLines(), await timeline.incidents()])).not.toContain('kept running');
  });

  it('sends nothing for a blip, a clean reboot, or what an earlier version has recorded', async () => {
    await app.pass(600);
    await returns(
      noQuorum(0, 9),
      { ...crash(1, 20, 200), cause: 'shut_down' },
      { ...noQuorum(300, 400), source: 'check' },
    );
    expect([app.incidentNotices, app.notices, await timeline.incidents()]).toEqual([[], [], []]);
  });

  it.each([
    ['announced before', 0, 120, true, 0],
    ['announced afterwards', 110, 120, true, 1],
    ['too short', 0, 60, true, 1],
    ['not for the whole cluster', 0, 120, false, 1],
  ])('treats maintenance that was %s like a live fault does', async (_, announced, until, stopsCluster, count) => {
    await app.pass(120);
    const [createdAt, to] = [plus(begun, announced * SECOND_MS), plus(begun, until * SECOND_MS)];
    await app.announce({ from: begun, to, createdAt, stopsCluster });
    await returns(...POWER_CUT);
    expect(messages()).toHaveLength(count);
  });

  it.each(['vote_lost', 'past_outage'] as const)('is only listed if the rule %s is disabled', async (rule) => {
    const settings = { ...settingsOf(alertRule(rule)), enabled: false };
    await app.admin.put(`/v1/alert-rules/${rule}`).send(settings).expect(200);
    await app.pass(120);
    await returns(noQuorum(4, 72));
    expect([app.incidentNotices, app.notices]).toEqual([[], []]);
    expect(await timeline.incidents()).toMatchObject([{ notified: false, resolution: 'disabled' }]);
  });

  it('opens an alarm or a ticket, and ends it ten minutes later; a chat gets only the first', async () => {
    const receivers = [
      { format: 'slack' },
      { format: 'alertmanager' },
      { format: 'pagerduty', credential: 'a'.repeat(32) },
      { format: 'zammad', credential: 'a'.repeat(40), options: { group: 'Users', requester: 'noc@msp.example' } },
      { format: 'umpire' },
    ];
    const ids: string[] = [];
    const web = await startWebServer();
    onTestFinished(() => web.close());
    for (const asked of receivers) ids.push((await registerAt(app, web, { ...asked, name: asked.format })).id);
    const delivered = async (): Promise<string[][]> => {
      await app.tick('deliver-notices');
      const all = await Promise.all(ids.map((id) => deliveriesOf(app, `/v1/webhooks/${id}`)));
      return all.map((own) => own.filter(({ state }) => state === 'delivered').map(({ event }) => event));
    };
    await app.pass(120);
    await returns(noQuorum(4, 72));
    const opened = ['incident.opened'];
    await expect.poll(delivered).toEqual([opened, opened, opened, opened, ['alert.opened']]);
    await app.tick('repeat-incidents');
    expect(web.seen).toHaveLength(5);

    await app.pass(470);
    const both = ['incident.resolved', 'incident.opened'];
    await expect.poll(delivered).toEqual([opened, both, both, both, ['alert.resolved', 'alert.opened']]);
    const alarms = web.seen
      .map(({ body }) => JSON.parse(String(body)))
      .filter(Array.isArray)
      .flat();
    expect(alarms.map(({ labels }) => labels)).toEqual([
      alarms[1].labels,
      expect.objectContaining({ alertname: 'past_outage' }),
    ]);
    expect(alarms.map(({ endsAt }) => Date.parse(endsAt) > app.clock.now())).toEqual([true, false]);
  });
});

it('a stop that was learned just before a restart is mailed once, to the customer in their language', async () => {
  const mail = await startMailServer();
  onTestFinished(() => mail.close());
  const smtp = { host: '127.0.0.1', port: mail.port, isTls: false, login: null, from: 'umpire@msp.example' };
  await begin(startApp, { config: { smtp } });
  const recipient = { address: 'it@bakery.example', customerId: app.customerId, language: 'de' };
  await app.admin.post('/v1/mail-recipients').send(recipient).expect(201);
  await app.pass(120);
  await learn(app, begun, [noQuorum(4, 72)]);
  const { clock, config } = app;
  let running: Pick<AlertsApp, 'stop' | 'close'> = app;
  for (const count of [1, 0]) {
    await running.stop();
    clock.advance(HOUR_MS);
    const next = await startApp({ dataDirectory: config.dataDirectory, clock, config: { smtp } });
    running = next;
    const hands = handsOn(next, app);
    await hands.pass();
    expect(messages(hands)).toHaveLength(count);
    await expect.poll(() => mail.seen.length).toBe(1);
  }
  await running.close();
  expect(mail.seen[0]?.source).toContain('Der Cluster hatte 68 Sekunden lang kein Quorum.');
});
