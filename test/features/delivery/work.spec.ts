import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { AuditStore } from '../../../src/audit/audit.store.ts';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { Steps } from '../../../src/changes/engine/steps.ts';
import { webhookMessage } from '../../../src/delivery/messages.schema.ts';
import { QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { THE_SERVICE } from '../../../src/kernel/actor.ts';
import { info } from '../../../src/kernel/finding.ts';
import { NOTICE_EVENTS, WORK_EVENTS } from '../../../src/kernel/notice.ts';
import { insertRows } from '../../../src/platform/database/rows.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { startAlertsApp } from '../alerts/alerts-app.ts';
import { Timeline } from '../alerts/timeline.ts';
import { stopped } from '../alerts/troubled-votes.ts';
import { startApp, type TestApp } from '../app.ts';
import { startCampaignApp } from '../campaigns/campaign-app.ts';
import { created, eventually, startJobsApp, startOnboardedApp } from '../changes/jobs-app.ts';
import { ANNA, Restrictable } from '../changes/restrictable.ts';
import { onEachDatabase } from '../each-database.ts';
import { addressOf } from '../fake-cluster.ts';
import { refusing } from '../fake-hosts.ts';
import { keyOfNode, requestsOf, startUnregistered } from '../onboardings/onboardings-app.ts';
import { patch, shown } from '../records/requests.ts';
import { GRANT, RELEASE, storeLock } from '../stored-locks.ts';
import { jobRow } from '../stored-rows.ts';
import { ALLOWED, registerAt, settled } from './receiver.ts';

const WISHES = { app: { config: ALLOWED } };

afterEach(() => void vi.restoreAllMocks());

const closing = <App extends TestApp>(app: App): App => {
  onTestFinished(() => app.close());
  return app;
};

/** @returns what reads the messages so far, oldest first. Each must match the schema of the API document */
const subscribe = async (app: TestApp, asked: object = {}) => {
  const web = await startWebServer();
  onTestFinished(() => web.close());
  const { id } = await registerAt(app, web, { events: WORK_EVENTS, ...asked });
  return async () => {
    await settled(app, id);
    const messages = web.seen.map(({ body }) => JSON.parse(body));
    for (const message of messages) webhookMessage.parse(message);
    return messages.toSorted((a, b) => a.sequence - b.sequence);
  };
};

onEachDatabase('webhooks for work', (start) => {
  it('tell of a rotation and its certificates, but only those who have asked and may know (invariant 51)', async () => {
    const app = closing(await startOnboardedApp({ start, ...WISHES }));
    const all = await subscribe(app);
    const own = await subscribe(app, { customerId: app.customerId });
    const stranger = await subscribe(app, { customerId: await app.customer('Stranger') });
    const unasked = await subscribe(app, { events: undefined });
    const { id: jobId } = await app.ended(await app.rotate());
    const names = { customer: { id: app.customerId }, cluster: { id: app.clusterId }, arbiter: { name: 'north' } };
    const renewed = { type: 'certificate.renewed', data: { jobId, purpose: 'client', ...names } };
    const messages = await all();
    expect(messages).toMatchObject([
      { type: 'job.ended', data: { jobId, kind: 'rotate', state: 'done', findingCode: null, ...names } },
      renewed,
      renewed,
    ]);
    const { items } = await shown(app.admin, '/v1/certificates?state=installed');
    for (const { certificateId: id, serial, notAfter } of messages.slice(1).map(({ data }) => data))
      expect(items).toContainEqual(expect.objectContaining({ id, serial, notAfter }));
    expect((await own()).map(({ data }) => data)).toEqual(messages.map(({ data }) => ({ ...data, arbiter: null })));
    expect([await stranger(), await unasked()]).toEqual([[], []]);
  });

  it('tell of each state of a reboot lock, and of its jobs only if they freeze', async () => {
    const app = closing(await startAlertsApp(start, WISHES.app));
    const all = await subscribe(app);
    const stranger = await subscribe(app, { customerId: await app.customer('Stranger') });
    const unasked = await subscribe(app, { events: undefined });
    const failing = await storeLock(app, app.clusterId, 0, { owner: 'ansible' });
    for (const state of ['done', 'undone', 'frozen'] as const) {
      const data = { jobId: await failing.job('drain-node', state), jobKind: 'drain-node', state, finding: null };
      const audit = app.umpire.app.get(AuditStore, { strict: false });
      await app.database.write((tx) => audit.record(tx, THE_SERVICE, app.customerId, { kind: 'job.ended', data }));
    }
    await failing.change({ state: 'returning', failure: [info('lock_withdrawn', 'duo-1')] }, { state: 'failed' });
    const lock = await storeLock(app, app.clusterId, 1);
    await lock.change(GRANT, { findings: [] }, ...RELEASE);
    const messages = await all();
    expect(messages.map(({ type, data }) => `${type} ${data.state}`)).toEqual([
      'reboot-lock.changed draining',
      'job.ended frozen',
      ...['returning', 'failed', 'draining', 'granted', 'returning', 'released'].map(
        (state) => `reboot-lock.changed ${state}`,
      ),
    ]);
    expect(messages[3].data).toMatchObject({
      lockId: failing.id,
      nodeName: 'duo-1.example',
      owner: 'ansible',
      findingCode: 'lock_withdrawn',
      cluster: { name: 'duo' },
    });
    expect([await stranger(), await unasked()]).toEqual([[], []]);
  });

  it.each([
    [false, ['job.ended onboard', 'onboarding.done']],
    [true, ['job.ended onboard', 'job.ended restrict', 'onboarding.done']],
  ])('tell of an onboarding once, after its last job (restricted: %s)', async (restricted, expected) => {
    const app = closing(await startUnregistered({ start, ...WISHES }));
    const permits = new Restrictable(app);
    await permits.trust(ANNA);
    await permits.signScripts();
    const messages = await subscribe(app);
    const { create, next, approve, get } = requestsOf(app.admin);
    const login = { nodes: [{ address: addressOf(1) }], user: 'umpire', hostKeys: [keyOfNode(1), keyOfNode(2)] };
    const begun = await create({ customer: 'ACME', ...login, restricted });
    await approve(await next(begun));
    const { clusterId } = await eventually(
      () => get(begun),
      ({ stage }) => stage === 'done',
    );
    const got = await messages();
    expect(got.map(({ type, data }) => `${type} ${data.kind ?? ''}`.trim())).toEqual(expected);
    expect(got.at(-1).data).toMatchObject({ onboardingId: begun.id, cluster: { id: clusterId } });
  });

  it('tell of a campaign that stops, is aborted or is done', async () => {
    const app = closing(await startCampaignApp(() => start({ config: ALLOWED })));
    const messages = await subscribe(app, { events: ['campaign.ended'] });
    const ofCustomer = await subscribe(app, { customerId: app.customerIds[0], events: ['campaign.ended'] });
    const selector = { clusterIds: app.clusterIds.slice(0, 1) };
    const failing = await app.start({ selector });
    await app.end(0, 'undone');
    const { stoppedBecause } = await app.until(failing, ({ state }) => state === 'stopped');
    await app.admin.post(`/v1/campaigns/${failing}/abort`).expect(200);
    const passing = await app.start({ selector });
    await app.end(0);
    await app.until(passing, ({ state }) => state === 'done');
    expect((await messages()).map(({ data }) => data)).toMatchObject([
      { campaignId: failing, kind: 'rotation', state: 'stopped', findingCode: stoppedBecause?.code },
      { campaignId: failing, state: 'aborted' },
      { campaignId: passing, state: 'done', findingCode: null },
    ]);
    expect(await ofCustomer()).toEqual([]);
  });

  it('tell of an approval that waits', async () => {
    const app = closing(await startOnboardedApp({ start, ...WISHES }));
    const messages = await subscribe(app);
    await patch(app.admin, `/v1/customers/${app.customerId}`, { requiresApproval: true }).expect(200);
    const approvalId = await created(app.admin, '/v1/jobs', { kind: 'offboard', clusterId: app.clusterId });
    const { expiresAt } = await shown(app.admin, `/v1/approvals/${approvalId}`);
    expect(await messages()).toMatchObject([
      { type: 'approval.requested', data: { approvalId, kind: 'offboard', expiresAt, cluster: { id: app.clusterId } } },
    ]);
  });
});

describe('webhooks for work', () => {
  it('name the customer of an own qnetd, and tell that customer of its renewal', async () => {
    const app = closing(await startOnboardedApp(WISHES));
    // No real qnetd is listening.
    vi.spyOn(app.umpire.app.get(Steps, { strict: false }).named('probe-qnetd'), 'do').mockResolvedValue(null);
    const { customerId, arbiterId } = app;
    await app.database.write((tx) => tx.manager.update(QnetdInstance, { arbiterId }, { customerId }));
    const all = await subscribe(app);
    const own = await subscribe(app, { customerId });
    const stranger = await subscribe(app, { customerId: await app.customer('Stranger') });
    await app.ended(await created(app.admin, '/v1/jobs', { kind: 'rotate', arbiterId, options: { customerId } }, 202));
    const customer = { id: customerId, name: 'The customer' };
    const expected = (arbiter: object | null) => [
      { type: 'job.ended', data: { kind: 'rotate', state: 'done', customer, arbiter } },
      { type: 'certificate.renewed', data: { purpose: 'server', customer, arbiter } },
    ];
    expect(await all()).toMatchObject(expected({ name: 'north' }));
    expect(await own()).toMatchObject(expected(null));
    expect(await stranger()).toEqual([]);
  });

  it('tell of a job that was undone, with the code of its finding', async () => {
    const app = closing(await startJobsApp(WISHES));
    const messages = await subscribe(app);
    app.hosts.before('start-qdevice.sh', () => refusing('vote_not_cast'), addressOf(2));
    const { id: jobId, finding } = await app.ended(await app.onboard());
    expect(await messages()).toMatchObject([
      { type: 'job.ended', data: { jobId, state: 'undone', findingCode: finding?.code } },
    ]);
  });

  it('tell of a job that is cancelled before it has begun', async () => {
    const app = closing(await startJobsApp(WISHES));
    const messages = await subscribe(app);
    const { customerId, clusterId, arbiterId } = app;
    const queued = jobRow(app.clock.now(), { kind: 'onboard', customerId, clusterId, arbiterId, state: 'queued' });
    await app.database.write((tx) => insertRows(tx, Job, queued));
    await app.admin.post(`/v1/jobs/${queued.id}/cancel`).expect(202);
    expect(await messages()).toMatchObject([{ type: 'job.ended', data: { jobId: queued.id, state: 'cancelled' } }]);
  });
});

describe('the API document', () => {
  it('describes the messages about real alerts and incidents', async () => {
    const app = closing(await startAlertsApp(startApp, { config: ALLOWED }));
    const events = ['alert.opened', 'alert.resolved', 'incident.opened', 'incident.resolved'];
    const messages = await subscribe(app, { events });
    const timeline = new Timeline(app);
    await timeline.play([60, stopped('duo')]);
    await timeline.heal();
    expect(new Set((await messages()).map(({ type }) => type))).toEqual(new Set(events));
  });

  it('has a body for each event, as the callback of a new webhook', async () => {
    const app = closing(await startApp());
    const { paths, components } = await shown(app.nobody, '/openapi.json');
    const { requestBody } = paths['/v1/webhooks'].post.callbacks.message['{$request.body#/url}'].post;
    const resolved = ({ $ref }: { $ref: string }) => components.schemas[$ref.replace('#/components/schemas/', '')];
    const { anyOf } = resolved(requestBody.content['application/json'].schema);
    expect(anyOf.flatMap((one: { $ref: string }) => resolved(one).properties.type.enum)).toEqual(NOTICE_EVENTS);
  });
});
