import { describe, expect, it } from 'vitest';
import { HOUR_MS, iso, MINUTE_MS, plus } from '../../../../src/kernel/time.ts';
import { forAllTests } from '../../../runner/set-up.ts';
import type { Agent } from '../../app.ts';
import { startJobsApp } from '../../changes/jobs-app.ts';

const PATH = '/v1/maintenance-windows';

describe('a maintenance window', () => {
  const app = forAllTests(startJobsApp);

  const inHours = (hours: number) => iso(plus(app.clock.now(), hours * HOUR_MS));
  const plan = (agent: Agent, body: object) =>
    agent.post(PATH).send({ from: inHours(1), to: inHours(2), reason: 'New disks', ...body });
  const codeOf = async (answer: ReturnType<typeof plan>) => ((await answer).body as { code: string }).code;

  it('covers a cluster, a customer or an arbiter, and names its owner', async () => {
    const { clusterId, customerId, arbiterId } = app;
    const ofCluster = await plan(app.admin, { clusterId }).expect(201);
    expect(ofCluster.body).toMatchObject({ clusterId, customerId, arbiterId: null, reason: 'New disks', version: 1 });
    expect(ofCluster.headers['location']).toBe(`${PATH}/${ofCluster.body.id}`);
    expect((await plan(app.admin, { customerId }).expect(201)).body).toMatchObject({ clusterId: null, customerId });
    expect((await plan(app.admin, { arbiterId }).expect(201)).body).toMatchObject({ arbiterId, customerId: null });
    expect((await app.admin.get(ofCluster.headers['location'] ?? '').expect(200)).body).toEqual(ofCluster.body);
  });

  it('must have exactly one subject', async () => {
    await plan(app.admin, {}).expect(400);
    await plan(app.admin, { clusterId: app.clusterId, customerId: app.customerId }).expect(400);
  });

  it('ends after it begins, in the future, and within 30 days', async () => {
    const { clusterId } = app;
    expect(await codeOf(plan(app.admin, { clusterId, from: inHours(2), to: inHours(2) }))).toBe('window_backwards');
    expect(await codeOf(plan(app.admin, { clusterId, from: inHours(-2), to: inHours(0) }))).toBe('window_in_the_past');
    expect(await codeOf(plan(app.admin, { clusterId, from: inHours(0), to: inHours(720.1) }))).toBe('window_too_long');
    await plan(app.admin, { clusterId, from: inHours(-1), to: inHours(719) }).expect(201);
  });

  it('that has begun ends now and stays on record; its end is written to the audit log', async () => {
    const { id } = (await plan(app.admin, { clusterId: app.clusterId, from: inHours(0), to: inHours(5) })).body;
    app.clock.advance(HOUR_MS);
    await app.admin.delete(`${PATH}/${id}`).expect(428);
    await app.admin.delete(`${PATH}/${id}`).set('If-Match', '"7"').expect(412);
    await app.admin.delete(`${PATH}/${id}`).set('If-Match', '"1"').expect(204);
    expect((await app.admin.get(`${PATH}/${id}`).expect(200)).body).toMatchObject({ to: inHours(0), version: 2 });
    const { body } = await app.admin.get('/v1/audit/events?kind=maintenance.ended').expect(200);
    expect(body.items).toMatchObject([{ customerId: app.customerId, data: { windowId: id } }]);
  });

  it('that has not begun is deleted', async () => {
    const { id } = (await plan(app.admin, { clusterId: app.clusterId })).body;
    await app.admin.delete(`${PATH}/${id}`).set('If-Match', '"1"').expect(204);
    await app.admin.get(`${PATH}/${id}`).expect(404);
  });

  it('that is over stays as it is when somebody ends it', async () => {
    const { id } = (await plan(app.admin, { clusterId: app.clusterId, from: inHours(0), to: inHours(0.1) })).body;
    app.clock.advance(7 * MINUTE_MS);
    const { body: before } = await app.admin.get(`${PATH}/${id}`).expect(200);
    await app.admin.delete(`${PATH}/${id}`).set('If-Match', '"7"').expect(204);
    await app.admin.get(`${PATH}/${id}`).expect(200, before);
  });

  it('is not opened again for the same work a moment later, but for other work, or a minute later', async () => {
    const reboot = (more: object = {}) =>
      plan(app.admin, { clusterId: app.clusterId, from: inHours(0), to: inHours(0.5), reason: 'Reboot', ...more });
    const { id } = (await reboot().expect(201)).body;
    app.clock.advance(MINUTE_MS / 3);
    expect((await reboot().expect(200)).body.id).toBe(id);
    await reboot({ stopsCluster: true }).expect(201);
    app.clock.advance(MINUTE_MS);
    await reboot({ to: inHours(1) }).expect(201);
    app.clock.advance(MINUTE_MS);
    const { id: later } = (await reboot().expect(201)).body;
    app.clock.advance(MINUTE_MS / 3);
    await app.admin.delete(`${PATH}/${later}`).set('If-Match', '*').expect(204);
    await reboot().expect(201);
  });

  it.each([
    [false, /Lost quorum.* still do\. So does a fault that began before/],
    [true, /^Even a lost quorum raises no alert.* began before the announcement still does/],
  ])('says what it does not silence, with stopsCluster %s', async (stopsCluster, effect) => {
    const asked = { clusterId: app.clusterId, to: inHours(stopsCluster ? 8 : 9), stopsCluster };
    expect((await plan(app.admin, asked).expect(201)).body.effect).toMatch(effect);
  });

  it('can be filtered by subject, page by page', async () => {
    const { body } = await app.admin.get(`${PATH}?arbiterId=${app.arbiterId}`).expect(200);
    expect(body.items).toMatchObject([{ arbiterId: app.arbiterId }]);
    const first = await app.admin.get(`${PATH}?limit=1`).expect(200);
    const second = await app.admin.get(`${PATH}?limit=1&cursor=${first.body.nextCursor}`).expect(200);
    expect(second.body.items[0].id).not.toBe(first.body.items[0].id);
  });

  it('cannot be created by a customer for another one, or for an arbiter, whose windows it does not see', async () => {
    const { agent } = await app.tokenFor({ scopes: ['operate'], customerId: await app.customer('Another') });
    await plan(agent, { clusterId: app.clusterId }).expect(404);
    await plan(agent, { customerId: app.customerId }).expect(404);
    const { agent: owner } = await app.tokenFor({ scopes: ['operate'], customerId: app.customerId });
    await plan(owner, { arbiterId: app.arbiterId }).expect(404);
    expect((await owner.get(`${PATH}?arbiterId=${app.arbiterId}`).expect(200)).body.items).toEqual([]);
  });
});
