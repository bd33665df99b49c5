import { beforeAll, expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import type { Agent } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';

onEachDatabase('a token of one customer', (start) => {
  let mine: string;
  let others: string;
  let agent: Agent;
  /** A path for each of the other customer's resources. */
  let foreign: string[];

  const app = forAllTests(start);
  beforeAll(async () => {
    mine = await app.customer('Mine');
    others = await app.customer('Others');
    agent = (await app.tokenFor({ scopes: ['admin'], customerId: mine })).agent;
    const token = await app.tokenFor({ scopes: ['read'], customerId: others });
    const credential = await app.admin
      .post('/v1/ssh-credentials')
      .send({ name: 'theirs', user: 'root', generate: true, customerId: others })
      .expect(201);
    foreign = [`/v1/customers/${others}`, `/v1/tokens/${token.id}`, credential.headers['location'] ?? ''];
  });

  it('sees its own customer, and no other, in every list', async () => {
    const own = await agent.post('/v1/ssh-credentials').send({ name: 'own', user: 'root', generate: true }).expect(201);
    const items = async (path: string) => ((await agent.get(path).expect(200)).body as { items: object[] }).items;
    expect(await items('/v1/customers')).toEqual([expect.objectContaining({ id: mine })]);
    expect(await items('/v1/ssh-credentials')).toEqual([own.body]);
    for (const token of await items('/v1/tokens')) expect(token).toMatchObject({ customerId: mine });
    for (const event of await items('/v1/audit/events')) expect(event).toMatchObject({ customerId: mine });
    expect((await items('/v1/audit/events')).length).toBeGreaterThan(0);
    expect(await items('/v1/host-keys')).toEqual([]);
  });

  it('cannot change, delete or detect another customer’s resource', async () => {
    for (const path of foreign.slice(0, 2)) {
      expect((await agent.delete(path).set('If-Match', '*')).status, path).toBe(404);
      expect((await agent.delete(path)).status, path).toBe(404);
    }
    await agent.patch(`/v1/customers/${others}`).set('If-Match', '*').send({ name: 'Taken' }).expect(404);
    for (const path of foreign) await app.admin.get(path).expect(200);
  });

  it('creates tokens and credentials for its own customer, whether or not it names it', async () => {
    const unsaid = await agent
      .post('/v1/tokens')
      .send({ name: 'mine too', scopes: ['read'] })
      .expect(201);
    const said = await agent
      .post('/v1/tokens')
      .send({ name: 'mine too', scopes: ['read'], customerId: mine })
      .expect(201);
    for (const answer of [unsaid, said]) expect(answer.body).toMatchObject({ customerId: mine });
    const bearer = app.as((unsaid.body as { token: string }).token);
    expect((await bearer.get('/v1/customers').expect(200)).body).toMatchObject({ items: [{ id: mine }] });
  });

  it('a filter on another customer shows nothing', async () => {
    expect((await agent.get(`/v1/audit/events?customerId=${others}`).expect(200)).body).toEqual({
      items: [],
      nextCursor: null,
    });
  });
});
