import type { IncomingMessage } from 'node:http';
import type { OpenAPIObject } from '@nestjs/swagger';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { IdempotentAnswer } from '../../../src/access/idempotency.entity.ts';
import { Token } from '../../../src/access/token.entity.ts';
import { AuditCheckpointRow, AuditLogKeyRow } from '../../../src/audit/audit-checkpoint.entity.ts';
import { AuditNodeRow, AuditTreeRow } from '../../../src/audit/audit-tree.entity.ts';
import { AuditEventRow } from '../../../src/audit/audit-event.entity.ts';
import { Customer } from '../../../src/customers/customer.entity.ts';
import { ENTITIES } from '../../../src/entities.ts';
import { InstallationRow } from '../../../src/inventory/hosts/installation.entity.ts';
import { WatchLease } from '../../../src/votes/store/watchers/watchers.entity.ts';
import { startApp, type Agent } from '../app.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import type { Row } from './route-row.ts';
import { ROUTES } from './route-table.ts';
import { pageWith, sessionOf } from './signed-in.ts';
import { SCOPES, startWorld, type HeldScope, type Things, type World } from './world.ts';
import { SharedTimeRow } from '../../../src/votes/store/shared-times/shared-time.entity.ts';

interface Answer {
  readonly status: number;
  readonly text: string;
}

/** What each scope permits. Repeated on purpose: importing it from the service would hide mistakes there. */
const OPENS: Readonly<Record<HeldScope, readonly string[]>> = {
  read: ['read'],
  operate: ['read', 'operate'],
  admin: ['read', 'operate', 'admin', 'report'],
  report: ['report'],
};
const AUDIT = [AuditEventRow, AuditTreeRow, AuditNodeRow, AuditCheckpointRow, AuditLogKeyRow];
const ORDER = ['get', 'put', 'post', 'patch', 'delete'];

const rows = Object.entries(ROUTES).map(([route, row]) => {
  const [method = '', template = ''] = route.split(' ');
  return { route, method, template, row };
});
type Case = (typeof rows)[number];

const beginningOf = async (request: ReturnType<Agent['get']>): Promise<Answer> => {
  const { status, body } = await request.parse((response, done) =>
    response.once('data', (chunk: Buffer) => {
      done(null, chunk.toString());
      (response as unknown as IncomingMessage).on('error', () => undefined).destroy();
    }),
  );
  return { status, text: body as string };
};

const ask = async (agent: Agent, method: string, path: string, body?: object): Promise<Answer> => {
  const request = agent[method as 'get'](path).buffer(true);
  if (rows.some(({ template, row }) => row.streams && path.startsWith(template))) return beginningOf(request);
  if (['put', 'patch', 'delete'].includes(method)) void request.set('If-Match', '*');
  const { status, text } = await (body === undefined ? request : request.send(body));
  expect(status, `${method} ${path}`).toBeLessThan(500);
  return { status, text };
};

/** An answer without the parts that always vary: the request id and the requested ids. */
const essence = ({ status, text }: Answer, asked: Things): string => {
  const bare = text.replace(/"requestId":"[^"]*"/, '"requestId":"-"');
  const words = Object.entries(asked).sort(([, a], [, b]) => (b as string).length - (a as string).length);
  return `${status} ${words.reduce((text, [key, word]) => text.replaceAll(word as string, `<${key}>`), bare)}`;
};

const operationsOf = (document: OpenAPIObject): { route: string; ids: string[] }[] =>
  Object.entries(document.paths).flatMap(([path, item]) =>
    Object.entries(item as Record<string, { parameters?: { name: string; in: string }[] }>)
      .filter(([method]) => ORDER.includes(method))
      .map(([method, { parameters = [] }]) => ({
        route: `${method} ${path}`,
        ids: parameters
          .filter(({ name, in: place }) => place === 'query' && name.endsWith('Id'))
          .map(({ name }) => name),
      })),
  );

/** Cases that do not apply to a route are omitted, not skipped: a skipped test means that something is missing. */
const itWhere = (applies: boolean): ((name: string, statement: () => Promise<void>) => void) =>
  applies ? it : () => undefined;

const withSessions = async (world: World, agents: World['msp'], origin?: string): Promise<World['msp']> => {
  const pages = SCOPES.map(async (scope) => [scope, pageWith(world.url, await sessionOf(agents[scope]), origin)]);
  return Object.fromEntries(await Promise.all(pages));
};

/** Each row of these tables, after the name of its table. One statement, because it runs twice for each route. */
const rowsAsText = async (
  { database, config }: World,
  entities: readonly (typeof ENTITIES)[number][],
): Promise<string[]> => {
  const { manager } = database.read;
  const selects = entities.map((entity) => {
    const { tableName, columns } = manager.getRepository<object>(entity.tableName).metadata;
    const stored = columns.filter(({ isVirtualProperty }) => !isVirtualProperty);
    const quoted = stored.map(({ databaseName }) => `quote("${databaseName}")`).join(" || ',' || ");
    return `SELECT '${tableName} ' || ${config.databaseUrl === null ? quoted : 'whole_row::text'} AS text FROM "${tableName}" whole_row`;
  });
  const found = await manager.query<{ text: string }[]>(selects.join(' UNION ALL '));
  return found.map(({ text }) => text);
};

const matrix = (by: 'token' | 'session') => (start: Parameters<typeof startWorld>[0]) => {
  // A session cannot open another one.
  const cases = rows.filter(({ route }) => by === 'token' || !['post /session', 'post /session/links'].includes(route));
  let world: World;
  let foreign: World['msp'];
  let document: OpenAPIObject;
  beforeAll(async () => {
    world = await startWorld(start);
    foreign = await withSessions(world, world.msp, 'http://127.0.0.1:1');
    if (by === 'session')
      world = {
        ...world,
        customers: await withSessions(world, world.customers),
        msp: await withSessions(world, world.msp),
      };
    document = (await world.nobody.get('/openapi.json').expect(200)).body as OpenAPIObject;
  });
  afterAll(() => world.close());

  /** Everything that could identify the other customer in an answer. */
  const tracesOfTheirs = (text: string): string[] => {
    const own = Object.entries(world.theirs).filter(([key]) => key !== 'arbiterId');
    const words = ['borealis', ...own.map(([, word]) => String(word).toLowerCase())];
    return words.filter((word) => text.toLowerCase().includes(word));
  };

  /** All rows, except those that record the caller, the service's own id, which is created on first use, and leases and shared times, which renew themselves. */
  const everything = async (): Promise<string[]> => {
    const notes: readonly unknown[] = [...AUDIT, IdempotentAnswer, InstallationRow, Token, WatchLease, SharedTimeRow];
    const tables = ENTITIES.filter((entity) => !notes.includes(entity));
    const tokens = await world.database.read.manager.find(Token);
    const withoutUse = tokens.map((token) => JSON.stringify({ ...token, lastUsedAt: null }));
    return [...(await rowsAsText(world, tables)), ...withoutUse].toSorted();
  };

  const openTo = (scope: HeldScope, { needs }: Row): boolean => needs === 'any' || OPENS[scope].includes(needs);

  it('has a row for each route that the document names, and no other', () => {
    const served = operationsOf(document).map(({ route }) => route);
    expect(rows.map(({ route }) => route).toSorted()).toEqual(served.toSorted());
  });

  describe.each(cases)('$route', ({ method, row }: Case) => {
    const { needs } = row;
    const send = (agent: Agent, things: Things) => ask(agent, method, row.at(things), row.body?.(world.ours));

    itWhere(by === 'session' && needs !== 'open')('is closed to pages of other sites', async () => {
      const { status, text } = await send(foreign.admin, world.ours);
      expect([status, JSON.parse(text)]).toEqual([403, expect.objectContaining({ code: 'cross_site' })]);
    });

    itWhere(needs === 'open' || row.alsoWithout === true)('is open to everybody', async () => {
      expect((await send(world.nobody, world.ours)).status).toBe(row.own);
    });

    itWhere(by === 'token' && needs !== 'open')('lets nobody in without a token, nor with a wrong one', async () => {
      for (const things of [world.ours, world.theirs, world.absent]) {
        const bare = row.alsoWithout ? null : await send(world.nobody, things);
        if (bare)
          expect([bare.status, JSON.parse(bare.text)]).toEqual([
            401,
            expect.objectContaining({ code: 'unauthorized' }),
          ]);
        const wrong = await send(world.as('ump_wrong_token'), things);
        expect([wrong.status, JSON.parse(wrong.text)]).toEqual([
          401,
          expect.objectContaining({ code: 'token_invalid' }),
        ]);
      }
    });

    itWhere(needs !== 'open' && needs !== 'any')('is closed to every other scope, whosever the thing is', async () => {
      const refusal = needs === 'agent' ? 'agents_only' : 'missing_scope';
      for (const scope of SCOPES.filter((each) => !openTo(each, row)))
        for (const agent of [world.customers[scope], world.msp[scope]])
          for (const things of [world.ours, world.theirs, world.absent]) {
            const { status, text } = await send(agent, things);
            expect([status, JSON.parse(text)], scope).toEqual([403, expect.objectContaining({ code: refusal })]);
          }
    });

    itWhere(by === 'token' && needs !== 'open' && needs !== 'agent')('is closed to the agents on nodes', async () => {
      for (const things of [world.ours, world.theirs, world.absent]) {
        const { status, text } = await send(world.nodeAgent, things);
        expect([status, JSON.parse(text)]).toEqual([403, expect.objectContaining({ code: 'agent_token' })]);
      }
    });

    const bearers = (): Agent[] =>
      needs === 'agent'
        ? [world.nodeAgent]
        : SCOPES.filter((scope) => openTo(scope, row)).map((scope) => world.customers[scope]);
    /** A path that names no resource has only the "own" case. */
    const isAbout = () => row.at(world.ours) !== row.at(world.theirs);

    itWhere(needs !== 'open')('answers for another customer’s thing as for one that is not there', async () => {
      if (!isAbout()) return;
      const before = await everything();
      for (const agent of bearers()) {
        const foreign = await send(agent, world.theirs);
        const absent = await send(agent, world.absent);
        expect(foreign.status).toBe(404);
        expect(essence(foreign, world.theirs)).toBe(essence(absent, world.absent));
      }
      expect(await everything()).toEqual(before);
    });

    itWhere(row.naming !== undefined)('takes no body that names another customer’s thing', async () => {
      const before = await everything();
      const named = row.naming?.(world.ours, world.theirs) ?? [];
      const absent = row.naming?.(world.ours, world.absent) ?? [];
      for (const agent of bearers())
        for (const [index, body] of named.entries()) {
          const answer = await ask(agent, method, row.at(world.ours), body);
          // A dry run reports a refusal in its body, not in its status.
          const isRefused = answer.status >= 400 || answer.text.includes('"allowed":false');
          expect([body, answer.status, isRefused]).toEqual([body, answer.status, true]);
          const other = await ask(agent, method, row.at(world.ours), absent[index]);
          expect(essence(answer, world.theirs), JSON.stringify(body)).toBe(essence(other, world.absent));
        }
      expect(await everything()).toEqual(before);
    });
  });

  it('filtering by another customer’s id gives the same result as by an unknown id', async () => {
    const filtered = operationsOf(document).filter(({ ids }) => ids.length > 0);
    expect(filtered.length).toBeGreaterThan(8);
    for (const { route, ids } of filtered) {
      const row = ROUTES[route];
      if (!row || !route.startsWith('get ')) continue;
      const [path = ''] = row.at(world.ours).split('?');
      // The arbiter is the same for both.
      for (const id of ids.filter((name) => name !== 'arbiterId')) {
        const asked = async (things: Things) => {
          const value = (things as unknown as Record<string, string>)[id] ?? things.nodeId;
          const answer = await ask(world.customers.admin, 'get', `${path}?${id}=${value}`);
          return essence(answer, things);
        };
        expect(await asked(world.theirs), `${route} ${id}`).toBe(await asked(world.absent));
      }
    }
  });

  it.each(cases.toSorted((a, b) => ORDER.indexOf(a.method) - ORDER.indexOf(b.method)))(
    '$route answers a customer’s token without revealing another customer',
    async ({ method, row }) => {
      if (row.needs === 'open') return;
      const least =
        row.needs === 'agent' ? world.nodeAgent : world.customers[row.needs === 'any' ? 'report' : row.needs];
      const answer = await ask(least, method, row.at(world.ours), row.body?.(world.ours));
      expect([answer.status, answer.status === row.own ? '' : answer.text]).toEqual([row.own, '']);
      expect(tracesOfTheirs(answer.text)).toEqual([]);
      if (method !== 'get') return;
      for (const scope of SCOPES.filter((each) => openTo(each, row))) {
        const { status, text } = await ask(world.customers[scope], method, row.at(world.ours));
        expect([scope, status, tracesOfTheirs(text)]).toEqual([scope, row.own, []]);
        const whole = await ask(world.msp[scope], method, row.at(world.ours));
        expect([scope, whole.status]).toEqual([scope, row.msp ?? row.own]);
      }
    },
  );

  it('the comparison of all rows works: it notices a new name', async () => {
    const before = await everything();
    await world.database.write(({ manager }) => manager.update(Customer, world.ours.customerId, { name: 'Renamed' }));
    const after = await everything();
    expect(after.filter((row) => !before.includes(row))).toContainEqual(expect.stringMatching(/^customers .*Renamed/));
  });

  it('the search for traces works: it finds both customers in the MSP’s lists', async () => {
    const { text } = await ask(world.msp.read, 'get', '/v1/clusters');
    expect(tracesOfTheirs(text)).toContain('borealis');
    const job = await ask(world.msp.read, 'get', `/v1/jobs/${world.ours.jobId}/transcript`);
    expect(tracesOfTheirs(job.text)).toContain('borealis');
  });
};

onEachDatabasePreferringPostgres('the matrix of routes, scopes and owners', matrix('token'));
// Behind the sign-in the queries are the same, and sessions.spec.ts tries the sign-in on both databases.
describe('the same matrix for browser sessions', { tags: 'thorough' }, () => matrix('session')(startApp));
