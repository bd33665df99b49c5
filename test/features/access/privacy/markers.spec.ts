import { Worker } from 'node:worker_threads';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { HOUR_MS, iso, MINUTE_MS, plus } from '../../../../src/kernel/time.ts';
import { Mailer } from '../../../../src/platform/mail/mailer.ts';
import { WebhookSender } from '../../../../src/platform/webhook/webhook-sender.ts';
import { REPORT_FORMATS, REPORT_KINDS } from '../../../../src/reports/rules/report-kind.ts';
import { startApp, TestClock, type Agent, type TestApp } from '../../app.ts';
import { created, FINGERPRINT as hostKeyFingerprint, startJobsApp } from '../../changes/jobs-app.ts';
import { apply, exported } from '../../fleet-file/fleet.ts';
import { TestIssuer } from '../issuer.ts';
import { SCOPES, startWorld, type Things, type World } from '../world.ts';
import { fetchAll, textAt, type Texts } from './fetch-all.ts';
import { freeTextFields, NOT_PRIVATE, type Document } from './free-text.ts';

/** The fields that have a marker. A marker is one word that names its field by its place here. */
const planted: string[] = [];
const MARKER = /\bplanted(\d+)x/gi;

const markerFor = (field: string): string => `planted${planted.push(field) - 1}x`;

/** Each field whose marker is in one of the texts, with the first place. */
const fieldsIn = (texts: Texts): Record<string, string> =>
  Object.fromEntries(
    texts
      .flatMap(([where, text]) => [...text.matchAll(MARKER)].map(([, index]) => [planted[Number(index)], where]))
      .toReversed(),
  );

/** Sends a request with markers. @param body gets the marker for a field of this route */
const plant = async (
  agent: Agent,
  route: string,
  id: string,
  body: (marker: (field: string) => string) => object,
): Promise<string> => {
  const [method = '', template = ''] = route.split(' ');
  const request = agent[method as 'post'](template.replace('{id}', id));
  if (method === 'patch') void request.set('If-Match', '*');
  const answer = await request.send(body((field) => markerFor(`${route} ${field}`)));
  expect(answer.status, `${route}: ${answer.text}`).toBeLessThan(300);
  return (answer.body as { id: string }).id;
};

/** Between them, these formats take all options. The first request and the change each get markers of their own. */
const plantWebhooks = async ({ admin, ours: { customerId } }: World): Promise<void> => {
  const formats: Record<string, (marker: (field: string) => string) => object> = {
    zammad: (marker) => ({ group: marker('options.group'), requester: `${marker('options.requester')}@msp.example` }),
    template: (marker) => ({ header: marker('options.header'), template: { text: marker('options.template') } }),
  };
  for (const [format, options] of Object.entries(formats)) {
    const body = (marker: (field: string) => string) => ({
      name: marker('name'),
      url: `https://203.0.114.9/${marker('url')}`,
      credential: marker('credential'),
      options: options(marker),
    });
    const id = await plant(admin, 'post /v1/webhooks', '', (marker) => ({ format, customerId, ...body(marker) }));
    await plant(admin, 'patch /v1/webhooks/{id}', id, body);
    await plant(admin, 'post /v1/fleet/apply', '', (marker) => {
      const { options: given, ...webhook } = body((field) => marker(`fleet.webhooks.${field}`));
      const asText = { ...given, ...('template' in given && { template: JSON.stringify(given.template) }) };
      return { fleet: { webhooks: [{ ...webhook, format, customer: customerId, options: asText }] } };
    });
  }
};

const plantTags = async ({ admin, ours: { customerId, clusterId, arbiterId, credentialId } }: World): Promise<void> => {
  const nodes = [1, 2].map((number) => ({ address: `tagged-${number}.example`, credentialId, hostKeyFingerprint }));
  const cluster = { customerId, arbiterId, name: 'tagged', kind: 'corosync', nodes };
  await plant(admin, 'post /v1/clusters', '', (marker) => ({ ...cluster, tags: [marker('tags')] }));
  const tags = [markerFor('post /v1/fleet/apply fleet.customers.clusters.tags')];
  const fleet = await exported(admin);
  for (const own of fleet.customers?.flatMap(({ clusters = [] }) => clusters) ?? [])
    if (own.name === 'aurora-cluster') Object.assign(own, { tags });
  await apply(admin, { customers: fleet.customers });
  const tag = markerFor('post /v1/campaigns selector.tag');
  await plant(admin, 'patch /v1/clusters/{id}', clusterId, (marker) => ({ tags: [...tags, tag, marker('tags')] }));
  const rotation = { kind: 'rotation', selector: { tag } };
  await plant(admin, 'post /v1/campaigns', '', (marker) => ({ ...rotation, reason: marker('reason') }));
};

const plantEverywhere = async (world: World): Promise<string> => {
  const { admin, clock, ours } = world;
  const { customerId, clusterId, arbiterId } = ours;
  const reason = (marker: (field: string) => string) => ({ reason: marker('reason') });
  const otherId = await plant(admin, 'post /v1/customers', '', (marker) => ({ name: 'New', notes: marker('notes') }));
  await plant(admin, 'patch /v1/customers/{id}', customerId, (marker) => ({ notes: marker('notes') }));
  await plant(admin, 'post /v1/refused-subjects', '', (marker) => ({ subject: marker('subject'), ...reason(marker) }));
  await plant(admin, 'patch /v1/incidents/{id}', ours.incidentId, (marker) => ({ note: marker('note') }));
  await plant(admin, 'post /v1/approvals/{id}/reject', ours.approvalId, reason);
  await plantWebhooks(world);
  await plantTags(world);
  const weekly = { cron: '30 2 * * 6', timeZone: 'UTC', durationMinutes: 120 };
  for (const subject of [{ clusterId }, { customerId }, { arbiterId }]) {
    await plant(admin, 'post /v1/rotation-schedules', '', (marker) => ({ ...subject, ...weekly, ...reason(marker) }));
    const planWindow = (inMs: number) =>
      plant(admin, 'post /v1/maintenance-windows', '', (marker) => ({
        ...subject,
        from: iso(plus(clock.now(), inMs)),
        to: iso(plus(clock.now(), inMs + HOUR_MS)),
        ...reason(marker),
      }));
    await planWindow(24 * HOUR_MS);
    // One is ended, and one is cancelled. The customer can do that to its own.
    const agent = 'arbiterId' in subject ? admin : world.customers.operate;
    for (const inMs of [-MINUTE_MS, 3 * HOUR_MS])
      await agent
        .delete(`/v1/maintenance-windows/${await planWindow(inMs)}`)
        .set('If-Match', '*')
        .expect(204);
  }
  const period = { from: iso(plus(clock.now(), 48 * HOUR_MS)), to: iso(plus(clock.now(), 49 * HOUR_MS)) };
  await plant(admin, 'post /v1/fleet/apply', '', (marker) => ({
    fleet: {
      maintenanceWindows: [{ cluster: clusterId, ...period, reason: marker('fleet.maintenanceWindows.reason') }],
      rotationSchedules: [{ customer: otherId, ...weekly, reason: marker('fleet.rotationSchedules.reason') }],
    },
  }));
  await plant(admin, 'post /v1/freeze', '', reason);
  return otherId;
};

/** What mail recipients and webhooks are sent from now on. No connection is made. */
const catchMessages = (): Texts => {
  const sent: Texts = [];
  vi.spyOn(Mailer.prototype, 'send').mockImplementation(({ to, subject, text, attachments = [] }) => {
    sent.push([to, [subject, text, ...attachments.map(({ bytes }) => Buffer.from(bytes).toString())].join('\n')]);
    return Promise.resolve({ kind: 'taken', reply: '250 ok' });
  });
  vi.spyOn(WebhookSender.prototype, 'send').mockImplementation((target, { body }) => {
    sent.push([target.url.href, body]);
    return Promise.resolve({ kind: 'answered', status: 200, body: '' } as never);
  });
  return sent;
};

/** Lets alerts open, change and end, and sends their messages. */
const passMinutes = async (app: TestApp, minutes: number): Promise<void> => {
  for (let minute = 0; minute < minutes; minute += 2) {
    app.clock.advance(2 * MINUTE_MS);
    await app.tick('evaluate-alerts', 'update-incidents', 'deliver-notices');
  }
};

describe('a customer never gets the provider’s words (invariant 51)', () => {
  let issuer: TestIssuer;
  let world: World;
  let newcomer: Agent;

  beforeAll(async () => {
    const clock = new TestClock();
    issuer = await TestIssuer.start(clock);
    world = await startWorld((options) => startApp({ clock, config: { ...options?.config, oidc: issuer.config([]) } }));
    newcomer = (await world.tokenFor({ scopes: ['read'], customerId: await plantEverywhere(world) })).agent;
  });
  afterAll(async () => {
    await world.close();
    await issuer.close();
  });

  const fetchAsCustomer = async (): Promise<Texts> => {
    const texts: Texts = [];
    for (const scope of SCOPES) texts.push(...(await fetchAll(world.customers[scope], world.ours)));
    return texts;
  };

  it('from a reading route, with any scope', async () => {
    const ofIncident = await fetchAll(world.customers.read, world.ours);
    // It replaces the note on the incident.
    await plant(world.admin, 'patch /v1/alerts/{id}', world.ours.alertId, (marker) => ({ note: marker('note') }));
    const texts = [...ofIncident, ...(await fetchAsCustomer()), ...(await fetchAll(newcomer, world.absent))];
    expect(fieldsIn(texts)).toEqual({});
    const streamed = new Set(texts.flatMap(([, text]) => text.match(/(?<=^event: )\w+/gm) ?? []));
    expect([...streamed]).toEqual(expect.arrayContaining(['audit', 'alert', 'incident', 'approval', 'freeze']));
  });

  it('although each field of free text has a marker, or a reason to have none', async () => {
    const fields = freeTextFields((await world.nobody.get('/openapi.json').expect(200)).body as Document);
    const exceptions = Object.entries(NOT_PRIVATE);
    const secret = fields.filter((field) => !exceptions.some(([, names]) => names.test(field)));
    expect(secret.toSorted()).toEqual([...new Set(planted)].toSorted());
    expect(exceptions.filter(([, names]) => !fields.some((field) => names.test(field)))).toEqual([]);
  });

  it('although the provider finds them in the same way', async () => {
    const found = Object.keys(fieldsIn(await fetchAll(world.admin, world.ours)));
    // The others are secrets, or have been replaced.
    const stored = planted.filter((field) => !/^post \/v1\/webhooks|(url|credential)$|incidents/.test(field));
    expect(found).toEqual(expect.arrayContaining(stored));
  });

  it('by searching for them', async () => {
    const search = (words: string) => world.customers.read.get(`/v1/search?q=${words}`).expect(200);
    for (const index of planted.keys()) expect((await search(`planted${index}x`)).body.items).toEqual([]);
  });

  it('by selecting clusters with a tag, or comparing them with a fleet file', async () => {
    const { admin } = world.customers;
    const { clusterId } = world.ours;
    const { tags } = (await world.admin.get(`/v1/clusters/${clusterId}`)).body as { tags: string[] };
    for (const query of [{ tag: tags[0] }, { filter: `tag:${tags[0]}` }])
      expect((await admin.get('/v1/clusters').query(query).expect(200)).body.items).toEqual([]);
    const campaign = { kind: 'rotation', reason: 'a test', selector: { tag: tags[0] }, dryRun: true };
    await admin.post('/v1/campaigns').send(campaign).expect(403);
    await admin.patch(`/v1/clusters/${clusterId}`).set('If-Match', '*').send({ tags }).expect(403);
    const { customers = [] } = await exported(admin);
    for (const own of customers.flatMap(({ clusters = [] }) => clusters)) Object.assign(own, { tags });
    const { status, text } = await admin.post('/v1/fleet/apply').send({ fleet: { customers }, dryRun: true });
    expect([status, text]).toEqual([403, expect.stringContaining('Only the provider can use tags')]);
  });

  it('from the answer to a change, or from a refusal', async () => {
    const { clusterId, alertId, incidentId, customerId, credentialId } = world.ours;
    const { admin } = world.customers;
    const texts: Texts = [];
    for (const path of [`/v1/alerts/${alertId}`, `/v1/incidents/${incidentId}`])
      texts.push([path, (await admin.patch(path).set('If-Match', '*').send({ taken: true }).expect(200)).text]);
    const renaming = admin.patch(`/v1/customers/${customerId}`).set('If-Match', '*');
    texts.push(['a new name', (await renaming.send({ name: 'Aurora' }).expect(200)).text]);
    for (const path of ['/v1/jobs', `/v1/ssh-credentials/${credentialId}/rotation`]) {
      const { body, text } = await admin
        .post(path)
        .send(path === '/v1/jobs' ? { kind: 'rotate', clusterId } : undefined);
      expect(body, path).toMatchObject({ code: 'service_frozen' });
      texts.push([path, text]);
    }
    expect(fieldsIn(texts)).toEqual({});
  });

  it('from its status page', async () => {
    const { body } = await world.admin.post(`/v1/customers/${world.ours.customerId}/status-page`).expect(201);
    const links = Object.values(body as Record<string, string>).map((link) => new URL(link, world.url));
    const texts: Texts = [];
    for (const { pathname, search } of links)
      texts.push([pathname, await textAt(world.nobody.get(pathname + search).expect(200))]);
    expect(texts.join()).toContain('aurora-cluster');
    expect(fieldsIn(texts)).toEqual({});
  });

  it('from a report of any kind and format, even if the provider has asked for it', async () => {
    const { admin, clock, customers, ours } = world;
    // A PDF file has only the numbers of glyphs, so search what its thread is given to draw.
    using drawing = vi.spyOn(Worker.prototype, 'postMessage');
    clock.advance(MINUTE_MS);
    const period = { customerId: ours.customerId, from: iso(plus(clock.now(), -24 * HOUR_MS)), to: iso(clock.now()) };
    const texts: Texts = [];
    for (const kind of REPORT_KINDS)
      for (const format of REPORT_FORMATS) {
        const id = await created(admin, '/v1/reports', { kind, format, ...period }, 202);
        await world.tick('reports');
        texts.push([`${kind}.${format}`, await textAt(customers.report.get(`/v1/reports/${id}/file`).expect(200))]);
      }
    const drawn = JSON.stringify(drawing.mock.calls);
    expect(drawn).toContain('Maintenance planned');
    expect(fieldsIn([...texts, ['a PDF file', drawn]])).toEqual({});
  });

  it('from a job that a change freeze has stopped, or in a mail or webhook about it', async () => {
    const app = await startJobsApp({ app: { config: { smtp: world.config.smtp } } });
    onTestFinished(() => app.close());
    const { admin, customerId, clusterId, hosts } = app;
    const sent = catchMessages();
    const { agent } = await app.tokenFor({ scopes: ['admin'], customerId });
    await created(agent, '/v1/mail-recipients', { address: 'boss@customer.example' });
    await created(agent, '/v1/webhooks', { name: 'own', url: 'https://203.0.114.8/' });
    const begun = Promise.withResolvers<void>();
    hosts.before('start-qdevice.sh', () => {
      begun.resolve();
      return new Promise(() => undefined);
    });
    const jobId = await app.onboard();
    await begun.promise;
    await plant(admin, 'post /v1/freeze', '', (marker) => ({ reason: marker('reason') }));
    await app.until(jobId, 'frozen');
    const untilAllHave = async (words: RegExp): Promise<void> => {
      await passMinutes(app, 20);
      const receivers = () => new Set(sent.filter(([, text]) => words.test(text)).map(([to]) => to));
      await expect.poll(() => receivers().size).toBe(2);
    };
    await untilAllHave(/job/);
    for (const kind of ['incidents', 'alerts']) {
      const [{ id }] = (await agent.get(`/v1/${kind}`).expect(200)).body.items;
      await plant(admin, `patch /v1/${kind}/{id}`, id, (marker) => ({ note: marker('note') }));
    }
    const things: Things = { ...world.absent, customerId, clusterId, jobId };
    const whileFrozen = await fetchAll(agent, things);
    await admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
    await admin.post(`/v1/jobs/${jobId}/abandon`).expect(200);
    await untilAllHave(/resolved/i);
    expect(sent.join()).toContain('service_frozen');
    expect(fieldsIn([...sent, ...whileFrozen, ...(await fetchAll(agent, things))])).toEqual({});
  });
});
