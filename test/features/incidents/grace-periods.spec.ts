import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, iso, MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { onEachDatabase } from '../each-database.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { ARBITER_DOWN, QNETD_DOWN, Timeline, type Phase } from '../alerts/timeline.ts';
import {
  dark,
  degraded,
  disconnected,
  found,
  nodeDown,
  reconnecting,
  stopped,
  uncalled,
  withoutArbiter,
  withoutQnetd,
  type Vote,
} from '../alerts/troubled-votes.ts';

const ONE = 'duo-1.example';
const TWO = 'duo-2.example';

const left = (node: string) => found('node_offline', node, { reason: 'shut_down' });
const withoutCorosync = (node: string): Vote => degraded('duo', left(node), found('corosync_down', node));
const withoutDevice = (node: string): Vote => degraded('duo', found('qdevice_down', node));
const shutDown = (node: string, ...more: ReturnType<typeof found>[]): Vote =>
  degraded('duo', left(node), found('node_unreachable', node, { reason: 'ssh_connect_timeout' }), ...more);
const joining = (node: string): Vote => degraded('duo', found('node_offline', node), found('node_inquorate', node));

/** In a larger cluster, which would survive another failure. */
const withSpareVote = (...findings: ReturnType<typeof found>[]): Vote => ({
  ...nodeDown('duo'),
  findings,
  lossesWithArbiter: 1,
});

/** The causes that a node passes through, from the first daemon that stops to the last one that starts. */
const reboot = (node: string, seconds: number): Phase[] => [
  [5, degraded('duo', found('node_offline', node))],
  [20, withoutCorosync(node)],
  [seconds - 60, shutDown(node)],
  [20, withoutCorosync(node)],
  [5, joining(node)],
  [10, withoutDevice(node)],
];

/** The arbiter misses the devices before the nodes time out. The tunnels return later than the votes. */
const lineAway = (seconds: number): Phase[] => [
  [10, reconnecting('duo')],
  [seconds, dark('duo')],
  [45, uncalled('duo')],
];

onEachDatabase('with default settings', (start) => {
  let app: AlertsApp;
  let timeline: Timeline;

  beforeAll(async () => {
    app = await startAlertsApp(start);
    await new Timeline(app).heal();
  });
  beforeEach(async () => {
    await app.pass(DAY_MS / 1000);
    timeline = new Timeline(app);
  });
  afterEach(() => timeline.heal());
  afterAll(() => app.close());

  const frozen = found('guests_frozen', 'duo', { nodes: [TWO] });

  it.each<[string, Phase[], string]>([
    ['a new outside address', [[15, reconnecting('duo')]], 'site'],
    ['a line that is away for 2 minutes', lineAway(120), 'site_dark'],
    ['a node that is shut down for 10 minutes', reboot(TWO, 600), 'node_shut_down'],
    ['a reboot that freezes guests', [[600, shutDown(TWO, frozen)]], 'node_shut_down'],
    [
      'a restart of corosync',
      [
        [120, withoutCorosync(TWO)],
        [5, joining(TWO)],
        [10, withoutDevice(TWO)],
      ],
      'corosync_stopped',
    ],
    ['a reboot in a larger cluster', [[600, withSpareVote(left(TWO))]], 'node_shut_down'],
    ['a restart of a device in a larger cluster', [[120, withSpareVote(found('qdevice_down', TWO))]], 'device_stopped'],
    ['a restart of a device', [[120, withoutDevice(TWO)]], 'device_stopped'],
    [
      'a restart of qnetd',
      [
        [120, withoutQnetd('duo'), QNETD_DOWN],
        [15, reconnecting('duo')],
      ],
      'qnetd_stopped',
    ],
    [
      'a reboot of the arbiter',
      [
        [130, withoutArbiter('duo'), ARBITER_DOWN],
        [30, reconnecting('duo')],
      ],
      'arbiter_down',
    ],
    ['a reboot of both nodes', [...reboot(ONE, 540), [30, {}], ...reboot(TWO, 600)], 'node_shut_down'],
    ['a reboot of both nodes without a pause', [...reboot(ONE, 400), ...reboot(TWO, 400)], 'node_shut_down'],
  ])('%s sends no message, and stays in the history', async (_, phases, cause) => {
    await timeline.play(...phases);
    await timeline.heal();
    expect(timeline.messages).toEqual([]);
    const incidents = await timeline.incidents();
    for (const one of incidents) expect(one).toMatchObject({ state: 'resolved', notified: false, notifyAt: null });
    expect(`${incidents[0]?.key} ${incidents[0]?.diagnosis.cause}`).toContain(cause);
  });

  /** Umpire sees a lost line up to half a minute late, and that counts too. */
  it.each<[string, Phase[], number, string]>([
    ['a lost quorum', [[30, stopped('duo')]], 5, 'has lost its quorum'],
    ['a crash', [[90, nodeDown('duo')]], 30, `${TWO} is down`],
    ['a crash that freezes guests', [[90, degraded('duo', found('node_offline', TWO), frozen)]], 30, `${TWO} is down`],
    ['a crash in a larger cluster', [[90, withSpareVote(found('node_offline', TWO))]], 45, `${TWO} is down`],
    ['a stopped device in a larger cluster', [[180, withSpareVote(found('qdevice_down', TWO))]], 145, 'not running'],
    ['a line that stays away', lineAway(180).slice(0, 2), 145, '[error]'],
    ['a dark site whose only alert opens after 2 minutes', [[180, dark('duo')]], 145, '[error]'],
    [
      'a dark site whose first device is missed a moment earlier',
      [
        [40, withoutDevice(TWO)],
        [60, {}],
        [10, disconnected('duo', { reason: 'attempt_pending' })],
        [180, dark('duo')],
      ],
      245,
      'reach neither',
    ],
    ['a node that stays off', reboot(TWO, 720).slice(0, 3), 630, TWO],
    [
      'a node that boots too late',
      [
        [590, shutDown(TWO)],
        [70, withoutCorosync(TWO)],
      ],
      625,
      TWO,
    ],
    ['a device that stays stopped', [[180, withoutDevice(TWO)]], 145, 'not running'],
    [
      'a device that stays stopped after corosync',
      [
        [100, withoutCorosync(TWO)],
        [80, withoutDevice(TWO)],
      ],
      145,
      'not running',
    ],
    [
      'a device that stays stopped after a reboot',
      [
        [60, shutDown(TWO)],
        [180, withoutDevice(TWO)],
      ],
      205,
      'not running',
    ],
    ['a qnetd that stays stopped', [[180, withoutQnetd('duo'), QNETD_DOWN]], 145, 'qnetd'],
    ['an arbiter that stays off', [[180, withoutArbiter('duo'), ARBITER_DOWN]], 145, 'does not answer'],
  ])('%s sends one message in time, and one at its end', async (_, phases, second, words) => {
    await timeline.play(...phases);
    expect(timeline.messages).toEqual([{ second, event: 'incident.opened', subject: expect.stringContaining(words) }]);
    await timeline.heal();
    expect(timeline.messages.map(({ event }) => event)).toEqual(['incident.opened', 'incident.resolved']);
  });

  it.each<[string, Phase, Phase, number]>([
    ['a lost quorum during a reboot', [200, shutDown(TWO)], [30, stopped('duo')], 5],
    ['a crash of the other node after a reboot', [200, shutDown(ONE)], [90, nodeDown('duo')], 30],
    ['a crash of a node that was booting', [200, shutDown(TWO)], [90, nodeDown('duo')], 30],
    ['a crash during a restart of its device', [60, withoutDevice(TWO)], [90, nodeDown('duo')], 30],
    ['a stopped device after a reboot of the other node', [200, shutDown(ONE)], [180, withoutDevice(TWO)], 145],
    ['a dark site during a reboot', [60, shutDown(TWO)], [180, dark('duo')], 145],
  ])('%s is reported as if it were alone', async (_, first, second, after) => {
    await timeline.play(first, second);
    expect(timeline.messages).toMatchObject([{ second: first[0] + after, event: 'incident.opened' }]);
  });

  it('advises starting a stopped device if the cluster has lost its quorum with a node and that device', async () => {
    const findings = [found('node_offline', TWO), found('node_unreachable', TWO), found('qdevice_down', ONE)];
    await timeline.play([10, { ...stopped('duo'), findings }]);
    const { body } = await app.admin.get('/v1/incidents?state=open').expect(200);
    expect(body.items[0].diagnosis).toMatchObject({
      cause: 'node_down',
      next: expect.stringMatching(/^Start it/),
      action: { command: 'umpire start-device Bakery/duo' },
    });
  });

  it('the alert, its event and the incident do not wait, and the audit log has all of it', async () => {
    const begun = app.clock.now();
    await timeline.play([5, withoutQnetd('duo'), QNETD_DOWN]);
    expect(app.notices.at(-1)).toMatchObject({ event: 'alert.opened', occurredAt: app.clock.now() });
    const [incident] = await timeline.incidents();
    expect(incident).toMatchObject({ state: 'open', notified: false, notifyAt: iso(plus(begun, 145_000)) });
    await timeline.heal();
    const { body } = await app.admin.get(`/v1/audit/events?from=${iso(begun)}`).expect(200);
    const events = (body.items as { kind: string; data: { incidentId?: string; notified?: boolean } }[])
      .filter(({ data }) => data.incidentId === incident?.id)
      .map(({ kind, data }) => `${kind} ${data.notified}`);
    expect(events.toSorted()).toEqual(['incident.opened false', 'incident.resolved false', 'incident.updated false']);
  });

  describe('short breaks', () => {
    const repeat = async (times: number, ...phases: Phase[]): Promise<void> => {
      for (let time = 0; time < times; time += 1) await timeline.play(...phases);
    };

    it.each<[string, Phase, number, string]>([
      ['of corosync, in one incident', [10, withoutCorosync(TWO)], 30, 'Bakery/duo: .warning.*Cluster duo'],
      ['of a qnetd, in an incident each', [10, withoutQnetd('duo'), QNETD_DOWN], 130, '.warning.*The arbiter north'],
    ])('%s give one warning from the sixth on, which ends after a quiet time', async (_, phase, pause, subject) => {
      await repeat(5, phase, [pause, {}]);
      await timeline.heal();
      expect(timeline.messages).toEqual([]);
      await repeat(4, phase, [pause, {}]);
      expect(timeline.messages).toHaveLength(1);
      expect(timeline.messages[0]?.subject).toMatch(new RegExp(`^${subject} keeps having short outages`));
      await timeline.heal();
      for (const seconds of [3_600, 3_600]) await app.pass(seconds);
      expect(timeline.messages.map(({ event }) => event)).toEqual(['incident.opened', 'incident.resolved']);
    });

    it('of different nodes give none', async () => {
      await repeat(4, [10, shutDown(ONE)], [20, {}], [10, shutDown(TWO)], [20, {}]);
      await timeline.heal();
      expect(timeline.messages).toEqual([]);
    });
  });

  describe('a rule that an operator has set', () => {
    const path = '/v1/alert-rules/next_failure_fatal';
    const set = (afterSeconds: number, query = '') =>
      app.admin
        .put(path + query)
        .send({ enabled: true, severity: 'critical', afterSeconds, resolveAfterSeconds: 0 })
        .expect(200);
    const reset = (query = '') => app.admin.delete(path + query).set('If-Match', '*');

    it.each([0, 45, 200])('sends its message after its own %i s', async (afterSeconds) => {
      await set(afterSeconds);
      await timeline.play([afterSeconds + 15, shutDown(TWO)]);
      await reset();
      expect(timeline.messages).toMatchObject([{ second: Math.max(afterSeconds, 5) }]);
    });

    it('applies only to its customer', async () => {
      const [other, own] = [await app.customer('Mill'), app.customerId].map((id) => `?customerId=${id}`);
      await set(0, other);
      await timeline.play([60, shutDown(TWO)]);
      expect(timeline.messages).toEqual([]);
      await set(0, own);
      await app.pass();
      await reset(own);
      expect(timeline.messages).toHaveLength(1);
    });
  });

  it('a mute does not hold back the first message, because a customer may set one too', async () => {
    await timeline.play([20, withoutDevice(TWO)]);
    const mutedUntil = iso(plus(app.clock.now(), HOUR_MS));
    const [{ id } = { id: '' }] = await timeline.incidents();
    await app.admin.patch(`/v1/incidents/${id}`).set('If-Match', '*').send({ mutedUntil }).expect(200);
    await timeline.play([160, withoutDevice(TWO)]);
    expect(timeline.messages).toMatchObject([{ second: 145 }]);
  });

  it('what outlasts a maintenance window gets no further grace period', async () => {
    const from = app.clock.now();
    await app.announce({ createdAt: plus(from, -MINUTE_MS), from, to: plus(from, 4 * MINUTE_MS) });
    await timeline.play([260, withoutDevice(TWO)]);
    expect(timeline.messages).toMatchObject([{ second: 240 }]);
  });

  it('a clock that is set back starts the grace period again, instead of putting the message off for as long', async () => {
    await timeline.play([60, withoutDevice(TWO)]);
    app.clock.advance(-HOUR_MS);
    await timeline.play([145, withoutDevice(TWO)]);
    expect(timeline.messages).toEqual([]);
    await app.pass(5);
    expect(timeline.messages).toHaveLength(1);
    app.clock.advance(HOUR_MS);
  });
});
