import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { CertificatesSource } from '../../../src/alerts/sources/certificates.ts';
import { ConformanceSource } from '../../../src/alerts/sources/conformance.ts';
import { InstancesSource } from '../../../src/alerts/sources/votes.ts';
import { EnqueueNotice } from '../../../src/delivery/enqueue-notice.ts';
import { DAY_MS, plus, SECOND_MS } from '../../../src/kernel/time.ts';
import { PruneHistory } from '../../../src/votes/store/prune-history.ts';
import { VotesStore } from '../../../src/votes/store/votes.store.ts';
import { onEachDatabase } from '../each-database.ts';
import { ABSENT, AT_RISK, found, HEALTHY, LOST, startAlertsApp, UNKNOWN, type AlertsApp } from './alerts-app.ts';

onEachDatabase('alerts', (start) => {
  let app: AlertsApp;
  beforeEach(async () => {
    app = await startAlertsApp(start);
  });
  afterEach(async () => {
    await app.close();
    vi.restoreAllMocks();
  });

  const rules = async (query = '?state=open') => (await app.alerts(query)).map(({ rule }) => rule).toSorted();
  const sent = () => app.notices.map(({ event, data }) => `${event} ${String(data['rule'])}`);
  const audited = async () => {
    const { body } = await app.admin.get('/v1/audit/events?limit=500').expect(200);
    const { items } = body as { items: { kind: string; customerId: string | null; data: { rule: string } }[] };
    return items
      .filter(({ kind }) => kind.startsWith('alert.'))
      .map(({ kind, data }) => `${kind} ${data.rule}`)
      .toReversed();
  };

  it('do not exist while everything is healthy', async () => {
    await app.vote(HEALTHY);
    await app.instance({});
    await app.pass();
    expect(await app.alerts()).toEqual([]);
    expect(app.notices).toEqual([]);
  });

  it('report a missing vote within two seconds', async () => {
    await app.vote(ABSENT);
    await app.pass(2);
    const [alert] = await app.alerts('?state=open');
    expect(alert).toMatchObject({
      rule: 'vote_absent',
      severity: 'critical',
      dedupKey: `vote_absent:cluster:${app.clusterId}`,
      findings: [{ code: 'client_vote_refused' }],
    });
    expect(app.notices).toEqual([
      expect.objectContaining({
        event: 'alert.opened',
        customerId: app.customerId,
        occurredAt: app.clock.now(),
        subject: alert?.summary,
      }),
    ]);
    expect(app.notices[0]?.data).toMatchObject({
      action: 'open',
      alertId: alert?.id,
      dedupKey: alert?.dedupKey,
      customer: { id: app.customerId, name: 'Bakery', externalRefs: [{ system: 'psa', id: '4711' }] },
      cluster: { id: app.clusterId, name: 'duo' },
      arbiter: { id: app.arbiterId, name: 'north' },
      vote: { state: 'at-risk', presence: 'absent', lossesSurvived: { withArbiter: 1, withoutArbiter: 0 } },
    });
    expect(await audited()).toEqual(['alert.opened vote_absent']);
  });

  it('are resolved after a healthy minute, and return with a new id but the same dedupKey', async () => {
    await app.vote(ABSENT);
    await app.pass();
    await app.vote(HEALTHY);
    await app.pass();
    expect((await app.alerts('?state=open'))[0]).toMatchObject({ clearedAt: expect.any(String) as string });
    await app.pass(60);
    expect(await app.alerts()).toEqual([expect.objectContaining({ state: 'resolved', resolution: 'healthy' })]);
    await app.vote(ABSENT);
    await app.pass();
    const [again, first] = await app.alerts();
    expect(again?.dedupKey).toBe(first?.dedupKey);
    expect(again?.id).not.toBe(first?.id);
    expect(sent()).toEqual(['alert.opened vote_absent', 'alert.resolved vote_absent', 'alert.opened vote_absent']);
  });

  it('are resolved with healthy data and the original description', async () => {
    await app.vote({ ...LOST, arbiterVote: 'none', lossesWithArbiter: null, lossesWithoutArbiter: null });
    await app.pass();
    await app.vote(HEALTHY);
    await app.pass();
    await app.pass(60);
    const { data } = app.notices.find(({ event }) => event === 'alert.resolved') ?? expect.fail();
    expect(data).toMatchObject({
      rule: 'vote_lost',
      findings: [{ code: 'quorum_lost' }],
      vote: { state: 'ok', presence: 'present', arbiter: 'ack', lossesSurvived: { withArbiter: 1, withoutArbiter: 0 } },
    });
  });

  it('no longer say what a cluster survives once it has lost quorum (invariant 35)', async () => {
    const absent = async () => (await app.alerts('?state=open')).find(({ rule }) => rule === 'vote_absent');
    await app.vote({ ...ABSENT, lossesWithArbiter: 1, lossesWithoutArbiter: 1 });
    await app.pass();
    expect((await absent())?.summary).toContain('It can survive 1 more node failure.');
    await app.vote({ ...LOST, lossesWithArbiter: null, lossesWithoutArbiter: null });
    await app.pass();
    expect((await absent())?.summary).toBe('Cluster duo has lost the arbiter’s vote.');
    expect(sent()).toEqual(['alert.opened vote_absent', 'alert.opened vote_lost']);
  });

  it('report a vote at risk five minutes after a shutdown, with the original start time', async () => {
    await app.vote(AT_RISK);
    const began = new Date(app.clock.now()).toISOString();
    await app.pass(299);
    expect(await app.alerts()).toEqual([]);
    await app.pass(2);
    expect(await app.alerts()).toEqual([expect.objectContaining({ rule: 'vote_at_risk', since: began })]);
  });

  it('do not open while a missing vote returns, but once it is back and a problem remains', async () => {
    await app.vote(ABSENT);
    await app.pass(290);
    await app.vote({ ...ABSENT, findings: found('views_disagree') });
    await app.pass(20);
    await app.vote({ ...AT_RISK, findings: found('client_absent', 'one_failure_from_loss') });
    await app.pass();
    await app.pass(50);
    expect(await rules()).toEqual(['vote_absent']);
    await app.pass(10);
    expect(await rules()).toEqual(['next_failure_fatal', 'vote_at_risk']);
  });

  it('open at once if a node fails while a missing vote returns', async () => {
    await app.vote(ABSENT);
    await app.pass();
    await app.vote({ ...AT_RISK, findings: found('node_offline', 'one_failure_from_loss') });
    await app.pass();
    expect(await rules()).toEqual(['next_failure_fatal', 'vote_absent']);
  });

  it('stay open when the state becomes unknown (invariant 21)', async () => {
    await app.vote(ABSENT);
    await app.pass(300);
    await app.vote(LOST);
    await app.pass();
    expect(await rules()).toEqual(['vote_absent', 'vote_at_risk', 'vote_lost']);
    await app.vote(UNKNOWN);
    for (let minutes = 0; minutes < 10; minutes += 1) await app.pass(60);
    expect(await rules()).toEqual(['vote_absent', 'vote_at_risk', 'vote_lost', 'vote_unknown']);
    await app.vote(HEALTHY);
    await app.pass();
    await app.pass(120);
    expect(await rules()).toEqual([]);
  });

  it('combine a flapping state into one alert with few updates', async () => {
    for (let second = 0; second < 600; second += 20) {
      await app.vote(second % 40 === 0 ? ABSENT : HEALTHY);
      await app.pass(20);
    }
    expect(await rules('')).toEqual(['vote_absent']);
    expect(sent()).toEqual(['alert.opened vote_absent', 'alert.updated vote_absent']);
    expect((await app.alerts())[0]).toMatchObject({ updates: 1, recurrences: 14 });
  });

  it('report unknown clients at once, and those at the arbiter only to the MSP', async () => {
    await app.vote({ ...AT_RISK, findings: found('unexpected_client') });
    await app.instance({ state: 'degraded', findings: found('client_not_verified') });
    await app.pass();
    expect(await rules()).toEqual(['imposter', 'imposter']);
    expect(new Set(app.notices.map(({ customerId }) => customerId))).toEqual(new Set([app.customerId, null]));
  });

  it('report an unreachable arbiter after half a minute', async () => {
    await app.instance({ state: 'unreachable', clients: null, findings: found('ssh_timeout') });
    await app.pass(28);
    expect(await app.alerts()).toEqual([]);
    await app.pass(2);
    expect(await app.alerts()).toEqual([
      expect.objectContaining({
        rule: 'arbiter_unreachable',
        customerId: null,
        subject: { kind: 'instance', id: app.instanceId },
      }),
    ]);
  });

  it('are suppressed until the end of planned maintenance', async () => {
    const now = app.clock.now();
    await app.announce({ from: now, to: plus(now, 600 * SECOND_MS), createdAt: plus(now, -SECOND_MS) });
    await app.vote(ABSENT);
    await app.pass(590);
    expect(await app.alerts()).toEqual([]);
    await app.announce();
    await app.pass(60);
    expect(await rules()).toEqual(['vote_absent', 'vote_at_risk']);
  });

  it('are not suppressed by maintenance that was announced after the outage', async () => {
    await app.vote(ABSENT);
    const now = app.clock.now();
    await app.announce({ from: now, to: plus(now, 600 * SECOND_MS), createdAt: plus(now, 1) });
    await app.pass();
    expect(await rules()).toEqual(['vote_absent']);
  });

  it('are resolved when their cluster is off-boarded', async () => {
    await app.vote(ABSENT);
    await app.pass(300);
    expect(await rules()).toEqual(['vote_absent', 'vote_at_risk']);
    await app.database.write((tx) =>
      app.umpire.app.get(VotesStore, { strict: false }).forgetCluster(tx, app.clusterId),
    );
    await app.pass(60);
    expect((await app.alerts()).map(({ resolution }) => resolution)).toEqual(['gone', 'gone']);
  });

  it('are saved together with their notice and audit event, or retried', async () => {
    const outbox = vi.spyOn(app.umpire.app.get(EnqueueNotice, { strict: false }), 'run');
    outbox.mockRejectedValueOnce(new Error('the outbox is full'));
    await app.vote(ABSENT);
    await expect(app.pass()).rejects.toThrow('the outbox is full');
    expect(await app.alerts()).toEqual([]);
    expect(await audited()).toEqual([]);
    await app.pass();
    expect(await audited()).toEqual(['alert.opened vote_absent']);
  });

  it('about votes do not wait for other sources', async () => {
    const { promise, resolve } = Promise.withResolvers<readonly []>();
    const others = [CertificatesSource, ConformanceSource, InstancesSource];
    for (const source of others)
      vi.spyOn(app.umpire.app.get(source, { strict: false }), 'due').mockReturnValue(promise);
    await app.vote(ABSENT);
    const passed = app.pass(600);
    try {
      await expect.poll(() => rules()).toContain('vote_absent');
    } finally {
      resolve([]);
      await passed;
    }
  });

  it('are not delayed by a cluster whose evaluation fails', async () => {
    const other = await app.cluster('other');
    await app.vote({ ...ABSENT, findings: 'not a list' as never });
    await app.vote(ABSENT, other);
    await expect(app.pass()).rejects.toThrow(TypeError);
    expect((await app.alerts()).map(({ dedupKey }) => dedupKey)).toEqual([`vote_absent:cluster:${other}`]);
  });

  it('are deleted with the vote history, but only if they are resolved', async () => {
    const days = app.config.transitionsDays;
    await app.vote(LOST);
    await app.pass();
    const first = (await app.alerts('?state=open')).find(({ rule }) => rule === 'vote_lost') ?? expect.fail();
    const noted = { ticket: { system: 'psa', id: 'T-1' } };
    await app.admin.patch(`/v1/alerts/${first.id}`).set('If-Match', '*').send(noted).expect(200);
    await app.vote(HEALTHY);
    await app.pass();
    await app.pass(60);
    await app.vote(LOST);
    await app.pass();
    expect(await rules('?rule=vote_lost')).toEqual(['vote_lost', 'vote_lost']);
    const { resolvedAt } = (await app.alerts('?state=resolved')).find(({ id }) => id === first.id) ?? expect.fail();
    const prune = () => app.umpire.app.get(PruneHistory, { strict: false }).run();
    app.clock.advance(Date.parse(resolvedAt ?? '') + days * DAY_MS - app.clock.now());
    await prune();
    expect(await app.alerts('?state=resolved')).toMatchObject([{ id: first.id, ticket: noted.ticket }]);
    app.clock.advance(1);
    await prune();
    expect(await app.alerts('?state=resolved')).toEqual([]);
    expect(await rules()).toEqual(['vote_lost']);
    await app.admin.get(`/v1/alerts/${first.id}`).expect(404);
  });
});
