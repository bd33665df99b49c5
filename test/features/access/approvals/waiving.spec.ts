import { beforeAll, expect, it } from 'vitest';
import { Approval } from '../../../../src/access/approvals/approval.entity.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import type { Agent, IssuedToken } from '../../app.ts';
import { onEachDatabase } from '../../each-database.ts';

onEachDatabase('a customer that requires approvals', (start) => {
  let admin: IssuedToken;
  let second: IssuedToken;
  let path: string;
  const app = forAllTests(start);
  beforeAll(async () => {
    [admin, second] = [await app.tokenFor({ scopes: ['admin'] }), await app.tokenFor({ scopes: ['admin'] })];
    path = `/v1/customers/${await app.customer('Careful')}`;
    await change({ requiresApproval: true }).expect(200);
  });

  const change = (wish: object) => admin.agent.patch(path).set('If-Match', '*').send(wish);
  const remove = () => admin.agent.delete(path).set('If-Match', '*');
  const erase = () => admin.agent.post(`${path}/erasure`).send({ name: 'Careful' });
  const waive = async (): Promise<string> => {
    const { body, headers } = await admin.agent.post(`${path}/waive-approvals`).expect(201);
    const { id } = body as { id: string };
    expect(body).toMatchObject({ kind: 'waive-approvals', subject: 'Careful', state: 'awaiting' });
    expect(headers['location']).toBe(`/v1/approvals/${id}`);
    return id;
  };
  const approve = (id: string, agent: Agent = second.agent) => agent.post(`/v1/approvals/${id}/approve`);
  const requires = async () =>
    ((await app.admin.get(path).expect(200)).body as { requiresApproval: boolean }).requiresApproval;

  it('cannot be exempted, deleted or erased by a single admin', async () => {
    for (const attempt of [change({ requiresApproval: false }), remove(), erase()])
      expect((await attempt.expect(409)).body).toMatchObject({ code: 'approvals_required' });
    expect((await approve(await waive(), admin.agent).expect(403)).body).toMatchObject({ code: 'same_person' });
    expect(await requires()).toBe(true);
    await change({ name: 'Careful', requiresApproval: true }).expect(200);
  });

  it('has one request waiting, however often it is asked for', async () => {
    const id = await waive();
    expect(await waive()).toBe(id);
    expect((await app.admin.get('/v1/approvals?state=awaiting')).body.items).toMatchObject([{ id }]);
  });

  it('tells each caller beforehand why it could not approve', async () => {
    const id = await waive();
    const made = await admin.agent
      .post('/v1/tokens')
      .send({ name: 'made', scopes: ['operate'] })
      .expect(201);
    const reader = await app.tokenFor({ scopes: ['read'] });
    const obstacleFor = async (agent: Agent) => (await agent.get(`/v1/approvals/${id}`).expect(200)).body.obstacle;
    const samePerson = { code: 'same_person', remedy: expect.stringContaining('Ask a colleague') };
    for (const agent of [admin.agent, app.as(made.body.token)])
      expect(await obstacleFor(agent)).toMatchObject(samePerson);
    expect(await obstacleFor(reader.agent)).toMatchObject({ code: 'missing_scope' });
    expect(await obstacleFor(second.agent)).toBeUndefined();
  });

  it('tells each caller whether anybody could approve its requests', async () => {
    const hasApprover = async (agent: Agent) => (await agent.get('/v1/me').expect(200)).body.hasApprover;
    expect([await hasApprover(admin.agent), await hasApprover(app.admin)]).toEqual([true, false]);
  });

  it('has them waived on behalf of the requester once a second person approves', async () => {
    const id = await waive();
    expect((await approve(id).expect(200)).body).toMatchObject({ state: 'approved', resultId: id });
    expect(await requires()).toBe(false);
    const { body } = await app.admin.get('/v1/audit/events?kind=customer.changed&limit=1').expect(200);
    expect(body).toMatchObject({ items: [{ actor: { tokenId: admin.id }, data: { requiresApproval: false } }] });
    const again = await admin.agent.post(`${path}/waive-approvals`).expect(409);
    expect(again.body).toMatchObject({ code: 'approvals_not_required' });
  });

  it('has its waiver reported as done if the service died before recording it', async () => {
    await change({ requiresApproval: true }).expect(200);
    const id = await waive();
    await approve(id).expect(200);
    const before = (await app.admin.get(path).expect(200)).headers['etag'];
    await app.database.write((tx) => tx.manager.update(Approval, { id }, { resultId: null }));
    expect((await approve(id).expect(200)).body).toMatchObject({ state: 'approved', resultId: id, finding: null });
    expect((await app.admin.get(path).expect(200)).headers['etag']).toBe(before);
  });

  it('can be erased by a single admin after the waiver', async () => {
    await erase().expect(200);
  });
});
