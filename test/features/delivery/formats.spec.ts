import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { forAllTests } from '../../runner/set-up.ts';
import { anyError } from '../../unit/any-finding.ts';
import { startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import { startApp } from '../app.ts';
import { found, HEALTHY, LOST, startAlertsApp } from '../alerts/alerts-app.ts';
import { ALLOWED, deliveriesOf, enqueue, registerAt, settled } from './receiver.ts';
import { answering, KEY, SERVICES } from './services.ts';

const PUBLIC_URL = 'https://umpire.example';
const NAME = '<!channel> @here *A* & [B](c) {{credential}} 🥐'.padEnd(100, 'ü');
const FORMATS = Object.keys(SERVICES) as (keyof typeof SERVICES)[];

const servers: WebServer[] = [];
const serve = async (): Promise<WebServer> => servers[servers.push(await startWebServer()) - 1]!;
const bodiesAt = (web: WebServer) => web.seen.map(({ body }) => JSON.parse(body));

const app = forAllTests(() => startAlertsApp(startApp, { config: { ...ALLOWED, publicUrl: PUBLIC_URL } }));
beforeAll(async () => {
  await app.admin.patch(`/v1/customers/${app.customerId}`).set('If-Match', '*').send({ name: NAME }).expect(200);
});
afterAll(() => Promise.all(servers.map((web) => web.close())));

describe('an incident from opening to resolving', () => {
  const at = {} as Record<(typeof FORMATS)[number] | 'template', { web: WebServer; id: string }>;
  let incident: { id: string; key: string };

  beforeAll(async () => {
    for (const format of FORMATS) {
      const web = await serve();
      const service = SERVICES[format];
      web.answer = answering(service);
      const credential = 'credential' in service ? service.credential : undefined;
      at[format] = {
        web,
        ...(await registerAt(app, web, { format, credential, url: `http://127.0.0.1:${web.port}${service.path}` })),
      };
    }
    const web = await serve();
    const template = {
      id: '{{key}}',
      what: '{{ action }}: {{customer}}',
      refs: '{{data.customer.externalRefs}}',
      n: [1],
    };
    const own = { format: 'template', credential: KEY, options: { template, header: 'X-Api-Key' } };
    at.template = { web, ...(await registerAt(app, web, own)) };

    // Waits for the deliveries, because a jump of the clock would end the lease of one that is under way.
    const pass = async (seconds?: number): Promise<void> => {
      await app.pass(seconds);
      for (const { id } of Object.values(at)) await settled(app, id);
    };
    await app.vote(LOST);
    await pass();
    [incident] = (await app.admin.get('/v1/incidents')).body.items;
    const long = Array.from({ length: 40 }, (_, node) =>
      anyError('node_offline', `n${node}`, '<&> @all 🥐\n'.repeat(900)),
    );
    const [{ address }] = (await app.admin.get(`/v1/clusters/${app.clusterId}`)).body.nodes;
    const stopped = anyError('corosync_down', address, 'A message.');
    await app.vote({ ...LOST, findings: [...found('quorum_lost'), stopped, ...long] });
    await pass();
    await pass(301);
    await app.vote(HEALTHY);
    await pass();
    await pass(61);
    for (const { id } of Object.values(at)) await app.admin.post(`/v1/webhooks/${id}/test`).expect(202);
  });

  it.each(FORMATS)('is accepted by %s, with a link and the remedy, whatever the names and findings', async (format) => {
    const { web, id } = at[format];
    const outcomes = (await settled(app, id)).map(({ event, state, attempts }) => `${event} ${state} ${attempts}`);
    expect(outcomes).toEqual(
      ['test', 'incident.resolved', 'incident.updated', 'incident.opened'].map((event) => `${event} delivered 1`),
    );
    const [opened, updated] = web.seen.map(({ body }) => body);
    for (const body of [opened, updated]) expect(body).toContain(`${PUBLIC_URL}/incidents/${incident.id}`);
    expect(opened).toContain('Bring back whatever is quickest');
    expect(updated).toContain('systemctl start corosync');
  });

  it('is one alert at PagerDuty', () => {
    expect(bodiesAt(at.pagerduty.web).slice(0, 3)).toMatchObject([
      {
        event_action: 'trigger',
        dedup_key: incident.key,
        payload: { severity: 'critical', source: 'duo', group: NAME },
      },
      { event_action: 'trigger', dedup_key: incident.key },
      { event_action: 'resolve', dedup_key: incident.key },
    ]);
  });

  it('is created, annotated and closed in Jira Service Management', () => {
    const paths = at.jira.web.seen.map(({ path }) => decodeURIComponent(path).replace(/^.*\/alerts|\?.*/g, ''));
    expect(paths.slice(0, 4)).toEqual(['', '', `/${incident.key}/notes`, `/${incident.key}/close`]);
    expect(bodiesAt(at.jira.web)[0]).toMatchObject({ alias: incident.key, priority: 'P1' });
  });

  it('rings a phone when it opens, and not when it is resolved', () => {
    const ntfy = bodiesAt(at.ntfy.web).slice(0, 3);
    expect(ntfy).toMatchObject([5, 5, 2].map((priority) => ({ priority, sequence_id: incident.id })));
    expect(bodiesAt(at.gotify.web).map(({ priority }) => priority)).toEqual([10, 10, 2, 4]);
  });

  it('fills a template without reading names as placeholders', () => {
    const { web } = at.template;
    expect(bodiesAt(web)[0]).toEqual({
      id: incident.key,
      what: `open: ${NAME}`,
      refs: [{ system: 'psa', id: '4711' }],
      n: [1],
    });
    expect(web.seen[0]?.headers['x-api-key']).toBe(KEY);
  });

  it('leaves reports to the chats', async () => {
    await enqueue(app, { event: 'report.ready' });
    expect((await settled(app, at.slack.id))[0]).toMatchObject({ event: 'report.ready', state: 'delivered' });
    expect((await deliveriesOf(app, `/v1/webhooks/${at.pagerduty.id}`))[0]?.event).toBe('test');
  });
});

describe('a receiver that rejects the format', () => {
  it('fails the delivery at once, and shows why until a message is accepted', async () => {
    const web = await serve();
    web.answer = answering(SERVICES.slack);
    const { id } = await registerAt(app, web, { url: `http://127.0.0.1:${web.port}${SERVICES.slack.path}` });
    const path = `/v1/webhooks/${id}`;
    const listed = async () =>
      (await app.admin.get('/v1/webhooks')).body.items.find((one: { id: string }) => one.id === id);
    await app.admin.post(`${path}/test`).expect(202);
    const [failed] = await settled(app, id);
    expect(failed).toMatchObject({ state: 'failed', attempts: 1, nextAttemptAt: null });
    expect((await listed()).lastFailure.message).toContain('rejected the format "umpire" with 400: invalid_payload');

    await app.admin.patch(path).set('If-Match', '*').send({ format: 'slack' }).expect(200);
    await app.admin.post(`${path}/deliveries/${failed?.id}/redeliver`).expect(202);
    expect((await settled(app, id))[0]?.state).toBe('delivered');
    expect(await listed()).not.toHaveProperty('lastFailure');
  });
});

describe('a credential', () => {
  it('is never shown, stored in plain text or logged, even if the receiver quotes it', async () => {
    const web = await serve();
    web.answer = (response, { body }) => void response.writeHead(400).end(body);
    const { id } = await registerAt(app, web, { format: 'pagerduty', credential: KEY });
    await app.admin.post(`/v1/webhooks/${id}/test`).expect(202);
    const shown = JSON.stringify([await settled(app, id), (await app.admin.get('/v1/webhooks')).body]);
    expect(shown).toContain('[credential]');
    expect(shown + app.logged() + app.stored().toString('latin1')).not.toContain(KEY);
  });

  it('does not follow the URL to another host', async () => {
    const web = await serve();
    const { id } = await registerAt(app, web, { format: 'gotify', credential: KEY });
    const change = (body: object) => app.admin.patch(`/v1/webhooks/${id}`).set('If-Match', '*').send(body);
    expect((await change({ url: `http://127.0.0.1:${web.port}/other` }).expect(200)).body.hasCredential).toBe(true);
    const url = `http://127.0.0.1:${(await serve()).port}/`;
    expect((await change({ url }).expect(400)).body).toMatchObject({
      detail: expect.stringContaining('Enter the key or token again'),
      findings: [{ params: { field: 'credential' } }],
    });
    await change({ format: 'template', options: { template: {} } }).expect(400);
    await change({ url, credential: 'another', format: 'template', options: { template: {} } }).expect(200);
    await change({ options: { template: { text: '{{credential}}' } } }).expect(400);
  });
});

it.each([
  [{ format: 'pagerduty' }, 'needs a credential: the integration key'],
  [{ format: 'pagerduty', credential: 'short' }, '32 characters'],
  [{ format: 'slack', credential: KEY }, 'takes no credential'],
  [{ format: 'slack', options: { group: 'Users' } }, 'has no option "group"'],
  [{ format: 'zammad', credential: KEY, options: { group: 'Users' } }, 'needs the option "requester"'],
  [{ format: 'template', options: { template: { text: '{{titel}}' } } }, 'unknown placeholder {{titel}}'],
  [{ format: 'template', options: { template: 'text' } }, 'must be a JSON object'],
  [{ options: { header: 'Host' } }, 'must be a header such as'],
  [{ format: 'ntfy' }, 'must end with the topic'],
])('refuses the webhook %j', async (body, cause) => {
  const url = `http://127.0.0.1:${servers[0]?.port}/`;
  const answer = await app.admin
    .post('/v1/webhooks')
    .send({ name: 'noc', url, ...body })
    .expect(400);
  expect(answer.body.detail + JSON.stringify(answer.body.findings ?? '')).toContain(cause);
});
