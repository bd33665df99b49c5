import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { RequestMethod } from '@nestjs/common';
import { METHOD_METADATA, PATH_METADATA } from '@nestjs/common/constants.js';
import { ModulesContainer } from '@nestjs/core';
import type { OpenAPIObject } from '@nestjs/swagger';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { FOR_AGENTS, OPEN_TO_ALL, REQUIRED_SCOPE } from '../../src/platform/http/decorators.ts';
import { startApp, type TestApp } from './app.ts';
import { JOB_KINDS } from '../../src/changes/engine/records/job-requests.schema.ts';
import { MISSING } from '../../src/platform/http/openapi/examples.ts';
import { nameIn } from '../../src/platform/http/openapi/json-schema.ts';
import { PROJECT } from '../machine/build.ts';

type OperationObject = Partial<NonNullable<OpenAPIObject['paths'][string]['get']>>;

interface Operation {
  readonly route: string;
  readonly method: string;
  readonly responses: Record<
    string,
    { description: string; content?: Record<string, { schema: { properties?: object } }> }
  >;
  readonly parameters: { name: string; in: string; required?: boolean; schema?: object }[];
  readonly security: object[] | undefined;
  readonly requestBody: { content: Record<string, { schema: { oneOf?: object[] } }> } | undefined;
}

/** These do not return JSON, but Prometheus metrics, an event stream or files. */
const NOT_JSON = [
  'get /cli',
  'get /v1/events',
  'get /metrics',
  'get /v1/jobs/{id}/events',
  'get /v1/audit/export',
  'get /v1/reports/{id}/file',
];

const METHODS = ['get', 'post', 'patch', 'put', 'delete'];

const operationsOf = (document: OpenAPIObject): Operation[] =>
  Object.entries(document.paths).flatMap(([path, item]) =>
    Object.entries(item)
      .filter(([method]) => METHODS.includes(method))
      .map(([method, operation]) => {
        const { parameters, ...described } = operation as Omit<Operation, 'parameters'> & Partial<Operation>;
        return { ...described, parameters: parameters ?? [], route: `${method} ${path}`, method };
      }),
  );

interface Route {
  readonly route: string;
  readonly scope: unknown;
  readonly open: unknown;
  readonly agents: unknown;
}

const textOf = (path: unknown): string =>
  (typeof path === 'string' && path !== '/' ? `/${path}` : '').replace(/\/+/g, '/');

/** Every route of every controller, as Nest serves it. */
/** Includes inherited methods, because Nest serves those too. */
const namesOf = (prototype: object | null): string[] =>
  prototype === null || prototype === Object.prototype
    ? []
    : [...new Set([...Object.getOwnPropertyNames(prototype), ...namesOf(Object.getPrototypeOf(prototype) as object)])];

const routesOf = (app: TestApp): Route[] =>
  [...app.umpire.app.get(ModulesContainer).values()]
    .flatMap((module) => [...module.controllers.values()])
    .flatMap(({ metatype }) => {
      if (!metatype) return [];
      const prototype = metatype.prototype as Record<string, object>;
      const metadata = (key: string, handler: object): unknown =>
        Reflect.getMetadata(key, handler) ?? Reflect.getMetadata(key, metatype);
      return namesOf(prototype)
        .map((name) => prototype[name] as object)
        .filter(
          (handler) =>
            typeof handler === 'function' && Reflect.hasMetadata(PATH_METADATA, handler) && handler !== metatype,
        )
        .map((handler) => {
          const path =
            textOf(Reflect.getMetadata(PATH_METADATA, metatype)) + textOf(Reflect.getMetadata(PATH_METADATA, handler));
          const method = RequestMethod[Reflect.getMetadata(METHOD_METADATA, handler) as number]?.toLowerCase();
          return {
            route: `${method} ${path.replace(/:(\w+)/g, '{$1}')}`,
            scope: metadata(REQUIRED_SCOPE, handler),
            open: metadata(OPEN_TO_ALL, handler),
            agents: metadata(FOR_AGENTS, handler),
          };
        });
    });

/** For browsers, not programs: the way to the identity provider and back, and status pages, which need a key. */
const FOR_BROWSERS = ['get /session/callback', 'get /session/login', 'get /status', 'get /status/badge.svg'];
/** It checks the webhook's secret itself, and takes whatever a ticket system sends. */
const TICKETS = 'post /v1/webhooks/{id}/tickets';

describe('the OpenAPI document', () => {
  let app: TestApp;
  let document: OpenAPIObject;
  let operations: Operation[];
  let routes: Route[];

  beforeAll(async () => {
    app = await startApp();
    document = (await app.nobody.get('/openapi.json').expect(200)).body as OpenAPIObject;
    operations = operationsOf(document);
    routes = routesOf(app);
  });
  afterAll(() => app.close());

  const resolved = (
    schema: object | undefined,
  ): { oneOf?: object[]; anyOf?: object[]; properties?: object } | undefined =>
    schema && '$ref' in schema ? (document.components?.schemas?.[nameIn(String(schema.$ref))] as object) : schema;

  const idsOf = (all: { route: string }[]) => all.map(({ route }) => route).sort();

  it('has each route that is served, and no other', () => {
    expect([...idsOf(operations), ...FOR_BROWSERS].toSorted()).toEqual(idsOf(routes));
    expect(operations.length).toBeGreaterThan(15);
  });

  it('each route declares who may use it: a scope, node agents, or everybody', () => {
    const undecided = routes.filter(
      ({ scope, open, agents }) => [scope, open, agents].filter((said) => said !== undefined).length !== 1,
    );
    expect(idsOf(undecided)).toEqual([]);
  });

  it('only the health routes, the command, the way to sign in and routes with a secret of their own need no token', () => {
    const open = routes.filter((route) => route.open !== undefined);
    expect(idsOf(open)).toEqual([
      'delete /session',
      'get /cli',
      'get /healthz',
      'get /readyz',
      ...FOR_BROWSERS,
      'get /v1/sign-in',
      'post /session/by-link',
      TICKETS,
    ]);
    for (const { route } of open.filter((one) => !FOR_BROWSERS.includes(one.route)))
      expect(operations.find((operation) => operation.route === route)?.security).toEqual([]);
  });

  it('the token is optional only for metrics', () => {
    const optional = operations.filter(({ security = [] }) => security.some((one) => Object.keys(one).length === 0));
    expect(idsOf(optional)).toEqual(['get /metrics']);
  });

  it('the only route for agents is the one for their reports', () => {
    const forAgents = routes.filter(({ agents }) => agents !== undefined);
    expect(idsOf(forAgents)).toEqual(['post /v1/clusters/{id}/readings']);
    for (const { route } of forAgents)
      expect(operations.find((operation) => operation.route === route)?.security).toEqual([{ bearer: [] }]);
  });

  it('each route that needs a token says so, with its scope', () => {
    for (const { route, scope } of routes.filter((known) => known.scope !== undefined)) {
      const operation = operations.find((known) => known.route === route);
      expect(operation?.security, route).toContainEqual({ bearer: [] });
      expect(operation?.responses['401'], route).toBeDefined();
      expect(operation, route).toMatchObject({ 'x-scope': scope });
    }
    expect(document.components?.securitySchemes).toMatchObject({ bearer: { type: 'http', scheme: 'bearer' } });
  });

  it('each route documents its successful answer, with a schema', () => {
    for (const { route, responses } of operations) {
      const good = Object.entries(responses).filter(([status]) => status.startsWith('2'));
      expect(good.length, route).toBeGreaterThan(0);
      for (const [status, { description, content }] of good) {
        expect(description.length, `${route} ${status}`).toBeGreaterThan(5);
        const isBare = status === '204' || NOT_JSON.includes(route);
        if (!isBare) expect(Object.values(content ?? {})[0]?.schema, `${route} ${status}`).toBeDefined();
      }
    }
  });

  it('each error is an RFC 9457 problem', () => {
    for (const { route, responses } of operations) {
      expect(Object.keys(responses), route).toContain('default');
      const faults = Object.entries(responses).filter(([status]) => !status.startsWith('2'));
      for (const [status, { content }] of faults) {
        expect(content, `${route} ${status}`).toEqual({
          'application/problem+json': { schema: { $ref: '#/components/schemas/Problem' } },
        });
      }
    }
    expect(document.components?.schemas?.['Problem']).toMatchObject({
      type: 'object',
      required: expect.arrayContaining(['type', 'title', 'status', 'detail', 'code', 'requestId']) as string[],
    });
  });

  it('each POST takes an Idempotency-Key; each PATCH and DELETE requires If-Match and documents its errors', () => {
    for (const { route, method, parameters, responses } of operations) {
      const header = (name: string) =>
        parameters.filter((parameter) => parameter.in === 'header' && parameter.name.toLowerCase() === name);
      if (method === 'post') {
        expect(header('idempotency-key'), route).toEqual([expect.objectContaining({ required: false })]);
        expect(Object.keys(responses), route).toEqual(expect.arrayContaining(['409', '422']));
      }
      if (method === 'patch' || method === 'delete') {
        expect(header('if-match'), route).toEqual([expect.objectContaining({ required: true })]);
        expect(Object.keys(responses), route).toEqual(expect.arrayContaining(['412', '428']));
      }
    }
  });

  it('each body lists its fields and accepts no others', () => {
    for (const { route, requestBody } of operations.filter((one) => one.route !== TICKETS)) {
      const schema = resolved(requestBody?.content['application/json']?.schema);
      // A body with several variants is a union of closed objects.
      const kinds: object[] = schema?.oneOf ?? schema?.anyOf ?? (schema ? [schema] : []);
      for (const each of kinds)
        expect(resolved(each), route).toMatchObject({ type: 'object', additionalProperties: false });
    }
  });

  it('each list takes limit and cursor, and returns items and nextCursor', () => {
    const lists = operations.filter(({ method, responses }) => {
      const schema = resolved(Object.values(responses['200']?.content ?? {})[0]?.schema);
      return method === 'get' && schema?.properties !== undefined && 'nextCursor' in schema.properties;
    });
    expect(lists.length).toBeGreaterThanOrEqual(5);
    for (const { route, parameters } of lists) {
      const names = parameters.filter((parameter) => parameter.in === 'query').map(({ name }) => name);
      expect(names, route).toEqual(expect.arrayContaining(['limit', 'cursor']));
    }
  });

  it('every path parameter is described', () => {
    for (const { route, parameters } of operations) {
      const inPath = [...route.matchAll(/\{(\w+)\}/g)].map(([, name]) => name).sort();
      const described = parameters.filter((parameter) => parameter.in === 'path').map(({ name }) => name);
      expect(described.sort(), route).toEqual(inPath);
    }
  });

  it('names and explains each operation, under a noun that is explained too', () => {
    const nouns = document.tags?.map(({ name }) => name) ?? [];
    const ids = new Set<string>();
    for (const operation of operations) {
      const { operationId = '', tags, summary, description, route } = operation as Operation & OperationObject;
      expect(operationId, route).toMatch(/^[a-z][A-Za-z]+\.[a-z][A-Za-z]+$/);
      expect([tags, nouns.includes(tags?.[0] ?? '')], route).toEqual([operationId.split('.', 1), true]);
      expect(summary, route).toMatch(/^[A-Z].{7,}[^.]$/);
      expect(description, route).toMatch(/^[A-Z`].{20,}\.\n\n(Needs|Works)/);
      ids.add(operationId);
    }
    expect(ids.size).toBe(operations.length);
    expect(nouns.filter((noun) => ![...ids].some((id) => id.startsWith(`${noun}.`)))).toEqual([]);
  });

  it('has a named schema and an example without placeholders for each JSON request and answer', () => {
    for (const { route, requestBody, responses } of operations)
      for (const part of [requestBody, ...Object.values(responses)]) {
        const json: { schema: object; example?: unknown } | undefined = part?.content?.['application/json'];
        if (!json || NOT_JSON.includes(route)) continue;
        expect([Object.keys(json.schema), json.example === undefined], route).toEqual([['$ref'], false]);
        expect(JSON.stringify(json.example), route).not.toContain(`"${MISSING}"`);
      }
  });

  it('has example requests that the service does not refuse as malformed', async () => {
    for (const { route, method, requestBody } of operations) {
      const { example } = (requestBody?.content['application/json'] ?? {}) as { example?: object };
      if (!example || /freeze|readings/.test(route)) continue;
      const path = route.replace(/^\w+ /, '').replace('{rule}', 'vote_lost').replace('{certificates}', 'client');
      const { body } = await app.admin[method as 'post'](path.replace(/\{\w+\}/g, crypto.randomUUID())).send(example);
      expect(`${route} ${body.code}`).not.toMatch(/invalid_request|unknown_field|internal_error/);
    }
  });

  it('has the options of each kind of job', () => {
    expect(resolved({ $ref: 'NewJob' })?.anyOf).toHaveLength(JOB_KINDS.length);
    expect(resolved({ $ref: 'OffboardJob' })).toMatchObject({
      required: ['kind', 'clusterId'],
      properties: { options: { properties: { removePackages: { type: 'boolean' } } } },
    });
  });

  const fieldOf = (name: string, field: string): object | undefined =>
    resolved((resolved({ $ref: name })?.properties as Record<string, object> | undefined)?.[field]);

  it.each([
    ['Diagnosis', 'cause', 'node_down'],
    ['Diagnosis', 'reason', 'device_not_installed'],
    ['Alert', 'rule', 'vote_lost'],
    ['ClusterEvent', 'kind', 'split_brain'],
    ['AuditEvent', 'kind', 'customer.created'],
    ['Job', 'kind', 'onboard'],
    ['Finding', 'code', 'quorum_lost'],
    ['Problem', 'code', 'invalid_request'],
  ])('publishes %s.%s as a string with its known values', (name, field, value) => {
    expect(fieldOf(name, field)).toMatchObject({
      type: 'string',
      'x-extensible-enum': expect.arrayContaining([value]),
    });
    expect(fieldOf(name, field)).not.toHaveProperty('enum');
  });

  it.each([
    ['Vote', 'state'],
    ['Job', 'state'],
    ['Alert', 'severity'],
  ])('publishes %s.%s as a closed set', (name, field) => expect(fieldOf(name, field)).toHaveProperty('enum'));

  it('has only closed sets in requests, because Umpire refuses other values', () => {
    const spelledOut = (part: unknown): string =>
      JSON.stringify(part, (_key, value: object | null) => (value?.constructor === Object ? resolved(value) : value));
    for (const { route, parameters, requestBody } of operations)
      expect(spelledOut([parameters, requestBody]), route).not.toContain('x-extensible-enum');
  });

  it('passes the default rules of Redocly, with every example matching its schema', () => {
    const file = join(app.config.dataDirectory, 'openapi.json');
    writeFileSync(file, JSON.stringify(document));
    const env = { REDOCLY_TELEMETRY: 'off', REDOCLY_SUPPRESS_UPDATE_NOTICE: 'true' };
    const lint = [join(PROJECT, 'node_modules/@redocly/cli/bin/cli.js'), 'lint', '--format=json', file];
    const { totals, problems } = JSON.parse(spawnSync(process.execPath, lint, { env, encoding: 'utf8' }).stdout);
    expect(totals.errors).toBe(0);
    expect(problems.filter(({ ruleId }: { ruleId: string }) => ruleId.includes('example'))).toEqual([]);
  });

  it('has no dangling references', () => {
    const refs = [...JSON.stringify(document).matchAll(/"#\/components\/schemas\/([^"]+)"/g)].map(
      ([, name]) => name ?? '',
    );
    expect(refs.length).toBeGreaterThan(0);
    for (const name of new Set(refs)) expect(document.components?.schemas, name).toHaveProperty(name);
  });

  it('can be browsed, under a policy that lets its scripts run', async () => {
    const page = await app.nobody.get('/docs').expect(200);
    expect(page.headers['content-type']).toMatch(/^text\/html/);
    expect(page.text).not.toMatch(/<script>[^<]/);
    await app.nobody.get('/docs/swagger-ui-init.js').expect(200);
  });
});
