import { once } from 'node:events';
import { get, type ClientRequest, type IncomingMessage } from 'node:http';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startApp } from '../app.ts';
import { patch, shown } from '../records/requests.ts';
import { ROUTES } from './route-table.ts';
import { startWorld } from './world.ts';

interface Schema {
  readonly $ref?: string;
  readonly properties?: Readonly<Record<string, unknown>>;
}
interface Operation {
  readonly requestBody?: { content: Record<string, { schema: Schema }> };
  readonly responses: Record<string, { content?: object }>;
}

const rows = Object.entries(ROUTES).map(([route, row]) => {
  const [method, template] = route.split(' ') as ['post', string];
  return { route, method, template, row };
});

let document: { paths: Record<string, Record<string, Operation>>; components: { schemas: Record<string, Schema> } };
const world = forAllTests(() => startWorld(startApp));
beforeAll(async () => {
  document = await shown(world.nobody, '/openapi.json');
});

const rowsWhere = (holds: (operation: Operation) => boolean) =>
  rows.filter(({ template, method }) => holds(document.paths[template]![method]!));

describe('a name', () => {
  const takesName = ({ requestBody }: Operation): boolean => {
    const schema = requestBody?.content['application/json']?.schema;
    const { properties = {} } = document.components.schemas[schema?.$ref?.split('/').at(-1) ?? ''] ?? schema ?? {};
    return 'name' in properties;
  };

  it('with a line break or a control character is refused by every route that takes one', async () => {
    // An erasure only repeats the name as a safeguard.
    const naming = rowsWhere(takesName).filter(({ template }) => !template.endsWith('/erasure'));
    expect(naming.length).toBeGreaterThanOrEqual(11);
    for (const { route, method, row } of naming) {
      for (const name of ['a\nb', 'a\u001b[2Jb', 'a\u0085b', 'a\u2028b', 'a\u202eb']) {
        const request = world.admin[method](row.at(world.ours)).set('If-Match', '*');
        const { status, body } = await request.send({ ...row.body?.(world.ours), name });
        expect([route, status, body.findings]).toEqual([
          route,
          400,
          expect.arrayContaining([expect.objectContaining({ subject: 'name' })]),
        ]);
      }
    }
  });

  it('is refused with the place of the invisible character, and may have the joiners that some scripts need', async () => {
    const { body } = await world.admin.post('/v1/customers').send({ name: 'Acme\u200e Ltd' });
    expect(body.detail).toContain('U+200E at position 5');
    await world.customer('نرم\u200cافزار');
  });

  it('of a customer can be changed by its own token, but not into one that could be taken for another customer', async () => {
    const { ours, theirs } = world;
    const path = `/v1/customers/${ours.customerId}`;
    const variants = [theirs.name, ' BOREALIS ', 'Ｂorealis', 'Вorealis', `psa:${theirs.ref}`, theirs.customerId];
    const answers = new Set<string>();
    for (const name of [...variants, 'Boré-a\u200blis', 'psa:nobody'])
      answers.add((await patch(world.customers.admin, path, { name }).expect(403)).body.detail);
    expect(answers.size).toBe(1);
    for (const name of ['Nobody has this name', 'ООО Ромашка IT', 'Praxis: Nord', ours.name])
      await patch(world.customers.admin, path, { name }).expect(200);
  });
});

describe('a deeply nested body', () => {
  const nested = (levels: number): string => `{"a":${'['.repeat(levels - 1)}0${']'.repeat(levels - 1)}}`;

  it('is refused by every route that takes a body, also with an Idempotency-Key', async () => {
    for (const { route, method, row } of rows.filter((one) => ['post', 'put', 'patch'].includes(one.method))) {
      const agent = row.needs === 'agent' ? world.nodeAgent : world.customers.admin;
      const request = agent[method](row.at(world.ours)).type('json').set('Idempotency-Key', route);
      const { status, body } = await request.send(nested(20_000));
      expect([route, status, body.code]).toEqual([route, 400, 'body_too_deep']);
    }
  });

  it('may have 64 levels', async () => {
    const codeOf = async (levels: number) =>
      (await world.admin.post('/v1/customers').type('json').send(nested(levels))).body.code;
    expect([await codeOf(64), await codeOf(65)]).toEqual(['unknown_field', 'body_too_deep']);
  });
});

describe('event streams', () => {
  const requests: ClientRequest[] = [];
  afterEach(() => requests.splice(0).forEach((request) => request.destroy()));

  /** Opens streams and leaves them open. @returns the different statuses */
  const open = async (token: string, count: number, path = '/v1/events'): Promise<number[]> => {
    const statuses = Array.from({ length: count }, async () => {
      const request = get(world.url + path, { agent: false, headers: { authorization: `Bearer ${token}` } });
      requests.push(request.on('error', () => undefined));
      const [response] = (await once(request, 'response')) as [IncomingMessage];
      return response.on('error', () => undefined).resume().statusCode ?? 0;
    });
    return [...new Set(await Promise.all(statuses))];
  };
  const tokenOf = async (customerId?: string) => (await world.tokenFor({ scopes: ['read'], customerId })).token;

  it('are limited for each token on every route that streams, until one is closed', async () => {
    const { customerId, jobId } = world.theirs;
    // The stream of a job that has ended would close at once.
    await world.database.write((tx) => tx.manager.update(Job, { id: jobId }, { state: 'running' }));
    const streaming = rowsWhere(({ responses }) => 'text/event-stream' in (responses['200']?.content ?? {}));
    expect(streaming.length).toBeGreaterThanOrEqual(2);
    for (const { row } of streaming) {
      const token = await tokenOf(customerId);
      const path = row.at(world.theirs);
      expect([await open(token, 20, path), await open(token, 1, path)]).toEqual([[200], [429]]);
      requests.at(-2)?.destroy();
      await expect.poll(() => open(token, 1, path)).toEqual([200]);
    }
  });

  it('are limited for all tokens of a customer, and that leaves the provider’s alone', async () => {
    const { customerId } = world.ours;
    for (const count of [20, 20, 10]) expect(await open(await tokenOf(customerId), count)).toEqual([200]);
    expect(await open(await tokenOf(customerId), 1)).toEqual([429]);
    const provider = await tokenOf();
    expect([await open(provider, 200), await open(provider, 1)]).toEqual([[200], [429]]);
  });
});
