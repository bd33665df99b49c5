import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { TestClock, type Agent } from '../app.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { TestIssuer } from './issuer.ts';
import { unhinderedMs } from '../../runner/cpu-time.ts';

const MAPPING = [
  { group: 'noc', scopes: ['read'], customerId: null },
  { group: 'admins', scopes: ['admin'], customerId: null },
] as const;

describe('a blocked user of the identity provider', () => {
  let issuer: TestIssuer;
  let app: JobsApp;
  beforeEach(async () => {
    const clock = new TestClock();
    issuer = await TestIssuer.start(clock);
    app = await startJobsApp({ app: { clock, config: { oidc: issuer.config(MAPPING) } } });
  });
  afterEach(async () => {
    await app.close();
    await issuer.close();
  });

  const signedIn = async (subject: string, group = 'noc'): Promise<Agent> =>
    app.as(await issuer.token(subject, [group]));
  const refuse = (subject: string) =>
    app.admin.post('/v1/refused-subjects').send({ subject, reason: 'has left' }).expect(201);

  it('cannot be the admin who asks, once no admin token is left', async () => {
    const anna = await signedIn('anna', 'admins');
    await app.database.write((tx) => tx.manager.query('DELETE FROM tokens'));
    const { body: token } = await anna
      .post('/v1/tokens')
      .send({ name: 'only', scopes: ['admin'] })
      .expect(201);
    await anna.delete(`/v1/tokens/${token.id}`).set('If-Match', '*').expect(204);
    const refused = await anna.post('/v1/refused-subjects').send({ subject: 'anna', reason: 'a slip' }).expect(409);
    expect(refused.body).toMatchObject({ code: 'last_admin' });
  });

  it('is refused with any token from the next request on, until unblocked', async () => {
    const anna = await signedIn('anna');
    const bert = await signedIn('bert');
    await anna.get('/v1/customers').expect(200);
    const { headers, body } = await refuse('anna');
    expect(body).toMatchObject({ issuer: issuer.url, subject: 'anna', reason: 'has left' });
    for (const agent of [anna, await signedIn('anna', 'admins')])
      expect((await agent.get('/v1/customers').expect(403)).body).toMatchObject({ code: 'subject_refused' });
    await bert.get('/v1/customers').expect(200);

    expect((await refuse('anna')).body).toEqual(body);
    const path = headers['location'] ?? '';
    expect((await app.admin.get('/v1/refused-subjects').expect(200)).body).toEqual({ items: [body], nextCursor: null });
    expect((await app.admin.get(path).expect(200)).body).toEqual(body);
    await app.admin
      .delete(path)
      .set('If-Match', headers['etag'] ?? '')
      .expect(204);
    await anna.get('/v1/customers').expect(200);
    await app.admin.get(path).expect(404);
    for (const kind of ['subject.refused', 'subject.admitted']) {
      const events = await app.admin.get(`/v1/audit/events?kind=${kind}`).expect(200);
      expect(events.body).toMatchObject({ items: [{ data: { issuer: issuer.url, subject: 'anna' } }] });
    }
  });

  it('loses open streams within a second', async () => {
    let begin = () => {};
    const begun = new Promise<void>((resolve) => (begin = resolve));
    app.hosts.before('install-packages.sh', () => begun);
    const id = await app.onboard();
    const headers = { authorization: `Bearer ${await issuer.token('anna', ['noc'])}` };
    const reader = (await fetch(`${app.url}/v1/jobs/${id}/events`, { headers })).body?.getReader();
    await reader?.read();
    await refuse('anna');
    const since = unhinderedMs();
    while (!(await reader?.read())?.done) continue;
    expect(unhinderedMs() - since).toBeLessThan(1_000);
    expect(await app.job(id)).toMatchObject({ state: 'running' });
    begin();
  });

  it('cannot have an earlier request started by a later approval', async () => {
    const path = `/v1/customers/${app.customerId}`;
    await app.admin.patch(path).set('If-Match', '*').send({ requiresApproval: true }).expect(200);
    const asked = await (await signedIn('boss', 'admins')).post(`${path}/waive-approvals`).expect(201);
    await refuse('boss');
    const approval = `/v1/approvals/${(asked.body as { id: string }).id}`;
    expect((await app.admin.post(`${approval}/approve`).expect(409)).body).toMatchObject({ code: 'asker_gone' });
    expect((await app.admin.get(path).expect(200)).body).toMatchObject({ requiresApproval: true });
  });
});
