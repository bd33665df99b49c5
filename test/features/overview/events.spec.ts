import { afterAll, expect, it } from 'vitest';
import { Umpire, type Event } from '../../../client/umpire.ts';
import { AuditStore } from '../../../src/audit/audit.store.ts';
import { THE_SERVICE } from '../../../src/kernel/actor.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { GRANT, RELEASE, storeLock } from '../stored-locks.ts';
import { startFleetApp } from './fleet-app.ts';

onEachDatabase('the stream of events', (start) => {
  const streams: AsyncGenerator<unknown>[] = [];
  const app = forAllTests(() => startFleetApp(start));
  afterAll(async () => {
    for (const stream of streams) await stream.return(null);
  });

  const open = (types?: string, lastEventId?: string, token = ADMIN_TOKEN) => {
    const stream = new Umpire({ url: app.url, token }).events.follow({ types }, { lastEventId });
    streams.push(stream);
    return async (): Promise<Event & { id: string }> => (await stream.next()).value;
  };
  const begun = async (types?: string, token?: string) => {
    const next = open(types, undefined, token);
    const { event, id } = await next();
    expect(event).toBe('resync');
    return { next, id };
  };

  it('sends each thing as it is now, with its names', async () => {
    const { next } = await begun();
    await app.vote('Spedition Krüger/lager-nord', 'lost');
    expect(await next()).toMatchObject({
      event: 'vote',
      data: { name: 'lager-nord', customerName: 'Spedition Krüger', vote: { state: 'lost' } },
    });
    await app.admin.patch(`/v1/arbiters/${app.arbiterId}`).set('If-Match', '*').send({ name: 'arb-fra-2' }).expect(200);
    expect(await next()).toMatchObject({ event: 'arbiter', data: { name: 'arb-fra-2' } });
    const id = await app.customer('Neu');
    expect(await next()).toMatchObject({ event: 'customer', data: { id, name: 'Neu' } });
    await app.admin.delete(`/v1/customers/${id}`).set('If-Match', '*').expect(204);
    expect(await next()).toMatchObject({ event: 'deleted', data: { type: 'customer', id } });
  });

  it('sends only the type and the id on request', async () => {
    app.clock.advance(10_000);
    const stream = new Umpire({ url: app.url, token: ADMIN_TOKEN }).events.follow({ detail: 'id' });
    streams.push(stream);
    await stream.next();
    const id = await app.customer('Brief');
    expect((await stream.next()).value).toEqual({
      id: expect.any(String),
      event: 'changed',
      data: { type: 'customer', id },
    });
  });

  it('tells of changes without a type on request, but not of another customer’s, nor of a refusal', async () => {
    app.clock.advance(10_000);
    const [own, other] = [app.id('Bäckerei Hansen'), await app.customer('Other')];
    const { token, agent } = await app.tokenFor({ scopes: ['read'], customerId: own });
    const client = new Umpire({ url: app.url, token });
    const [asking, plain] = [client.events.follow({ detail: 'id', others: 'resync' }), client.events.follow({})];
    streams.push(asking, plain);
    await Promise.all([asking.next(), plain.next()]);
    const change = (notes: string) => app.admin.patch(`/v1/customers/${own}`).set('If-Match', '*').send({ notes });
    await app.tokenFor({ scopes: ['read'], customerId: other });
    await agent.get('/v1/tokens').expect(403);
    await change('one').expect(200);
    expect((await asking.next()).value).toMatchObject({ event: 'changed', data: { type: 'customer', id: own } });
    expect((await plain.next()).value).toMatchObject({ event: 'customer' });
    await app.tokenFor({ scopes: ['read'], customerId: own });
    expect((await asking.next()).value).toEqual({ id: expect.any(String), event: 'resync', data: {} });
    await change('two').expect(200);
    expect((await plain.next()).value).toMatchObject({ event: 'customer' });
  });

  it('follows a reboot lock, which the status of the fleet has while it is held', async () => {
    const held = async (agent = app.admin) => (await agent.get('/v1/fleet/status').expect(200)).body.rebootLocks;
    const { next } = await begun('reboot-lock');
    const lock = await storeLock(app, app.id('Spedition Krüger/pve'), 0);
    const data = { id: lock.id, clusterName: 'pve', customerName: 'Spedition Krüger' };
    expect(await next()).toMatchObject({ event: 'reboot-lock', data: { ...data, state: 'draining' } });
    await lock.change(GRANT);
    expect(await next()).toMatchObject({ event: 'reboot-lock', data: { ...data, state: 'granted' } });
    const { agent: stranger } = await app.tokenFor({ scopes: ['read'], customerId: app.id('Bäckerei Hansen') });
    expect([await held(), await held(stranger)]).toMatchObject([[data], []]);
    await lock.change(...RELEASE);
    expect(await held()).toEqual([]);
  });

  it('resumes with what was missed', async () => {
    app.clock.advance(10_000);
    const { id } = await begun('customer,vote');
    await app.customer('Missed');
    await app.vote('100% Straße/pve', 'at-risk');
    const next = open('customer,vote', id);
    expect([await next(), await next()].map(({ data }) => 'name' in data && data.name).toSorted()).toEqual([
      'Missed',
      'pve',
    ]);
  });

  it('tells a customer only about its own things and a freeze, and ends with the token', async () => {
    const { id, token } = await app.tokenFor({ scopes: ['read'], customerId: app.id('Bäckerei Hansen') });
    const { next } = await begun('vote,cluster,customer,arbiter,freeze,audit', token);
    await app.vote('Spedition Krüger/pve', 'ok');
    await app.customer('Secret');
    await app.admin.post('/v1/freeze').send({ reason: 'a test' }).expect(200);
    expect(await next()).toMatchObject({ event: 'freeze', data: { frozen: true, by: null } });
    await app.admin.delete(`/v1/tokens/${id}`).set('If-Match', '*').expect(204);
    await expect(next()).rejects.toMatchObject({ status: 401 });
  });

  it('asks the reader to read everything again if too much was missed, or its place is unknown', async () => {
    const { id } = await begun();
    const event = { kind: 'freeze.set', data: { reason: 'a test' } } as const;
    const audit = app.umpire.app.get(AuditStore, { strict: false });
    await app.database.write((tx) => audit.recordAll(tx, THE_SERVICE, Array(1_000).fill({ customerId: null, event })));
    for (const place of [id, '999999-1', 'nonsense']) expect((await open(undefined, place)()).event).toBe('resync');
  });
});
