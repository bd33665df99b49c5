import { beforeAll, expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import type { Agent } from '../app.ts';

const PATH = '/v1/renewal-policies';
const DAY = 24 * 60;
const FORTNIGHT = { validityMinutes: 14 * DAY, renewBeforeMinutes: 4 * DAY };

onEachDatabase('renewal policies', (start) => {
  let customerId: string;
  let owner: Agent;
  let another: Agent;
  let reader: Agent;
  const app = forAllTests(start);
  beforeAll(async () => {
    customerId = await app.customer('The customer');
    owner = (await app.tokenFor({ scopes: ['admin'], customerId })).agent;
    another = (await app.tokenFor({ scopes: ['admin'], customerId: await app.customer('Another') })).agent;
    reader = (await app.tokenFor({ scopes: ['read', 'operate'], customerId })).agent;
  });

  const shown = async (agent: Agent, kind = 'client', query = '') =>
    (await agent.get(`${PATH}/${kind}${query}`).expect(200)).body as Record<string, unknown>;
  const put = (agent: Agent, body: object, kind = 'client', query = '') =>
    agent.put(`${PATH}/${kind}${query}`).send(body);
  const codeOf = async (answer: ReturnType<typeof put>) => ((await answer).body as { code: string }).code;
  const clear = async () => {
    for (const agent of [app.admin, owner]) await agent.delete(`${PATH}/client`).set('If-Match', '*').expect(204);
    await app.admin.delete(`${PATH}/server`).set('If-Match', '*').expect(204);
  };

  it('default to a year for nodes and 825 days for qnetd, with renewal at two thirds', async () => {
    const { body } = await app.admin.get(PATH).expect(200);
    expect(body).toMatchObject({
      items: [
        { certificates: 'client', validityMinutes: 365 * DAY, renewBeforeMinutes: null, source: 'default', version: 0 },
        { certificates: 'server', validityMinutes: 825 * DAY, windowMinutes: 275 * DAY, updatedAt: null },
      ],
      nextCursor: null,
    });
    const page = (await app.admin.get(`${PATH}?limit=1`).expect(200)).body as { items: object[]; nextCursor: string };
    expect(page.items).toHaveLength(1);
    const rest = (await app.admin.get(`${PATH}?limit=1&cursor=${page.nextCursor}`).expect(200)).body as object;
    expect(rest).toMatchObject({ items: [{ certificates: 'server' }], nextCursor: null });
  });

  it('of a customer override the general ones, for that customer only', async () => {
    await put(app.admin, { validityMinutes: 90 * DAY }).expect(200);
    const set = await put(owner, FORTNIGHT).expect(200);
    expect(set.body).toMatchObject({
      ...FORTNIGHT,
      source: 'customer',
      version: 1,
      default: { validityMinutes: 365 * DAY },
    });
    expect(await shown(owner)).toMatchObject(FORTNIGHT);
    expect(await shown(app.admin, 'client', `?customerId=${customerId}`)).toMatchObject(FORTNIGHT);
    expect(await shown(another)).toMatchObject({ validityMinutes: 90 * DAY, source: 'everybody', version: 0 });
    await another.get(`${PATH}/client?customerId=${customerId}`).expect(404);
    await put(another, FORTNIGHT, 'client', `?customerId=${customerId}`).expect(404);
    await put(reader, FORTNIGHT).expect(403);
    await clear();
    expect(await shown(owner)).toMatchObject({ source: 'default' });
  });

  it('are refused with the allowed bounds if the window is as long as the validity', async () => {
    const refused = await put(app.admin, { validityMinutes: 30 * DAY, renewBeforeMinutes: 30 * DAY }).expect(400);
    expect(refused.body).toMatchObject({
      code: 'renewal_window_too_long',
      findings: [{ subject: 'client.renewBeforeMinutes', params: { max: 22.5 * DAY, min: 5 * DAY } }],
    });
    expect(await codeOf(put(app.admin, { validityMinutes: 30 * DAY, renewBeforeMinutes: 1 }))).toBe(
      'renewal_window_too_short',
    );
    expect(await codeOf(put(app.admin, { validityMinutes: 59 }))).toBe('invalid_validity');
    expect(await codeOf(put(app.admin, { validityMinutes: 826 * DAY }))).toBe('invalid_validity');
    expect(await codeOf(put(app.admin, { validityMinutes: 30 * DAY, validityDays: 30 }))).toBe('unknown_field');
    expect(await shown(app.admin)).toMatchObject({ source: 'default', version: 0 });
  });

  it('can be changed in part, given the current version', async () => {
    const patch = (body: object, ifMatch?: string) => {
      const request = app.admin.patch(`${PATH}/server`);
      return (ifMatch === undefined ? request : request.set('If-Match', ifMatch)).send(body);
    };
    await patch({ validityMinutes: 90 * DAY }).expect(428);
    const first = await patch({ validityMinutes: 90 * DAY }, '"0"').expect(200);
    expect(first.headers['etag']).toBe('"1"');
    await patch({ renewBeforeMinutes: 20 * DAY }, '"0"').expect(412);
    const second = await patch({ renewBeforeMinutes: 20 * DAY }, '"1"').expect(200);
    expect(second.body).toMatchObject({ validityMinutes: 90 * DAY, renewBeforeMinutes: 20 * DAY, version: 2 });
    // The unchanged setting must still fit the changed one.
    expect((await patch({ validityMinutes: 21 * DAY }, '"2"').expect(400)).body).toMatchObject({
      code: 'renewal_window_too_long',
    });
    await put(app.admin, FORTNIGHT, 'server').set('If-Match', '"1"').expect(412);
    await clear();
  });

  it('for servers cannot be set per customer, because arbiters belong to the provider', async () => {
    expect(await codeOf(put(owner, FORTNIGHT, 'server').expect(422))).toBe('policy_of_arbiters');
    await put(app.admin, FORTNIGHT, 'ca').expect(400);
  });

  it('keep their version and log nothing if they are set again', async () => {
    const first = await put(app.admin, FORTNIGHT).expect(200);
    const { size } = (await app.admin.get('/v1/audit/checkpoint').expect(200)).body;
    expect((await put(app.admin, FORTNIGHT).expect(200)).body).toEqual(first.body);
    expect((await app.admin.get('/v1/audit/checkpoint')).body).toMatchObject({ size });
    await clear();
  });

  it('are logged when they are set and reset', async () => {
    await put(owner, FORTNIGHT).expect(200);
    await owner.delete(`${PATH}/client`).expect(428);
    await clear();
    const newest = async (kind: string) =>
      ((await owner.get(`/v1/audit/events?kind=${kind}`).expect(200)).body as { items: object[] }).items[0];
    expect(await newest('renewal-policy.set')).toMatchObject({
      customerId,
      data: { certificates: 'client', ...FORTNIGHT },
    });
    expect(await newest('renewal-policy.reset')).toMatchObject({ customerId, data: { certificates: 'client' } });
  });
});
