import { expect, it } from 'vitest';
import type { FleetCheck } from '../../../client/umpire.ts';
import { HOUR_MS, iso, plus } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { found } from '../alerts/alerts-app.ts';
import { created } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { startFleetApp } from '../overview/fleet-app.ts';
import { putState } from '../vote-rows.ts';

onEachDatabase('GET /v1/fleet/check', (start) => {
  const app = forAllTests(() => startFleetApp(start));
  const check = async (query = '', agent = app.admin): Promise<FleetCheck> =>
    (await agent.get(`/v1/fleet/check${query}`).expect(200)).body;
  const statuses = ({ items }: FleetCheck): string[] =>
    items.map(({ customerName, clusterName, status }) => `${customerName}/${clusterName} ${status}`);

  it('has a status and a sentence for each onboarded cluster, the most urgent first', async () => {
    const answer = await check();
    expect(answer).toMatchObject({
      status: 'critical',
      summary: '1 lost, 1 at risk of 4 clusters',
      total: 4,
      others: { status: 'ok' },
    });
    expect(statuses(answer)).toEqual([
      'Spedition Krüger/pve critical',
      'Bäckerei Hansen/hansen-pve warning',
      'Spedition Krüger/lager-nord ok',
      '100% Straße/pve ok',
    ]);
    expect(answer.items[0]).toMatchObject({
      summary: expect.stringMatching(/^1 of 3 votes, 2 needed\. Cluster pve has too few votes/),
      next: expect.stringMatching(/\w/),
    });
    expect(answer.items[2]).toMatchObject({ summary: '3 of 3 votes, 2 needed, survives 1 loss.', next: null });
  });

  it('leaves out those that are ok on request, but still counts them', async () => {
    const all = await check();
    expect(await check('?state=not-ok')).toEqual({ ...all, items: all.items.slice(0, 2) });
  });

  it('shows a customer only their own, whatever they ask for', async () => {
    const customerId = app.id('Bäckerei Hansen');
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId });
    for (const answer of [await check('', agent), await check(`?customerId=${customerId}`)])
      expect([answer.status, answer.total, statuses(answer)]).toEqual([
        'warning',
        1,
        ['Bäckerei Hansen/hansen-pve warning'],
      ]);
    expect(await check(`?customerId=${app.id('Spedition Krüger')}`, agent)).toMatchObject({ total: 0, items: [] });
  });

  it('is ok only for a fault that was announced, and never for a cluster that has probably stopped', async () => {
    const period = { from: iso(app.clock.now()), to: iso(plus(app.clock.now(), HOUR_MS)) };
    await created(app.admin, '/v1/maintenance-windows', { arbiterId: app.arbiterId, ...period, reason: 'Reboot' });
    await app.vote('100% Straße/pve', 'at-risk');
    const stopped = { clusterId: app.id('Spedition Krüger/lager-nord'), customerId: app.id('Spedition Krüger') };
    await putState(app, stopped, 'unknown', {
      findings: found('quorum_unproven', 'node_offline', 'arbiter_unreadable'),
    });
    const answer = await check();
    expect(answer.summary).toBe('1 lost, 2 at risk, 1 unknown of 4 clusters, 1 in announced maintenance');
    expect(statuses(answer).toSorted()).toEqual([
      '100% Straße/pve ok',
      'Bäckerei Hansen/hansen-pve warning',
      'Spedition Krüger/lager-nord critical',
      'Spedition Krüger/pve critical',
    ]);
  });

  it('takes a state without recent reports for unknown (invariant 21)', async () => {
    await app.vote('Spedition Krüger/lager-nord', 'ok');
    app.clock.advance(2 * HOUR_MS);
    const { status, items } = await check();
    expect([status, ...items.map((item) => item.status)]).toEqual(Array.from({ length: 5 }, () => 'unknown'));
  });
});
