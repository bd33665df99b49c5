/** @module-tag thorough */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { HOUR_MS, iso, plus } from '../../../src/kernel/time.ts';
import { Reading } from '../../../src/votes/store/vote.entity.ts';
import { User } from '../../cli/user.ts';
import {
  ABSENT,
  AT_RISK,
  found,
  HEALTHY,
  LOST,
  startAlertsApp,
  UNKNOWN,
  type AlertsApp,
} from '../alerts/alerts-app.ts';
import { nodeDown, stopped } from '../alerts/troubled-votes.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { putInstanceState } from '../vote-rows.ts';

describe('a cluster that is not ok in a maintenance window', () => {
  let app: AlertsApp;
  beforeEach(async () => {
    app = await startAlertsApp();
    await app.vote(HEALTHY);
    await putInstanceState(app, { instanceId: app.instanceId, arbiterId: app.arbiterId }, 'ok');
  });
  afterEach(() => app.close());

  const announce = async (subject: object = { clusterId: app.clusterId }): Promise<void> => {
    const period = { from: iso(app.clock.now()), to: iso(plus(app.clock.now(), HOUR_MS)) };
    await app.admin
      .post('/v1/maintenance-windows')
      .send({ ...subject, ...period, reason: 'Reboot' })
      .expect(201);
    app.clock.advance(1_000);
  };
  /** One cluster is judged afresh from its readings, and the made-up one of the qnetd has no content. */
  const dropReading = () => app.database.write((tx) => tx.manager.delete(Reading, { instanceId: app.instanceId }));
  const shown = async () => {
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const { exitCode, out } = await user.run('status');
    const { body: summary } = await app.admin.get('/v1/fleet/summary').expect(200);
    const { body: list } = await app.admin.get('/v1/clusters?state=not-ok').expect(200);
    const check = await user.run('check');
    return { exitCode, out, summary, isAnnounced: list.items[0]?.vote.isAnnounced, check };
  };
  const ANNOUNCED = {
    exitCode: 0,
    out: expect.stringMatching(/^The cluster is in announced maintenance\./),
    summary: { needsAttention: false, clusters: { announced: 1 } },
    isAnnounced: true,
    check: { exitCode: 0, out: expect.stringMatching(/^UMPIRE OK - .* of 1 cluster, 1 in announced maintenance \|/) },
  };
  const IN_TROUBLE = {
    exitCode: 1,
    out: expect.stringContaining('1 of 1 cluster needs attention'),
    summary: { needsAttention: true, clusters: { announced: 0 } },
    isAnnounced: false,
    check: { out: expect.stringMatching(/^UMPIRE (WARNING|CRITICAL) - /) },
  };

  it('needs no attention until the window ends, but is still counted as at risk', async () => {
    await announce();
    await app.vote(AT_RISK);
    const during = await shown();
    expect(during).toMatchObject(ANNOUNCED);
    expect(during.summary).toMatchObject({ clusters: { byState: { 'at-risk': 1 } } });
    app.clock.advance(HOUR_MS);
    expect(await shown()).toMatchObject(IN_TROUBLE);
  });

  it('needs none while its arbiter reboots as announced, and neither does the qnetd', async () => {
    await announce({ arbiterId: app.arbiterId });
    await app.vote({ ...UNKNOWN, findings: found('arbiter_unreadable') });
    await app.instance({ state: 'unreachable', findings: found('ssh_connect_timeout') });
    expect(await shown()).toMatchObject(ANNOUNCED);
  });

  it.each([
    ['a node', false, nodeDown('duo')],
    ['a node', true, nodeDown('duo')],
    ['quorum', true, stopped('duo')],
  ])('sends a message if it loses %s in its arbiter’s window with stopsCluster %s', async (_, stopsCluster, vote) => {
    await announce({ arbiterId: app.arbiterId, stopsCluster });
    await app.vote(vote);
    expect(await shown()).toMatchObject(IN_TROUBLE);
    for (let step = 0; step < 6; step += 1) await app.pass(30);
    expect(app.incidentNotices.map(({ event }) => event)).toEqual(['incident.opened']);
  });

  it('is ok in the check of its own name until the window ends', async () => {
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    await dropReading();
    await announce();
    await app.vote(UNKNOWN);
    expect(await user.run('check', 'duo')).toMatchObject({
      exitCode: 0,
      out: expect.stringMatching(/^UMPIRE OK - duo \(Bakery\): in announced maintenance, /),
    });
    app.clock.advance(HOUR_MS);
    expect(await user.run('check', 'duo')).toMatchObject({ exitCode: 3 });
  });

  it('needs attention if its fault is older than the window', async () => {
    await app.vote(AT_RISK);
    app.clock.advance(1_000);
    await announce();
    expect(await shown()).toMatchObject(IN_TROUBLE);
  });

  it.each([
    ['has lost its quorum', LOST],
    ['has two votes', { ...LOST, findings: found('two_quorate_partitions') }],
    ['has probably stopped', { ...UNKNOWN, findings: found('quorum_unproven', 'node_offline', 'arbiter_unreadable') }],
  ])('needs attention if it %s', async (_, vote) => {
    await announce();
    await app.vote(vote);
    expect(await shown()).toMatchObject(IN_TROUBLE);
  });

  it('is announced by the command, which says whether a lost quorum alerts', async () => {
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    await dropReading();
    expect((await user.run('maintenance', 'duo', '1h')).out).toContain('add --whole-cluster');
    const { out } = await user.run('maintenance', 'duo', '2h', '--whole-cluster', '--allow-renewals');
    expect(out).toContain('Even a lost quorum');
    expect((await user.run('maintenance', 'list')).out).toContain('Maintenance (whole cluster) (allows renewals)');
    const ofArbiter = await user.run('maintenance', 'north', '1h', '--whole-cluster');
    expect(ofArbiter.out).toContain('A node that fails still does');
    expect((await user.run('maintenance', 'north', '2h')).out).not.toContain('--whole-cluster');
  });

  it('needs none without quorum if the whole cluster was to stop, but still with two votes', async () => {
    await announce({ clusterId: app.clusterId, stopsCluster: true });
    await app.vote(LOST);
    expect(await shown()).toMatchObject(ANNOUNCED);
    await app.vote({ ...LOST, findings: found('two_quorate_partitions') });
    expect(await shown()).toMatchObject(IN_TROUBLE);
  });

  it('needs attention if all its nodes are off', async () => {
    await dropReading();
    await announce();
    await app.vote({ ...UNKNOWN, findings: found('no_fresh_node_view', 'cluster_absent_at_arbiter') });
    expect(await shown()).toMatchObject({ ...IN_TROUBLE, check: { exitCode: 3 } });
  });

  describe('that began while the alert of a repaired fault was about to end', () => {
    const passMinutes = async (count: number): Promise<void> => {
      for (let step = 0; step < 2 * count; step += 1) await app.pass(30);
      await putInstanceState(app, { instanceId: app.instanceId, arbiterId: app.arbiterId }, 'ok');
    };
    const repairAndAnnounce = async (fault: typeof AT_RISK, stopsCluster = false): Promise<void> => {
      await app.vote(fault);
      await passMinutes(12);
      await app.vote(HEALTHY);
      await app.pass();
      expect(await app.alerts('?state=open')).toContainEqual(
        expect.objectContaining({ clearedAt: expect.any(String) }),
      );
      await announce({ clusterId: app.clusterId, stopsCluster });
    };
    const eventsOf = (): string[] => app.incidentNotices.map(({ event }) => event);

    it.each([
      ['the same fault', AT_RISK, AT_RISK, false],
      ['a missing vote', ABSENT, AT_RISK, false],
      ['a missing vote, while nothing is known', ABSENT, UNKNOWN, false],
      ['a lost quorum, if the whole cluster was to stop', LOST, LOST, true],
    ])('needs no attention after %s', async (_, fault, reboot, stopsCluster) => {
      await repairAndAnnounce(fault, stopsCluster);
      await app.vote(reboot);
      await app.pass();
      expect(await shown()).toMatchObject(ANNOUNCED);
      await passMinutes(12);
      expect(await shown()).toMatchObject(ANNOUNCED);
      expect(new Set((await app.alerts()).map(({ resolution }) => resolution))).toEqual(new Set(['healthy']));
      expect(eventsOf()).toEqual(['incident.opened', 'incident.resolved']);
    });

    it('needs none while its arbiter reboots, which had just been repaired', async () => {
      const fail = () => app.instance({ state: 'unreachable', findings: found('ssh_connect_timeout') });
      await dropReading();
      await fail();
      for (let minute = 0; minute < 6; minute += 1) await app.pass(60);
      await app.instance({ state: 'ok' });
      await app.pass();
      await announce({ arbiterId: app.arbiterId });
      await fail();
      await app.pass();
      await putInstanceState(app, { instanceId: app.instanceId, arbiterId: app.arbiterId }, 'unreachable');
      expect(await shown()).toMatchObject({ exitCode: 0, check: { exitCode: 0 } });
      expect(eventsOf()).toEqual(['incident.opened', 'incident.resolved']);
    });

    it('gets a new alert and a message if it outlasts the window', async () => {
      await repairAndAnnounce(AT_RISK);
      const since = iso(app.clock.now());
      await app.vote(AT_RISK);
      await passMinutes(3);
      app.clock.advance(HOUR_MS);
      await passMinutes(1);
      expect(await app.alerts('?state=open')).toMatchObject([{ rule: 'vote_at_risk', since, recurrences: 0 }]);
      expect(eventsOf()).toEqual(['incident.opened', 'incident.resolved', 'incident.opened']);
      expect(await shown()).toMatchObject(IN_TROUBLE);
    });

    it.each([
      ['a node was away', AT_RISK],
      ['it had lost it before', LOST],
    ])('is reported if it loses its quorum after %s', async (_, fault) => {
      await repairAndAnnounce(fault);
      await app.vote(LOST);
      await passMinutes(1);
      expect(await shown()).toMatchObject(IN_TROUBLE);
      expect(await app.alerts('?state=resolved')).toEqual([]);
      const { body } = await app.admin.get('/v1/incidents?state=open').expect(200);
      expect(body.items).toMatchObject([{ severity: 'critical', notified: true, clearedAt: null }]);
    });
  });

  it('needs attention if it has an alert that no window silences', async () => {
    await announce();
    await app.vote({ ...AT_RISK, findings: found('client_not_verified') });
    await app.pass();
    expect(await shown()).toMatchObject(IN_TROUBLE);
  });
});
