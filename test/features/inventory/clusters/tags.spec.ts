import { expect, it } from 'vitest';
import { forAllTests } from '../../../runner/set-up.ts';
import { startCampaignApp } from '../../campaigns/campaign-app.ts';
import { onEachDatabase } from '../../each-database.ts';
import { apply, customer, exported, FLEET, key } from '../../fleet-file/fleet.ts';

onEachDatabase('the tags of clusters', (start) => {
  const app = forAllTests(() => startCampaignApp(start));
  const tag = (index: number, tags: readonly string[]) =>
    app.admin.patch(`/v1/clusters/${app.clusterIds[index]}`).set('If-Match', '*').send({ tags });
  const namesIn = (clusters: { name: string }[]): string[] => clusters.map(({ name }) => name);
  const listed = async (query: object) =>
    (
      await app.admin
        .get('/v1/clusters')
        .query({ ...query, sort: 'name' })
        .expect(200)
    ).body;
  const campaign = (selector: object) =>
    app.admin.post('/v1/campaigns').send({ kind: 'rotation', reason: 'a test', selector, dryRun: true });

  it('are a set in lower case, whose changes are logged, also with a vote', async () => {
    const { body } = await tag(0, ['Ring_1', 'lab', 'ring_1']).expect(200);
    expect(body).toMatchObject({ state: 'onboarded', tags: ['lab', 'ring_1'], version: 2 });
    expect((await tag(0, ['ring_1', 'LAB']).expect(200)).body.version).toBe(2);
    expect((await app.admin.get('/v1/audit/events?kind=cluster.changed')).body.items).toMatchObject([
      { data: { values: { tags: 'changed' } } },
    ]);
    const tooMany = Array.from({ length: 21 }, (_, number) => `t${number}`);
    for (const wrong of [[''], ['a b'], ['a,b'], ['%'], ['a'.repeat(51)], tooMany]) await tag(0, wrong).expect(400);
  });

  it('select clusters only by a whole tag', async () => {
    await tag(1, ['ring-1']).expect(200);
    await tag(2, ['ring_10']).expect(200);
    await tag(3, ['ring_1']).expect(200);
    expect(await listed({ tag: 'RING_1' })).toMatchObject({ total: 2, items: [{ name: 'c0' }, { name: 'c3' }] });
    expect(namesIn((await listed({ filter: 'tag:ring_1 -tag:lab' })).items)).toEqual(['c3']);
    const { body } = await campaign({ tag: 'ring_1' }).expect(200);
    expect(namesIn(body.waves.flatMap(({ clusters }: { clusters: object[] }) => clusters))).toEqual(['c0', 'c3']);
    expect((await campaign({ tag: 'ring' }).expect(409)).body.code).toBe('nothing_selected');
  });
});

onEachDatabase('the tags in a fleet file', (start) => {
  const app = forAllTests(() => start());
  const fleetWith = (tags: string[] | undefined, sshPort?: number) => {
    const { clusters: [cluster] = [], ...bakery } = customer('Bakery', 1);
    const nodes = cluster?.nodes.map((node, at) => ({
      ...(node as object),
      hostKey: key(at === 0 ? 'C' : 'E'),
      sshPort,
    }));
    const customers = [{ ...bakery, clusters: [{ ...cluster, tags, nodes }] }];
    return { credentials: FLEET.credentials, arbiters: FLEET.arbiters, customers };
  };
  const stored = async () => (await app.admin.get('/v1/clusters').expect(200)).body.items[0].tags;

  it('are set, exported, left alone if missing, and changed together with nodes', async () => {
    await apply(app.admin, fleetWith(['Ring-1', 'lab']));
    expect(await stored()).toEqual(['lab', 'ring-1']);
    const file = await exported(app.admin);
    expect(file.customers?.[0]?.clusters?.[0]?.tags).toEqual(['lab', 'ring-1']);
    for (const same of [file, fleetWith(['Ring-1', 'lab', 'lab']), fleetWith(undefined)])
      expect((await apply(app.admin, same)).changes).toEqual([]);
    const { changes } = await apply(app.admin, fleetWith(['ring-2'], 2222));
    expect(changes).toMatchObject([{}, {}, { details: 'tags: lab ring-1 → ring-2' }]);
    expect(await stored()).toEqual(['ring-2']);
    await apply(app.admin, fleetWith([]));
    expect(await stored()).toEqual([]);
  });
});
