import { beforeAll, describe, expect, it } from 'vitest';
import { iso, plus } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { found, LOST, startAlertsApp } from './alerts-app.ts';

describe('working on an alert', () => {
  let path: string;
  const app = forAllTests(startAlertsApp);
  beforeAll(async () => {
    await app.vote(LOST);
    await app.pass(600);
    path = `/v1/alerts/${(await app.alerts('?rule=vote_lost'))[0]?.id}`;
  });

  const change = async (body: object) => (await app.admin.patch(path).set('If-Match', '*').send(body).expect(200)).body;
  const updates = async (): Promise<number> => (await app.admin.get(path)).body.updates;

  it('records who has taken it, and keeps what a change leaves out', async () => {
    const { agent } = await app.tokenFor({ scopes: ['operate'] });
    await agent.patch(path).set('If-Match', '*').send({ taken: true, note: 'On my way' }).expect(200);
    expect(await change({ ticket: { system: 'psa', id: 'T-2042' } })).toMatchObject({
      takenBy: { tokenName: 'of a test' },
      takenAt: iso(app.clock.now()),
      note: 'On my way',
    });
    expect(await change({ taken: false })).toMatchObject({ takenBy: null, takenAt: null, ticket: { id: 'T-2042' } });
  });

  it('finds the cluster by the ticket', async () => {
    for (const q of ['psa:T-2042', 't-2042'])
      expect((await app.admin.get('/v1/search').query({ q })).body.items).toMatchObject([
        { id: app.clusterId, by: 'ticket', match: 'exact' },
      ]);
  });

  it('holds back updates while it is muted, and sends the latest afterwards', async () => {
    await change({ mutedUntil: iso(plus(app.clock.now(), 3_600_000)) });
    await app.vote({ ...LOST, findings: found('quorum_lost', 'corosync_down') });
    await app.pass(1_800);
    expect(await updates()).toBe(0);
    await app.pass(1_801);
    expect(await updates()).toBe(1);
  });

  it('has a remedy in each finding', async () => {
    const { findings } = (await app.admin.get(path)).body;
    expect(findings[1]).toMatchObject({
      code: 'corosync_down',
      remedy: expect.stringMatching(/^Start corosync on that node/),
    });
  });
});
