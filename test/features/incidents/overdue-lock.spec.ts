import { expect, it } from 'vitest';
import type { Incident } from '../../../client/umpire.ts';
import { error } from '../../../src/kernel/finding.ts';
import { MINUTE_MS, plus } from '../../../src/kernel/time.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { startAlertsApp } from '../alerts/alerts-app.ts';
import { Timeline } from '../alerts/timeline.ts';
import type { Agent } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { GRANT, storeLock } from '../stored-locks.ts';

const TOKEN_NAME = 'night shift';
const AWAITED = error('lock_at_qnetd', 'north');

onEachDatabase('an overdue reboot lock', (start) => {
  const app = forEachTest(() => startAlertsApp(start));

  /** It is due in five minutes. */
  const take = async (customerId: string | null) => {
    const asked = { name: TOKEN_NAME, scopes: ['operate'], ...(customerId && { customerId }) };
    const { id: tokenId } = (await app.admin.post('/v1/tokens').send(asked).expect(201)).body;
    const actor = { kind: 'token', tokenId, requestId: 'a', remoteAddress: '192.0.2.1' } as const;
    const askedBy = { actor, bearer: { id: tokenId, lineage: [] }, scopes: ['operate'], customerId } as const;
    const dueAt = plus(app.clock.now(), 5 * MINUTE_MS);
    return storeLock(app, app.clusterId, 1, { askedBy, owner: 'ansible', dueAt });
  };
  const diagnosisFor = async (agent: Agent): Promise<Incident['diagnosis']> =>
    (await agent.get('/v1/incidents').expect(200)).body.items[0].diagnosis;
  const customer = async (): Promise<Agent> =>
    (await app.tokenFor({ scopes: ['read'], customerId: app.customerId })).agent;

  it('is one incident, also during maintenance, which names its owner and ends with it (invariant 55)', async () => {
    const now = app.clock.now();
    await app.announce({ from: now, to: plus(now, 60 * MINUTE_MS), createdAt: now, stopsCluster: true });
    const timeline = new Timeline(app);
    const lock = await take(null);
    await lock.change(GRANT);
    await timeline.play([360, {}]);
    expect(await diagnosisFor(app.admin)).toMatchObject({
      cause: 'lock_overdue',
      what: 'Cluster duo has an overdue reboot lock for duo-2.example. It belongs to night shift (ansible). It is granted, and waits for its owner to ask for the release.',
      next: expect.stringMatching(/As the last resort, .*"umpire locks break Bakery\/duo"/),
      action: { command: 'umpire locks Bakery/duo' },
    });

    await lock.change({ state: 'returning', findings: [AWAITED] });
    await timeline.play([40, {}]);
    expect((await diagnosisFor(app.admin)).what).toContain(`waits for the node and its guests. ${AWAITED.message}`);
    await lock.change({ state: 'released' });
    await timeline.play([70, {}]);
    expect(timeline.messages).toMatchObject([
      { event: 'incident.opened', second: 300 },
      { event: 'incident.resolved', second: 405 },
    ]);
  });

  it('does not tell a customer the name of the provider’s token, nor to break its lock (invariant 51)', async () => {
    await take(null);
    await new Timeline(app).play([310, {}]);
    const agent = await customer();
    expect(await diagnosisFor(agent)).toMatchObject({
      what: expect.stringContaining('It belongs to ansible. It is still draining'),
      next: expect.stringContaining('Your provider'),
      action: null,
    });
    const paths = ['incidents', 'alerts', 'history', 'fleet/status'];
    const answers = await Array.fromAsync(paths, async (path) => (await agent.get(`/v1/${path}`).expect(200)).text);
    const notices = [...app.notices, ...app.incidentNotices].map(({ forCustomer }) => JSON.stringify(forCustomer));
    expect(notices).toHaveLength(3);
    for (const text of [...answers, ...notices]) {
      expect(text).toContain('ansible');
      expect(text).not.toContain(TOKEN_NAME);
    }
  });

  it('tells a customer all about its own lock', async () => {
    await take(app.customerId);
    await new Timeline(app).play([310, {}]);
    expect(await diagnosisFor(await customer())).toEqual(await diagnosisFor(app.admin));
  });
});
