/** @module-tag thorough */
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Components, JsonSchema } from '../../../src/platform/http/openapi/json-schema.ts';
import { freePort } from '../../machine/free-port.ts';
import { TestClock, type Agent } from '../app.ts';
import { created, FINGERPRINT } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { ExtremeValues } from './extreme-values.ts';
import { TestIssuer } from './issuer.ts';
import { ROUTES } from './route-table.ts';
import { startWorld, type World } from './world.ts';

type Fields = Readonly<Record<string, unknown>>;

interface Operation {
  readonly parameters?: readonly { readonly name: string; readonly in: string; readonly schema: JsonSchema }[];
  readonly requestBody?: { readonly content: { 'application/json': { readonly schema: JsonSchema } } };
}

interface Document {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components: { readonly schemas: Components };
}

/** A request with an extreme value in one field. */
interface Extreme {
  readonly field: string;
  readonly path: string;
  readonly body?: object;
}

const routes = Object.entries(ROUTES)
  .filter(([, row]) => !row.streams)
  .map(([name, row]) => {
    const [method = '', template = ''] = name.split(' ');
    return { name, method, template, row };
  });
type Route = (typeof routes)[number];

const reading = routes.filter(({ method }) => method === 'get');
/** Deleting comes last, because the other routes need the things. */
const writing = ['put', 'patch', 'post', 'delete'].flatMap((method) => routes.filter((one) => one.method === method));

/** These routes accept none of the values: they need an exact value, a signature, or a host that answers. */
const NEVER_ACCEPTING = [
  'patch /v1/mail-recipients/{id}',
  'post /session/by-link',
  'post /v1/customers/{id}/erasure',
  'post /v1/host-keys/{id}/confirm',
  'post /v1/arbiters/{id}/rebuild',
  'post /v1/arbiters/{id}/promote-standby',
  'post /v1/standby',
  'post /v1/onboardings/{id}/invite',
  'post /v1/onboardings/{id}/approve',
  'post /v1/clusters/discovery',
  'post /v1/reboot-locks/{id}/release',
  'post /v1/restrictions/signers',
  'post /v1/restrictions/permits',
];

/** A URL cannot hold half of a surrogate pair, only its bytes. */
const inUrl = (value: unknown): string =>
  encodeURIComponent(String(value).toWellFormed()).replaceAll('%EF%BF%BD', '%ED%A0%80');

const inParameters = (
  extremes: ExtremeValues,
  { parameters = [] }: Operation,
  template: string,
  url: URL,
): Extreme[] => {
  const variants = (place: string, valid: Fields) => {
    const here = parameters.filter((parameter) => parameter.in === place);
    const properties = Object.fromEntries(here.map(({ name, schema }) => [name, schema]));
    return extremes.variantsOf({ properties }, valid) as { field: string; value: Fields }[];
  };
  const names = template.split('/').map((part) => /^\{(\w+)\}$/.exec(part)?.[1] ?? '');
  const segments = url.pathname.split('/');
  const inPath = variants('path', Object.fromEntries(names.map((name, index) => [name, segments[index]])));
  return [
    ...inPath.map(({ field, value }) => ({
      field: `path${field}`,
      path: names.map((name, index) => inUrl(value[name] ?? segments[index])).join('/') + url.search,
    })),
    ...variants('query', Object.fromEntries(url.searchParams)).map(({ field, value }) => {
      const query = Object.entries(value).map(([name, one]) => `${name}=${inUrl(one)}`);
      return { field: `query${field}`, path: `${url.pathname}?${query.join('&')}` };
    }),
  ];
};

/** Changes the fields that must differ from one request to the next, except the one that has the extreme value. */
const madeUnique = (valid: Fields, body: Fields, number: number): Fields => {
  const address = String(valid['address']).replace(/^[^@]*/, `n${number}.example`);
  const cron = `${number % 60} ${Math.floor(number / 60) % 24} * * 0`;
  const window = 'reason' in valid && { to: new Date(Date.UTC(2026, 10, 23, 11, 0, number)).toISOString() };
  const unique = Object.entries({ name: `n${number}`, address, sequence: number, cron, ...window });
  return { ...body, ...Object.fromEntries(unique.filter(([key]) => key in valid && valid[key] === body[key])) };
};

onEachDatabase('extreme values', (start) => {
  let issuer: TestIssuer;
  let world: World;
  let document: Document;
  let extremes: ExtremeValues;
  /** For the routes whose row in the table is refused, or would hide most fields. */
  let better: Readonly<Record<string, { agent?: Agent; path?: string; body?: Fields }>>;
  let count = 0;
  const failures = new Set<string>();

  beforeAll(async () => {
    const clock = new TestClock();
    issuer = await TestIssuer.start(clock);
    const listen = { host: '127.0.0.1', port: await freePort() };
    const tunnels = { address: listen, key: 'first', server: { runs: 'here', ...listen } } as const;
    const more = { oidc: issuer.config([]), tunnels };
    world = await startWorld((options) => start({ clock, config: { ...options?.config, ...more } }));
    document = (await world.nobody.get('/openapi.json').expect(200)).body as Document;
    const { admin, ours } = world;
    const { customerId, arbiterId } = ours;
    extremes = new ExtremeValues(document.components.schemas, ours);
    const credentialId = await created(admin, '/v1/ssh-credentials', { name: 'own', user: 'root', generate: true });
    const host = { address: 'other.example', credentialId, hostKeyFingerprint: FINGERPRINT };
    const nodes = [host, { ...host, address: 'last.example' }];
    const clusterId = await created(admin, '/v1/clusters', {
      customerId,
      arbiterId,
      name: 'new',
      kind: 'corosync',
      nodes,
    });
    const hook = (await admin.post('/v1/webhooks').send({ name: 'desk', url: 'https://203.0.114.9/' }).expect(201))
      .body;
    better = {
      'post /v1/arbiters': { body: { name: 'south', ...host } },
      'patch /v1/clusters/{id}': { path: `/v1/clusters/${clusterId}` },
      'post /session/by-link': { agent: world.as('none').set('Origin', world.url) },
      'post /v1/onboardings': { body: { customerId, nodes: [{ address: 'new.example' }] } },
      'post /v1/clusters/{id}/readings': { agent: world.nodeAgent },
      'post /v1/webhooks/{id}/tickets': {
        agent: world.as(hook.secret),
        path: `/v1/webhooks/${hook.id}/tickets`,
        body: { dedupKey: `vote_absent cluster ${ours.clusterId}`, ticket: { id: 1 } },
      },
    };
  });
  afterAll(async () => {
    await world.close();
    await issuer.close();
  });

  const send = async (agent: Agent, method: string, path: string, what: string, body?: object) => {
    const request = agent[method as 'get'](path).set('Accept-Encoding', 'identity');
    if (['put', 'patch', 'delete'].includes(method)) void request.set('If-Match', '*');
    const { status, headers } = await request.send(body);
    if (status >= 500)
      failures.add(
        `${what}: ${world
          .logged()
          .match(/"message":".{0,200}/g)
          ?.at(-1)}`,
      );
    return { isAccepted: status < 300, location: headers['location'] };
  };

  const read = async (some: readonly Route[], after: string): Promise<void> => {
    for (const { name, row } of some) await send(world.admin, 'get', row.at(world.ours), `${name} after ${after}`);
  };

  const extremesFor = ({ name, method, template, row }: Route): Extreme[] => {
    const operation = document.paths[template]?.[method] ?? {};
    const { path = row.at(world.ours), body: valid = row.body?.(world.ours) as Fields | undefined } =
      better[name] ?? {};
    const schema = operation.requestBody?.content['application/json'].schema;
    const inBody = (schema ? extremes.variantsOf(schema, valid) : []).map(({ field, value }) => ({
      field: `body${field}`,
      path,
      body: method === 'post' ? madeUnique(valid ?? {}, value as Fields, (count += 1)) : (value as Fields),
    }));
    const inPathOrQuery = inParameters(extremes, operation, template, new URL(path, world.url));
    // After the largest sequence number, an agent's further reports would be ignored.
    const [early, late] = [false, true].map((is) => inBody.filter(({ field }) => (field === 'body.sequence') === is));
    return [...inPathOrQuery.map((one) => ({ ...one, body: valid })), ...(early ?? []), ...(late ?? [])];
  };

  /** @returns how many of its extreme values the route accepted, or null if it has none but ids */
  const tryRoute = async (route: Route): Promise<number | null> => {
    const { name, method, template } = route;
    const showing = reading.filter(
      (one) => template.startsWith(one.template) || one.template === `${template}/timeline`,
    );
    const all = extremesFor(route);
    let accepted = 0;
    for (const { field, path, body: given } of all) {
      const what = `${name} ${field}`;
      // A customer has only one schedule for each report.
      const needsCustomer = name === 'post /v1/report-schedules' && field !== 'body.customerId';
      const body = needsCustomer ? { ...given, customerId: await world.customer(`c${(count += 1)}`) } : given;
      const { isAccepted, location } = await send(better[name]?.agent ?? world.admin, method, path, what, body);
      if (!isAccepted) continue;
      accepted += 1;
      if (location) await send(world.admin, 'get', location, `the result of ${what}`);
      // The next request replaces what this one has stored.
      if (method === 'put' || method === 'patch') await read(showing, what);
    }
    return all.some(({ field }) => !/(\.id|Id)$/.test(field)) ? accepted : null;
  };

  const sumOf = (accepted: Iterable<number | null>): number =>
    [...accepted].reduce<number>((sum, one) => sum + (one ?? 0), 0);

  it('in a writing route break neither its answer, nor what the provider reads, nor the alerts', async () => {
    const accepted = new Map<string, number | null>();
    for (const route of writing) {
      accepted.set(route.name, await tryRoute(route));
      if (route.name !== 'post /v1/freeze') continue;
      await read(reading, route.name);
      await world.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
    }
    await read(reading, 'all writes');
    await world.tick('reports', 'watch-renewals', 'evaluate-alerts', 'update-incidents');
    await read(reading, 'the loops');
    expect([...failures]).toEqual([]);
    expect(world.logged().match(/^\{"level":50.{0,600}/gm)).toBeNull();
    const neverAccepting = [...accepted.keys()].filter((name) => accepted.get(name) === 0);
    expect(neverAccepting.toSorted()).toEqual(NEVER_ACCEPTING.toSorted());
    expect(sumOf(accepted.values())).toBeGreaterThan(650);
  });

  it('in the path or query of a reading route do not break its answer', async () => {
    failures.clear();
    const accepted: (number | null)[] = [];
    for (const route of reading) accepted.push(await tryRoute(route));
    expect([...failures]).toEqual([]);
    expect(sumOf(accepted)).toBeGreaterThan(300);
  });
});
