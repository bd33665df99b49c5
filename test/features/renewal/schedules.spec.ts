import { beforeAll, expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import type { Agent } from '../app.ts';
import { startJobsApp } from '../changes/jobs-app.ts';

const PATH = '/v1/rotation-schedules';
const SATURDAYS = { cron: '30 2 * * 6', timeZone: 'Europe/Paris', durationMinutes: 120, reason: 'As agreed' };

onEachDatabase('a rotation schedule', (start) => {
  let owner: Agent;
  let another: Agent;
  const app = forAllTests(() => startJobsApp({ start }));
  beforeAll(async () => {
    owner = (await app.tokenFor({ scopes: ['read', 'operate'], customerId: app.customerId })).agent;
    another = (await app.tokenFor({ scopes: ['read', 'operate'], customerId: await app.customer('Another') })).agent;
  });

  const create = (agent: Agent, body: object = {}) => agent.post(PATH).send({ ...SATURDAYS, ...body });
  const codeOf = async (answer: ReturnType<typeof create>) => ((await answer).body as { code: string }).code;

  it('applies to a cluster, an arbiter, a customer or everybody, and shows its owner and next opening', async () => {
    const { clusterId, arbiterId, customerId } = app;
    const ofCluster = await create(app.admin, { clusterId }).expect(201);
    // The test clock is set to Sunday, 22 November 2026.
    expect(ofCluster.body).toMatchObject({ ...SATURDAYS, clusterId, customerId, nextAt: '2026-11-28T01:30:00.000Z' });
    expect((await app.admin.get(ofCluster.headers['location'] ?? '').expect(200)).body).toEqual(ofCluster.body);
    expect((await create(app.admin, { arbiterId }).expect(201)).body).toMatchObject({ arbiterId, customerId: null });
    expect((await create(app.admin, { customerId }).expect(201)).body).toMatchObject({ clusterId: null, customerId });
    expect((await create(app.admin).expect(201)).body).toMatchObject({
      customerId: null,
      clusterId: null,
      arbiterId: null,
    });
    await create(app.admin, { clusterId, customerId }).expect(400);
    const { body } = await app.admin.get(`${PATH}?clusterId=${clusterId}`).expect(200);
    expect(body.items).toMatchObject([{ clusterId }]);
  });

  it('created by a customer applies only to that customer', async () => {
    const { body } = await create(owner, { durationMinutes: 60 }).expect(201);
    expect(body).toMatchObject({ customerId: app.customerId });
    await create(owner, { arbiterId: app.arbiterId }).expect(404);
    await create(another, { clusterId: app.clusterId }).expect(404);
  });

  it('is refused if it is invalid or never opens, naming the wrong field', async () => {
    expect(await codeOf(create(app.admin, { cron: '@daily' }).expect(400))).toBe('invalid_cron');
    expect(await codeOf(create(app.admin, { timeZone: 'Mars/Olympus' }).expect(400))).toBe('unknown_time_zone');
    expect(await codeOf(create(app.admin, { durationMinutes: 5 }).expect(400))).toBe('invalid_duration');
    expect(await codeOf(create(app.admin, { cron: '0 2 30 2 *' }).expect(400))).toBe('schedule_never_opens');
  });

  it('is deleted only with its current version; creation and deletion are logged', async () => {
    const { body, headers } = await create(owner, { durationMinutes: 90 }).expect(201);
    const path = headers['location'] ?? '';
    await owner.delete(path).expect(428);
    await owner.delete(path).set('If-Match', '"9"').expect(412);
    await owner
      .delete(path)
      .set('If-Match', headers['etag'] ?? '')
      .expect(204);
    await owner.get(path).expect(404);
    for (const kind of ['rotation-schedule.created', 'rotation-schedule.deleted']) {
      const events = (await owner.get(`/v1/audit/events?kind=${kind}`).expect(200)).body as { items: object[] };
      expect(events.items[0]).toMatchObject({ data: { scheduleId: body.id, cron: SATURDAYS.cron } });
    }
  });
});
