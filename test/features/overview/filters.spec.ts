import type { OpenAPIObject, ParameterObject, ReferenceObject, SchemaObject } from '@nestjs/swagger';
import { beforeAll, expect, it } from 'vitest';
import { HOUR_MS, iso, plus } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { ROUTES } from '../access/route-table.ts';
import { startWorld } from '../access/world.ts';
import type { Agent } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { NO_MEANING, PERIODS, putHistory, TESTED_APART } from './filtered-lists.ts';

type Item = Readonly<Record<string, unknown>>;

interface List {
  readonly route: string;
  readonly fields: readonly string[];
  readonly filters: ReadonlyMap<string, SchemaObject>;
}

const FIELDS = ['customerId', 'clusterId', 'state', 'name'];
/** An item with one of these happened at some time. Others only exist, even if they say since when. */
const TIMES = ['at', 'from', 'since', 'askedAt', 'startedAt', 'endedAt'];

const listsIn = ({ paths, components }: OpenAPIObject): List[] => {
  const resolved = (schema: SchemaObject | ReferenceObject = {}): SchemaObject =>
    '$ref' in schema ? resolved(components?.schemas?.[schema.$ref.split('/').at(-1) ?? '']) : schema;
  return Object.entries(paths).flatMap(([route, { get }]) => {
    const answer = get?.responses[200];
    const body = resolved(answer && 'content' in answer ? answer.content?.['application/json']?.schema : {});
    if (!body.properties?.['items']) return [];
    const fields = Object.keys(resolved(resolved(body.properties['items']).items).properties ?? {});
    const query = ((get?.parameters ?? []) as ParameterObject[]).filter((parameter) => parameter.in === 'query');
    return [{ route, fields, filters: new Map(query.map(({ name, schema }) => [name, resolved(schema)])) }];
  });
};

const meaningfulIn = ({ route, fields }: List): string[] => [
  // A path that names a cluster also names its customer.
  ...FIELDS.filter((field) => fields.includes(field) && !(route.includes('clusters/{id}') && field.endsWith('Id'))),
  ...(TIMES.some((field) => fields.includes(field)) ? ['from', 'to'] : []),
];

/** What has not happened yet sorts after every time. */
const timeIn = (item: Item, field: string): string => (item[field] as string | null) ?? 'never';

const inAnyOrder = (items: readonly Item[]): string[] => items.map((item) => JSON.stringify(item)).toSorted();

onEachDatabase('the filters of lists', (start) => {
  const world = forAllTests(() => startWorld(start));
  let lists: List[];
  beforeAll(async () => {
    lists = listsIn((await world.nobody.get('/openapi.json').expect(200)).body);
    await putHistory(world);
  });

  const pathOf = (route: string): string => ROUTES[`get ${route}`]?.at(world.ours).split('?')[0] ?? '';
  /** In small pages, so that each filter has to survive a cursor. */
  const read = async (path: string, query: Item = {}, agent: Agent = world.admin): Promise<Item[]> => {
    const { body } = await agent.get(path).query(query).expect(200);
    return [...body.items, ...(body.nextCursor ? await read(path, { ...query, cursor: body.nextCursor }, agent) : [])];
  };
  const itemsOf = ({ route, filters }: List, query: Item = {}, agent?: Agent): Promise<Item[]> => {
    const limit = route.includes('/audit/') ? 25 : 1;
    return read(pathOf(route), { ...query, ...(filters.has('limit') && { limit }) }, agent);
  };
  const taking = (filter: string): List[] =>
    lists.filter(({ route, filters }) => filters.has(filter) && !TESTED_APART.includes(`${route}?${filter}`));

  it('are there for each field that the items have', () => {
    const missing = lists.flatMap((list) =>
      meaningfulIn(list).flatMap((filter) => (list.filters.has(filter) ? [] : `${list.route}?${filter}`)),
    );
    expect(lists.length).toBeGreaterThan(40);
    expect(missing.toSorted()).toEqual(NO_MEANING.toSorted());
  });

  it.each(FIELDS)('give exactly the items with this %s', async (field) => {
    for (const list of taking(field)) {
      const all = await itemsOf(list);
      const present = all.flatMap((item) => (item[field] as string | null) ?? []);
      expect(present, `${list.route} has nothing to filter`).not.toEqual([]);
      const others = list.filters.get(field)?.enum ?? [world.absent.clusterId];
      for (const value of new Set<string>([...present, ...others])) {
        const found = await itemsOf(list, { [field]: field === 'name' ? value.toUpperCase() : value });
        expect(found, `${list.route}?${field}=${value}`).toEqual(all.filter((item) => item[field] === value));
      }
    }
  });

  it('give exactly what happened in a period, or lasted into it', async () => {
    const [early, late] = [-4.5, -1.5].map((hours) => iso(plus(world.clock.now(), hours * HOUR_MS))) as [
      string,
      string,
    ];
    const [past, future] = ['2001-01-01T00:00:00.000Z', '2099-01-01T00:00:00.000Z'];
    const periods = [{ from: late }, { to: late }, { from: early, to: late }, { to: past }, { from: future }];
    const { customerId } = world.theirs;
    for (const list of taking('from')) {
      const [begin = '', end = begin] = PERIODS[list.route] ?? [];
      for (const whose of list.filters.has('customerId') && !list.route.includes('{id}')
        ? [{}, { customerId }]
        : [{}]) {
        const all = await itemsOf(list, whose);
        expect(all[0] ?? {}, `${list.route} has nothing to filter`).toHaveProperty(begin);
        for (const period of periods) {
          const { from = past, to = future } = period;
          const wanted = all.filter((item) => (!period.to || timeIn(item, begin) <= to) && timeIn(item, end) >= from);
          const found = await itemsOf(list, { ...whose, ...period });
          expect(inAnyOrder(found), `${list.route} ${JSON.stringify(period)}`).toEqual(inAnyOrder(wanted));
        }
      }
    }
  });

  it('show a customer nothing of another', async () => {
    for (const field of ['customerId', 'clusterId'] as const)
      for (const { route } of lists.filter((list) => list.filters.has(field))) {
        const query = { [field]: world.theirs[field], ...(route === '/v1/search' && { q: 'cluster' }) };
        const { ok, status, body } = await world.customers.admin.get(pathOf(route)).query(query);
        expect(ok ? body.items : status, `${route}?${field}`).toBeOneOf([[], 403, 404]);
      }
  });

  it('know the state of a maintenance window at this moment', async () => {
    const reasonsOf = async (query: Item) =>
      (await read('/v1/maintenance-windows', { ...query, limit: 1 })).map(({ reason }) => reason);
    expect(await reasonsOf({ state: 'planned' })).toEqual(['aurora moves']);
    expect(await reasonsOf({ state: 'open' })).toEqual(['under way']);
    expect(await reasonsOf({ state: 'over' })).toEqual(['borealis moves']);
    expect(await reasonsOf({ state: 'planned', to: iso(world.clock.now()) })).toEqual([]);
  });

  it('search within one customer', async () => {
    const found = await read('/v1/search', { q: 'cluster', customerId: world.theirs.customerId });
    expect(found).toMatchObject([{ name: 'borealis-cluster' }]);
  });

  it('give the audit events of one customer, with those of the provider that concern it', async () => {
    const { customerId } = world.ours;
    for (const path of ['/v1/audit/events', '/v1/audit/activity']) {
      const owners = (await read(path, { customerId })).map((event) => event['customerId']);
      expect(new Set(owners)).toEqual(new Set([customerId, null]));
    }
  });

  it('give the audit events of one cluster, with those of its jobs and incidents, also after its end', async () => {
    const { customerId, arbiterId, credentialId, clusterId, incidentId } = world.ours;
    const kindsOf = async (id: string, agent?: Agent, path = '/v1/audit/events') =>
      (await read(path, { clusterId: id, limit: 2 }, agent)).map(({ kind }) => kind);
    const nodes = [8, 9].map((number) => ({ address: `aurora-${number}.example`, credentialId }));
    const asked = { customerId, arbiterId, name: 'brief', kind: 'corosync', nodes };
    const { body: brief } = await world.admin.post('/v1/clusters').send(asked).expect(201);
    await world.admin.post(`/v1/clusters/${brief.id}/removal`).expect(200);
    await world.admin.patch(`/v1/incidents/${incidentId}`).set('If-Match', '*').send({ taken: true }).expect(200);
    expect(await kindsOf(brief.id)).toEqual([
      'node.access-left',
      'node.access-left',
      'cluster.deleted',
      'cluster.registered',
    ]);
    const kinds = await kindsOf(clusterId);
    expect(kinds).toEqual(expect.arrayContaining(['incident.taken', 'step.started', 'cluster.registered']));
    expect(kinds).not.toContain('cluster.deleted');
    expect(await kindsOf(clusterId, world.customers.read)).toEqual(kinds);
    expect(await kindsOf(brief.id, world.admin, '/v1/audit/activity')).toEqual(await kindsOf(brief.id));
    expect(await kindsOf(world.absent.clusterId)).toEqual([]);
  });
});
