import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ArbiterClocks } from '../../../src/diagnosis/arbiter-clocks.ts';
import { Incident } from '../../../src/incidents/incident.entity.ts';
import { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { InstanceStateRow } from '../../../src/votes/store/vote.entity.ts';
import { onEachDatabase } from '../each-database.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { ARBITER_DOWN, QNETD_DOWN, Timeline, type Phase } from '../alerts/timeline.ts';
import {
  ARBITER_AWAY,
  dark,
  degraded,
  disconnected,
  found,
  nodeDown,
  reconnecting,
  silent,
  uncalled,
  withoutArbiter,
  withoutQnetd,
  type Vote,
} from '../alerts/troubled-votes.ts';

const DEVICE_STOPPED = degraded('duo', found('qdevice_down', 'duo-2.example'));
/** Opens the alert that a later fault of a node continues. */
const FIRST_SIGN: Phase = [10, disconnected('duo', { reason: 'attempt_pending' })];
const RESTART: Phase[] = [FIRST_SIGN, [20, withoutQnetd('duo'), QNETD_DOWN]];
const REFUSALS = [
  ['ssh_authentication_failed', 'refuse'],
  ['host_key_mismatch', 'host key'],
] as const;

onEachDatabase('a fault of a cluster whose alerts are in an incident that it shares', (start) => {
  let app: AlertsApp;

  beforeEach(async () => {
    app = await startAlertsApp(start);
    await app.instance({});
    await app.pass(150);
  });
  afterEach(() => app.close());

  /** @returns the first messages of incidents during the phase */
  const messagesOf = async (phase: Phase): Promise<string[]> => {
    const timeline = new Timeline(app);
    await timeline.play(phase);
    return timeline.messages.filter(({ event }) => event === 'incident.opened').map(({ subject }) => subject);
  };

  /** The two loops run side by side, so a round of incidents may see a vote state before its alerts do. */
  const beforeAlertsKnow = async (vote: Vote): Promise<void> => {
    await app.vote(vote);
    await app.tick('update-incidents');
  };

  const stopAnotherQnetd = async (): Promise<void> => {
    const [customerId, instanceId, now] = [await app.customer('Mill'), randomUUIDv7(), app.clock.now()];
    await app.database.write(async ({ manager }) => {
      const own = await manager.findOneByOrFail(QnetdInstance, { id: app.instanceId });
      await manager.insert(QnetdInstance, { ...own, id: instanceId, customerId, port: 5410 });
      const times = { since: now, judgedAt: now, evaluateAt: now };
      await manager.insert(InstanceStateRow, { instanceId, arbiterId: app.arbiterId, ...times, ...QNETD_DOWN });
    });
    expect(await messagesOf([180, {}])).toEqual([expect.stringContaining('has a qnetd that is not running')]);
  };

  it('gets no grace period under a rule that an operator has set, although another cluster had the fault first', async () => {
    const rule = { enabled: true, severity: 'critical', afterSeconds: 0, resolveAfterSeconds: 0 };
    await app.admin.put('/v1/alert-rules/vote_absent').send(rule).expect(200);
    const [shop, timeline] = [await app.cluster('shop'), new Timeline(app)];
    await timeline.play([20, reconnecting('duo')]);
    await app.vote(reconnecting('shop'), shop);
    await timeline.play([40, reconnecting('duo')]);
    expect(timeline.messages).toMatchObject([
      { event: 'incident.opened' },
      { event: 'incident.updated', subject: expect.stringContaining('shop-1.example') },
    ]);
  });

  it('is in the first message if it began a few seconds after that of another cluster', async () => {
    const [shop, timeline] = [await app.cluster('shop'), new Timeline(app)];
    await timeline.play([10, reconnecting('duo')]);
    await app.vote(reconnecting('shop'), shop);
    await timeline.play([200, reconnecting('duo')]);
    expect(timeline.messages).toMatchObject([{ second: 145, subject: expect.stringMatching(/duo-1.*shop-1/) }]);
  });

  it('is reported in time if the arbiter was away too briefly for a message', async () => {
    await new Timeline(app).play(FIRST_SIGN, [20, withoutArbiter('duo'), ARBITER_DOWN]);
    expect(await messagesOf([45, nodeDown('duo')])).toEqual([expect.stringContaining('duo-2.example is down')]);
  });

  it.each<[string, Vote, number, string]>([
    ['a crash', nodeDown('duo'), 90, 'duo-2.example is down'],
    ['a stopped device', DEVICE_STOPPED, 180, 'not running on duo-2.example'],
    ['a blocked port', reconnecting('duo'), 180, 'cannot connect to qnetd'],
  ])('is reported in time while another customer’s qnetd stays stopped: %s', async (_, vote, seconds, words) => {
    await stopAnotherQnetd();
    await new Timeline(app).play(...RESTART);
    expect(await messagesOf([seconds, vote])).toEqual([expect.stringContaining(words)]);
  });

  it('is not assumed while the cluster only reconnects', async () => {
    await stopAnotherQnetd();
    await new Timeline(app).play(...RESTART);
    expect([await messagesOf([100, reconnecting('duo')]), await messagesOf([150, {}])]).toEqual([[], []]);
  });

  const notifiedCustomers = async (): Promise<readonly string[]> => {
    const key = `arbiter:${app.arbiterId}`;
    return (await app.database.read.manager.findOneByOrFail(Incident, { key })).notifiedCustomerIds;
  };

  it('is blamed on the arbiter’s wrong clock in a message to its customer, although its qnetd works', async () => {
    const clocks = app.umpire.app.get(ArbiterClocks, { strict: false });
    vi.spyOn(clocks, 'refusesCluster').mockResolvedValue(true);
    vi.spyOn(clocks, 'refusesAnyCluster').mockResolvedValue(true);
    expect(await messagesOf([300, disconnected('duo')])).toEqual([expect.stringContaining('wrong clock')]);
    expect(await notifiedCustomers()).toEqual([app.customerId]);
  });

  describe('if its alert opens during one failed reading of the arbiter, while another customer’s qnetd stays stopped', () => {
    const throughFailedReading = (vote: Vote): Promise<void> =>
      new Timeline(app).play([110, vote], [15, silent('duo', ARBITER_AWAY), ARBITER_DOWN]);

    beforeEach(stopAnotherQnetd);

    it.each<[string, Vote, string]>([
      ['a dark site', dark('duo'), 'reach neither Umpire nor the arbiter'],
      ['a site that only Umpire cannot reach', silent('duo'), 'Umpire cannot reach'],
      ['missing tunnels', uncalled('duo'), 'tunnels of duo-1.example'],
    ])('is reported: %s', async (_, vote, words) => {
      await throughFailedReading(vote);
      expect(await messagesOf([180, vote])).toEqual([expect.stringContaining(words)]);
    });

    it('is not blamed on that qnetd in a message to its customer', async () => {
      await throughFailedReading(dark('duo'));
      await new Timeline(app).play([180, dark('duo')]);
      expect(await notifiedCustomers()).toEqual([]);
    });

    it('is blamed on the arbiter if that stays away', async () => {
      await throughFailedReading(dark('duo'));
      await new Timeline(app).play([135, silent('duo', ARBITER_AWAY), ARBITER_DOWN]);
      expect(await notifiedCustomers()).toEqual([app.customerId]);
    });
  });

  describe('while another cluster of its customer stays dark', () => {
    beforeEach(async () => {
      await app.vote(dark('shop'), await app.cluster('shop'));
      await new Timeline(app).play(FIRST_SIGN, [180, dark('duo')]);
    });

    it('is reported if a node does not come back', async () => {
      expect(await messagesOf([90, nodeDown('duo')])).toEqual([expect.stringContaining('duo-2.example is down')]);
    });

    it.each(REFUSALS)('is reported if its nodes come back with %s', async (reason, words) => {
      expect(await messagesOf([90, uncalled('duo', reason)])).toEqual([expect.stringContaining(words)]);
    });

    it('is not assumed if that node only boots a little later', async () => {
      expect([await messagesOf([40, nodeDown('duo')]), await messagesOf([150, {}])]).toEqual([[], []]);
    });

    it('is not assumed if incidents see the first node before the alerts do', async () => {
      const timeline = new Timeline(app);
      await beforeAlertsKnow(nodeDown('duo'));
      await timeline.play([40, nodeDown('duo')], [150, {}]);
      expect(timeline.messages.filter(({ subject }) => subject.includes('is down'))).toEqual([]);
    });
  });

  describe('after its site was reported as dark', () => {
    beforeEach(() => new Timeline(app).play(FIRST_SIGN, [180, dark('duo')]));

    it.each(REFUSALS)('is reported if its nodes come back with %s', async (reason, words) => {
      expect(await messagesOf([90, uncalled('duo', reason)])).toEqual([expect.stringContaining(words)]);
    });

    it('is not assumed if they refuse the login only while they boot', async () => {
      const booting = uncalled('duo', 'ssh_authentication_failed');
      expect([await messagesOf([40, booting]), await messagesOf([150, {}])]).toEqual([[], []]);
    });
  });

  it('is not assumed if the nodes refuse the login while they boot, after a power cut too short for a message', async () => {
    const timeline = new Timeline(app);
    await timeline.play(FIRST_SIGN, [60, dark('duo')], [15, uncalled('duo', 'ssh_authentication_failed')], [150, {}]);
    expect(timeline.messages).toEqual([]);
  });

  describe('after its site was dark too briefly for a message', () => {
    let timeline: Timeline;

    beforeEach(async () => {
      await new Timeline(app).play(FIRST_SIGN, [95, dark('duo')]);
      timeline = new Timeline(app);
      await beforeAlertsKnow(nodeDown('duo'));
    });

    it('is not assumed if a node boots a few seconds later', async () => {
      await timeline.play([10, nodeDown('duo')], [150, {}]);
      expect(timeline.messages).toEqual([]);
    });

    it('is reported after the grace period of a crash if a node does not come back', async () => {
      await timeline.play([60, nodeDown('duo')]);
      expect(timeline.messages).toMatchObject([
        { second: 30, subject: expect.stringContaining('duo-2.example is down') },
      ]);
    });
  });
});
