import { beforeAll, describe, expect, it } from 'vitest';
import type { ClusterWithVote, Hit } from '../../../client/umpire.ts';
import { DAY_MS, iso, plus } from '../../../src/kernel/time.ts';
import { VERSION } from '../../../src/platform/version.ts';
import { forAllTests } from '../../runner/set-up.ts';
import type { Agent } from '../app.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { putEvent, putTransition } from '../vote-rows.ts';
import { startFleetApp } from './fleet-app.ts';

onEachDatabasePreferringPostgres('lists and search', (start) => {
  let hansen: Agent;
  const app = forAllTests(() => startFleetApp(start));
  beforeAll(async () => {
    hansen = (await app.tokenFor({ scopes: ['read'], customerId: app.id('Bäckerei Hansen') })).agent;
  });

  const short = ({ name, customerName }: ClusterWithVote): string =>
    name === 'pve' ? `${customerName?.[0]}/pve` : name;
  const listed = async (query: string, agent = app.admin): Promise<string[]> =>
    (await agent.get(`/v1/clusters?${query}`).expect(200)).body.items.map(short);

  it('GET /v1/fleet/field counts the onboarded clusters of each arbiter, and places those that are not ok', async () => {
    const notOk = [
      { at: 0, customerName: 'Bäckerei Hansen', name: 'hansen-pve', state: 'at-risk' },
      { at: 2, customerName: 'Spedition Krüger', name: 'pve', state: 'lost' },
    ].map((mark) => ({
      ...mark,
      id: app.id(`${mark.customerName}/${mark.name}`),
      customerId: app.id(mark.customerName),
      alertSeverity: null,
    }));
    const { arbiterId } = app;
    await app.admin
      .get('/v1/fleet/field')
      .expect(200, { arbiters: [{ arbiterId, arbiterName: 'arb-fra-1', total: 4, notOk, okWithAlert: [] }] });
    await hansen.get('/v1/fleet/field').expect(200, {
      arbiters: [{ arbiterId, arbiterName: null, total: 1, notOk: notOk.slice(0, 1), okWithAlert: [] }],
    });
  });

  it('GET /v1/fleet/customers counts the clusters of each customer by state, the most urgent first', async () => {
    const bakery = app.id('Bäckerei Hansen');
    const haulier = app.id('Spedition Krüger');
    await app.admin.get(`/v1/fleet/customers?customerIds=${bakery},${haulier}`).expect(200, {
      items: [
        { customerId: bakery, state: 'at-risk', clusters: 1 },
        { customerId: bakery, state: 'registered', clusters: 1 },
        { customerId: haulier, state: 'lost', clusters: 1 },
        { customerId: haulier, state: 'ok', clusters: 1 },
      ],
    });
  });

  it('GET /v1/fleet/days has the worst state of each day', async () => {
    const whose = { clusterId: app.id('Spedition Krüger/pve'), customerId: app.id('Spedition Krüger') };
    const young = { ...whose, clusterId: app.id('Spedition Krüger/lager-nord') };
    const changes = [
      [40, 'unknown'],
      [28.5, 'ok'],
      [3.8, 'lost'],
      [3.7, 'ok'],
      [3.2, 'at-risk'],
      [1.5, 'ok'],
    ] as const;
    for (const [daysAgo, state] of changes)
      await putTransition(app, whose, plus(app.clock.now(), -Math.round(daysAgo * DAY_MS)), state);
    await putTransition(app, young, app.clock.now(), 'ok');
    const path = `/v1/fleet/days?clusterIds=${whose.clusterId},${young.clusterId}`;
    expect((await app.admin.get(path).expect(200)).body.clusters).toEqual([
      { id: young.clusterId, days: [...Array(29).fill(null), 'ok'] },
      {
        id: whose.clusterId,
        days: ['unknown', 'unknown', ...Array(24).fill('ok'), 'lost', 'at-risk', 'at-risk', 'ok'],
      },
    ]);
    await hansen.get(path).expect(404);
    await app.admin.get(`/v1/fleet/days?clusterIds=${Array(101).fill(whose.clusterId).join()}`).expect(400);
  });

  it('GET /v1/fleet/days has the events that a condensed history calls unknown', async () => {
    const whose = { clusterId: app.id('Bäckerei Hansen/hansen-pve'), customerId: app.id('Bäckerei Hansen') };
    const ago = (days: number) => plus(app.clock.now(), -Math.round(days * DAY_MS));
    await putTransition(app, whose, ago(40), 'unknown');
    await putEvent(app, whose, { kind: 'no_quorum', from: ago(35), to: ago(29.5) });
    await putEvent(app, whose, { kind: 'no_quorum', from: ago(4.1), to: ago(3.9) });
    await putEvent(app, whose, { kind: 'no_vote', from: ago(3.5), to: ago(2.5) });
    await putEvent(app, whose, { kind: 'unchecked', from: ago(1.5), to: ago(1.4) });
    await putEvent(app, whose, { kind: 'node_down', from: ago(0.5) });
    const { body } = await app.admin.get(`/v1/fleet/days?clusterIds=${whose.clusterId}`).expect(200);
    const quiet = Array(24).fill('unknown');
    expect(body.clusters[0].days).toEqual(['lost', ...quiet, 'lost', 'lost', 'at-risk', 'unknown', 'at-risk']);
  });

  describe('GET /v1/clusters', () => {
    it('has the vote and the names beside the ids', async () => {
      const { body } = await app.admin.get('/v1/clusters?state=at-risk').expect(200);
      expect(body).toMatchObject({ total: 1, nextCursor: null });
      expect(body.items[0]).toMatchObject({
        customerName: 'Bäckerei Hansen',
        arbiterName: 'arb-fra-1',
        nodes: [{ credentialName: 'all hosts' }, {}],
        vote: { state: 'at-risk', presence: 'degraded', votes: { total: 2, expected: 3 } },
      });
    });

    it.each([
      ['', ['1/pve', 'S/pve', 'lager-nord', 'hansen-lab', 'hansen-pve']],
      ['sort=name', ['hansen-lab', 'hansen-pve', 'lager-nord', '1/pve', 'S/pve']],
      ['sort=customer', ['1/pve', 'hansen-lab', 'hansen-pve', 'lager-nord', 'S/pve']],
      ['sort=trouble', ['S/pve', 'hansen-pve', 'hansen-lab', 'lager-nord', '1/pve']],
      ['sort=since&state=onboarded', ['1/pve', 'S/pve', 'lager-nord', 'hansen-pve']],
      ['state=not-ok', ['S/pve', 'hansen-pve']],
      ['state=registered', ['hansen-lab']],
      ['presence=absent', ['S/pve']],
      ['kind=pve', ['hansen-pve']],
      ['q=KRUGER+nord', ['lager-nord']],
      ['q=strasse', ['1/pve']],
      ['q=%25', ['1/pve']],
      ['q=_', []],
      ['q=10.0.1.', ['hansen-lab']],
      ['q=psa:k-2', ['S/pve', 'lager-nord']],
      ['q=-pve', ['hansen-pve']],
      ['filter=-pve', ['lager-nord', 'hansen-lab']],
      ['filter=Hansen+AT-RISK', ['hansen-pve']],
      ['filter=-ok+-customer:"Spedition+Kr%C3%BCger"', ['hansen-lab', 'hansen-pve']],
      ['filter=arbiter:FRA+psa:k-2+-nord', ['S/pve']],
      ['filter=-arbiter:fra', []],
      ['filter=customer:lager', []],
    ])('?%s gives the same clusters on one page and on many', async (query, names) => {
      expect(await listed(query)).toEqual(names);
      const paged: string[] = [];
      for (let cursor: string | null = ''; cursor !== null;) {
        const { body }: { body: { items: ClusterWithVote[]; total: number; nextCursor: string | null } } =
          await app.admin.get(`/v1/clusters?limit=1&${query}${cursor && `&cursor=${cursor}`}`).expect(200);
        expect(body.total).toBe(names.length);
        paged.push(...body.items.map(short));
        cursor = body.nextCursor;
      }
      expect(paged).toEqual(names);
    });

    it('finds the clusters that are in a maintenance window of their own, or of their customer', async () => {
      const plan = (subject: object, fromMs: number) => {
        const [from, to] = [fromMs, fromMs + 60_000].map((ms) => iso(plus(app.clock.now(), ms)));
        return app.admin
          .post('/v1/maintenance-windows')
          .send({ from, to, reason: 'disks', ...subject })
          .expect(201);
      };
      await plan({ clusterId: app.id('Bäckerei Hansen/hansen-pve') }, 0);
      await plan({ customerId: app.id('Spedition Krüger') }, 0);
      await plan({ arbiterId: app.arbiterId }, 3_600_000);
      expect(await listed('state=in-maintenance')).toEqual(['S/pve', 'lager-nord', 'hansen-pve']);
    });

    it('refuses the cursor of another order', async () => {
      const { nextCursor } = (await app.admin.get('/v1/clusters?limit=1&sort=name')).body;
      for (const sort of ['since', 'newest'])
        expect((await app.admin.get(`/v1/clusters?sort=${sort}&cursor=${nextCursor}`)).body.code).toBe(
          'invalid_cursor',
        );
    });

    it('shows a customer its own clusters, without the names of what belongs to the MSP', async () => {
      expect(await listed('q=pve', hansen)).toEqual(['hansen-pve']);
      expect(await listed('filter=arbiter:fra', hansen)).toEqual([]);
      expect(await listed('filter=-nothing', hansen)).toEqual(['hansen-lab', 'hansen-pve']);
      expect((await hansen.get('/v1/clusters')).body).toMatchObject({
        total: 2,
        items: [{ arbiterName: null, nodes: [{ credentialName: null }, {}] }, {}],
      });
    });
  });

  describe('GET /v1/search', () => {
    const found = async (q: string, agent = app.admin): Promise<string[]> =>
      (await agent.get('/v1/search').query({ q }).expect(200)).body.items.map(
        (hit: Hit) => `${hit.match} ${hit.by} ${hit.name}`,
      );

    it.each([
      ['pve', ['exact name pve', 'exact name pve', 'part name hansen-pve']],
      ['HANSEN-P', ['prefix name hansen-pve']],
      ['spedition krüger/pve', ['exact name pve']],
      ['sped/lag', ['prefix name lager-nord']],
      ['backerei hansen', ['exact name Bäckerei Hansen']],
      ['10.0.2.1', ['exact address lager-nord']],
      ['192.0.2.2', ['exact address arb-fra-1']],
      ['psa:K-4', ['exact reference 100% Straße', 'exact reference pve']],
      ['nothing', []],
    ])('finds %s', async (q, hits) => expect(await found(q)).toEqual(hits));

    it('finds an id in either case', async () => {
      expect(await found(app.id('Spedition Krüger/lager-nord').toUpperCase())).toEqual(['exact id lager-nord']);
    });

    it('finds nothing of others for a customer', async () => {
      for (const q of ['lager', 'arb', '10.0.2.1', 'psa:K-4', app.arbiterId])
        expect(await found(q, hansen)).toEqual([]);
    });
  });

  describe('GET /v1/search/vote', () => {
    const voteOf = (q: string, agent = app.admin) => agent.get('/v1/search/vote').query({ q });

    it.each([
      ['HANSEN-PVE', 'Bäckerei Hansen', 'hansen-pve'],
      ['spedition kruger/pve', 'Spedition Krüger', 'pve'],
      ['10.0.2.1', 'Spedition Krüger', 'lager-nord'],
    ])('answers %s with the vote of that cluster', async (q, customerName, clusterName) => {
      const clusterId = app.id(`${customerName}/${clusterName}`);
      const { body: vote } = await app.admin.get(`/v1/clusters/${clusterId}/vote`).expect(200);
      const check = {
        status: 'unknown',
        summary: `the votes are not known. ${vote.diagnosis.what} ${vote.diagnosis.meaning}`,
      };
      await voteOf(q).expect(200, {
        clusterId,
        clusterName,
        customerId: app.id(customerName),
        customerName,
        vote,
        check,
      });
    });

    it.each(['pve', 'lager', 'Bäckerei Hansen', 'nothing'])('is 404 for %s, which is not one whole name', async (q) => {
      expect((await voteOf(q)).status).toBe(404);
    });

    it('finds only their own for a customer', async () => {
      await voteOf('hansen-pve', hansen).expect(200);
      for (const q of ['lager-nord', app.id('Spedition Krüger/lager-nord')]) await voteOf(q, hansen).expect(404);
    });
  });

  it('GET /v1/me says who the caller is, whatever the scope', async () => {
    const expiresAt = '2027-01-01T00:00:00.000Z';
    const { id, agent } = await app.tokenFor({ scopes: ['report'], customerId: app.id('100% Straße'), expiresAt });
    expect((await agent.get('/v1/me').expect(200)).body).toMatchObject({
      id,
      name: 'of a test',
      can: ['report'],
      customerName: '100% Straße',
      expiresAt,
    });
  });

  it('the audit log names who did what, even after the token was revoked, and filters by it', async () => {
    const { id, agent } = await app.tokenFor({ scopes: ['admin'] });
    await agent.post('/v1/customers').send({ name: 'Neu' }).expect(201);
    await app.admin.delete(`/v1/tokens/${id}`).set('If-Match', '*').expect(204);
    const { items } = (await app.admin.get(`/v1/audit/events?tokenId=${id}`).expect(200)).body;
    expect(items).toMatchObject([{ kind: 'customer.created', customerName: 'Neu', actor: { tokenName: 'of a test' } }]);
    expect(JSON.stringify((await hansen.get('/v1/audit/events')).body)).not.toMatch(/"tokenName":"/);
  });

  it('compresses large answers, and shows the version', async () => {
    expect((await app.admin.get('/v1/clusters').set('Accept-Encoding', 'gzip')).headers['content-encoding']).toBe(
      'gzip',
    );
    const health = await app.nobody.get('/healthz');
    const document = await app.nobody.get('/openapi.json');
    expect([health.body.version, document.body.info.version]).toEqual([VERSION, VERSION]);
  });

  it('shows no state as ok once its evidence has expired (invariant 21)', async () => {
    app.clock.advance(120_000);
    expect(await listed('state=ok')).toEqual([]);
    const { items } = (await app.admin.get('/v1/clusters?state=unknown')).body;
    expect(items.map(({ vote }: ClusterWithVote) => [vote?.state, vote?.votes.total])).toEqual(
      Array(4).fill(['unknown', null]),
    );
  });
});
