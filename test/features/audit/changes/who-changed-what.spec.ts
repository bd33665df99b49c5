import { parse } from 'csv-parse/sync';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { AuditEvent } from '../../../../client/umpire.ts';
import { iso, SECOND_MS } from '../../../../src/kernel/time.ts';
import { ROUTES } from '../../access/route-table.ts';
import type { Agent } from '../../app.ts';
import { created } from '../../changes/jobs-app.ts';
import { onEachDatabase } from '../../each-database.ts';
import { fileOf, type JsonReport } from '../../reports/reports-app.ts';
import { exported } from '../filled-log.ts';
import { CUSTOMERS, PRIVATE, PROVIDERS, startStage, type Call, type Customer, type Stage } from './call.ts';
import { RECORD_CALLS } from './record-calls.ts';
import { WORK_CALLS } from './work-calls.ts';

const CALLS = [...RECORD_CALLS, ...WORK_CALLS];

/** The writing routes that have no call, by the reason for that. */
const WITHOUT_CALL: Readonly<Record<string, readonly string[]>> = {
  'they only read hosts, or show a plan': [
    'post /v1/host-keys/scan',
    'post /v1/clusters/discovery',
    'post /v1/onboardings/preview',
    'post /v1/waiting-clusters/check',
    'post /v1/clusters/{id}/conformance',
    'post /v1/arbiters/{id}/conformance',
  ],
  'it only reads the audit log': ['post /v1/audit/check'],
  'they sign in or out, which changes no record': ['post /session', 'post /session/by-link', 'delete /session'],
  'only a node’s agent or a ticket system can call them': [
    'post /v1/clusters/{id}/readings',
    'post /v1/webhooks/{id}/tickets',
  ],
};

type Line = Readonly<Record<string, string>>;

/** What is made for one customer, or for the provider. */
interface Papers {
  readonly rows: readonly Line[];
  readonly exported: readonly Line[];
  readonly text: string;
}

onEachDatabase('who changed what (invariants 51 and 54)', (start) => {
  let stage: Stage;
  const sent = new Map<Call, { at: string; refusal: string | null }>();
  const papers = new Map<Customer | 'provider', Papers>();

  const send = async (one: Call): Promise<string | null> => {
    const [method = '', row] = [one.route.split(' ')[0], ROUTES[one.route]];
    const body = typeof one.body === 'function' ? one.body(stage) : (one.body ?? row?.body?.(stage.ours));
    const request = stage.anna[method as 'post'](one.at?.(stage) ?? row?.at(stage.ours) ?? '');
    const answer = await request.set('If-Match', '*').send(body);
    stage.made[one.route] = answer.body?.id;
    return answer.status < 300 ? null : answer.text;
  };

  const papersOf = async (agent: Agent, period: object, customerId?: string): Promise<Papers> => {
    const id = await created(agent, '/v1/reports', { kind: 'changes', format: 'json', customerId, ...period }, 202);
    await stage.tick('reports');
    const report = (await fileOf(agent, `/v1/reports/${id}`)).bytes.toString();
    const filter = customerId ? `&customerId=${customerId}` : '';
    const [csv, ...others] = [
      await exported(agent, `format=csv${filter}`),
      await exported(agent, `format=cef${filter}`),
      await exported(agent, `format=ndjson${filter}`),
    ];
    return {
      rows: (JSON.parse(report) as JsonReport).tables['configuration'] as Line[],
      exported: parse<Line>(csv, { columns: true, bom: true }),
      text: [report, csv, ...others].join(),
    };
  };

  const idsOfCustomers = () => ({
    Aurora: stage.ours.customerId,
    Borealis: stage.theirs.customerId,
    Cirrus: stage.cirrus.customerId,
  });

  beforeAll(async () => {
    stage = await startStage(start);
    const from = iso(stage.clock.now());
    for (const one of CALLS) {
      await one.first?.(stage);
      // So that its time identifies each call.
      stage.clock.advance(SECOND_MS);
      sent.set(one, { at: iso(stage.clock.now()), refusal: await send(one) });
      stage.clock.advance(SECOND_MS);
    }
    const period = { from, to: iso(stage.clock.now()) };
    papers.set('provider', await papersOf(stage.admin, period));
    for (const name of CUSTOMERS) papers.set(name, await papersOf(stage.admin, period, idsOfCustomers()[name]));
  }, 300_000);
  afterAll(() => stage.close());

  it('is tried with every writing route', async () => {
    const { paths } = (await stage.nobody.get('/openapi.json').expect(200)).body as { paths: Record<string, object> };
    const writing = Object.entries(paths).flatMap(([path, operations]) =>
      Object.keys(operations).flatMap((method) => (method === 'get' ? [] : `${method} ${path}`)),
    );
    const tried = new Set(CALLS.map(({ route }) => route));
    expect([...tried, ...Object.values(WITHOUT_CALL).flat()].toSorted()).toEqual(writing.toSorted());
  });

  it.each(CALLS.map((one) => [one.route, one.kind, one] as const))('%s leaves %s', (_, kind, one) => {
    const { at, refusal } = sent.get(one) ?? expect.fail('not sent');
    expect(refusal).toBeNull();
    const concerned: readonly string[] = ['provider', ...(one.concerns ?? ['Aurora'])];
    for (const [reader, { rows, exported: lines }] of papers) {
      const row = rows.find((line) => line['at'] === at && line['what'] === kind);
      const event = lines.find((line) => line['at'] === at && line['kind'] === kind);
      const isConcerned = concerned.includes(reader);
      expect([reader, row !== undefined, event !== undefined]).toEqual([reader, isConcerned, isConcerned]);
      if (!isConcerned) continue;
      expect(row).toMatchObject({ by: 'Anna', address: '127.0.0.1' });
      for (const part of one.shows) expect(row?.['values'], reader).toContain(part);
    }
  });

  it('has both values in the export, and the same text in the API as in the report', async () => {
    const isPort = (line: Line): boolean => line['kind'] === 'node.changed';
    const { values } = JSON.parse(papers.get('Aurora')?.exported.find(isPort)?.['data'] ?? '');
    expect(values).toEqual({ sshPort: { from: 22, to: 2222 } });
    const { body } = await stage.admin.get('/v1/audit/events?kind=node.changed').expect(200);
    expect((body.items as AuditEvent[]).at(-1)?.details).toEqual([
      { field: 'address', text: 'aurora-1.example' },
      { field: 'sshPort', text: '22 → 2222', label: { en: 'SSH port', de: 'SSH-Port', fr: 'Port SSH' } },
    ]);
  });

  it('never has a secret or a note', () => {
    expect(papers.get('provider')?.text).not.toContain(PRIVATE);
  });

  it.each(CUSTOMERS)('tells %s nothing of other customers, and none of the provider’s words', (name) => {
    const things = { Aurora: stage.ours, Borealis: stage.theirs, Cirrus: stage.cirrus };
    const others = CUSTOMERS.filter((other) => other !== name).flatMap((other) => [
      other.toLowerCase(),
      ...Object.entries(things[other]).flatMap(([key, id]) => (/^(arbiter|credential)Id$/.test(key) ? [] : id)),
    ]);
    const text = papers.get(name)?.text.toLowerCase() ?? '';
    expect([PROVIDERS, ...others].filter((word) => text.includes(word))).toEqual([]);
    expect(papers.get('provider')?.text).toContain(PROVIDERS);
  });

  it('lists for a customer exactly what it exports, page by page, and proves the provider’s events too', async () => {
    const { agent } = await stage.tokenFor({ scopes: ['read'], customerId: stage.ours.customerId });
    const listed: AuditEvent[] = [];
    for (let cursor = ''; ;) {
      const { body } = await agent.get(`/v1/audit/events?limit=7${cursor}`).expect(200);
      listed.push(...body.items);
      if (body.nextCursor === null) break;
      cursor = `&cursor=${body.nextCursor}`;
    }
    const own = parse<Line>(await exported(agent, 'format=csv'), { columns: true, bom: true });
    expect(listed.map(({ id }) => id).toReversed()).toEqual(own.map((line) => line['id']));
    expect(JSON.stringify(listed)).not.toContain(PROVIDERS);
    const rule = listed.find(({ kind, customerId }) => kind === 'alert-rule.set' && customerId === null);
    await agent.get(`/v1/audit/proofs/inclusion?eventId=${rule?.id}`).expect(200);
    const [backup] = (await stage.admin.get('/v1/audit/events?kind=backup.requested').expect(200)).body.items;
    await agent.get(`/v1/audit/proofs/inclusion?eventId=${backup.id}`).expect(404);
  });

  it('gives a customer’s own token what the provider exports for it, and a later customer none of it', async () => {
    const { agent } = await stage.tokenFor({ scopes: ['read'], customerId: stage.ours.customerId });
    const idsIn = (lines: readonly Line[] = []) => lines.map((line) => line['id']);
    const own = parse<Line>(await exported(agent, 'format=csv'), { columns: true, bom: true });
    expect(idsIn(own)).toEqual(expect.arrayContaining(idsIn(papers.get('Aurora')?.exported)));
    const late = await exported(stage.admin, `format=csv&customerId=${await stage.customer('Late')}`);
    expect(parse<Line>(late, { columns: true, bom: true })).toMatchObject([{ kind: 'customer.created' }]);
  });
});
