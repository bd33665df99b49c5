import { beforeAll, describe, expect, it } from 'vitest';
import { Customer } from '../../../src/customers/customer.entity.ts';
import { Webhook } from '../../../src/delivery/webhook.entity.ts';
import { forAllTests } from '../../runner/set-up.ts';
import type { Agent } from '../app.ts';
import { created } from '../changes/jobs-app.ts';
import { ALLOWED } from '../delivery/receiver.ts';
import { onEachDatabase } from '../each-database.ts';
import { keyOf, patch, shown } from './requests.ts';

const smtp = { host: '127.0.0.1', port: 65_000, isTls: false, login: null, from: 'umpire@msp.example' };
const HOOK = { name: 'desk', url: 'http://127.0.0.1:65000/path-secret', credential: 'key-secret' };
const WINDOW = { from: '2026-11-23T10:00:00Z', to: '2026-11-23T11:00:00Z', reason: 'New disks' };
const WEEKLY = { cron: '30 2 * * 6', timeZone: 'UTC', durationMinutes: 60, reason: 'Weekend' };
const MONTHLY = { kind: 'changes', format: 'json', covers: 'month', cron: '0 6 1 * *', timeZone: 'UTC' };
const psa = (id: string) => [{ system: 'psa', id }];

interface Kind {
  readonly body: () => object;
  /** Another way to write the same. */
  readonly same: object;
  /** Each field makes it the same thing with another setting. */
  readonly differing: object;
  /** Makes it another thing. */
  readonly other: object;
}

onEachDatabase('creating something twice', (start) => {
  const app = forAllTests(() => start({ config: { ...ALLOWED, smtp } }));
  let customerId: string;
  let credentialId: string;
  beforeAll(async () => {
    customerId = await app.customer('Owner');
    credentialId = await created(app.admin, '/v1/ssh-credentials', { name: 'msp', user: 'root', generate: true });
  });

  const post = (path: string, body: object, agent: Agent = app.admin) => agent.post(`/v1/${path}`).send(body);
  const lastEvent = async () => (await shown(app.admin, '/v1/audit/events?limit=1')).items[0].id;
  const refusal = (id: string, fields: string[]) => ({
    code: 'already_exists',
    detail: expect.stringContaining(id),
    findings: [{ params: { id, fields } }],
  });

  it('sets an alert rule once', async () => {
    const settings = { enabled: true, severity: 'warning', afterSeconds: 90, resolveAfterSeconds: 60 };
    const put = async () => (await app.admin.put('/v1/alert-rules/vote_lost').send(settings).expect(200)).body;
    expect([await put(), await lastEvent()]).toEqual([await put(), await lastEvent()]);
  });

  const KINDS: Record<string, Kind> = {
    customers: {
      body: () => ({ name: 'Praxis Müller', externalRefs: psa('1'), notes: 'Call first.' }),
      same: { name: 'praxis  MÜLLER', externalRefs: undefined, notes: undefined },
      differing: { externalRefs: [...psa('1'), { system: 'crm', id: '7' }], requiresApproval: true, notes: 'Write.' },
      other: { externalRefs: psa('2') },
    },
    webhooks: {
      body: () => ({ ...HOOK, events: ['alert.opened', 'alert.resolved'], options: { header: 'X-Key' } }),
      same: { name: 'Desk', events: ['alert.resolved', 'alert.opened'] },
      differing: { url: `${HOOK.url}2`, credential: 'other', events: undefined, options: {}, monthlyTest: true },
      other: { name: 'second desk' },
    },
    'mail-recipients': {
      body: () => ({ address: 'noc@msp.example' }),
      same: { address: 'NOC@msp.example', language: 'en' },
      differing: { events: ['report.ready'], language: 'de', monthlyTest: true },
      other: { address: 'boss@msp.example' },
    },
    'report-schedules': {
      body: () => ({ ...MONTHLY, deliver: ['mail', 'webhook'] }),
      same: { deliver: ['webhook', 'mail'] },
      differing: { cron: '0 7 1 * *', timeZone: 'Europe/Paris', deliver: [], provider: 'Example MSP' },
      other: { format: 'csv' },
    },
    'ssh-credentials': {
      body: () => ({ name: 'arbiters', user: 'root', generate: true }),
      same: { name: 'Arbiters' },
      differing: { user: 'ops', isShared: true },
      other: { name: 'jump hosts' },
    },
    'rotation-schedules': {
      body: () => WEEKLY,
      same: { reason: ' Weekend ' },
      differing: { reason: 'Nights' },
      other: { cron: '30 2 * * 0' },
    },
    arbiters: {
      body: () => ({ name: 'north', address: '192.0.2.1', credentialId, hostKeyFingerprint: keyOf('north') }),
      same: { name: 'North' },
      differing: { address: '192.0.2.2', sshPort: 2222, isolation: 'shared', hostKeyFingerprint: keyOf('other') },
      other: { name: 'south', address: '192.0.2.3' },
    },
    'maintenance-windows': {
      body: () => ({ ...WINDOW, customerId }),
      same: { from: '2026-11-23T11:00:00+01:00' },
      differing: { reason: 'New fans' },
      other: { to: '2026-11-23T12:00:00Z' },
    },
  };

  describe.each(Object.entries(KINDS))('in %s', (path, { body, same, differing, other }) => {
    let id: string;

    it('makes one, also from five requests at once, and every answer names it', async () => {
      const answers = await Promise.all(Array.from({ length: 5 }, () => post(path, body())));
      expect(answers.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([200, 200, 200, 200, 201]);
      id = answers[0]?.body.id;
      for (const answer of answers)
        expect([answer.body.id, answer.headers['location']]).toEqual([id, `/v1/${path}/${id}`]);
    });

    it('changes nothing, however the repeat is written', async () => {
      const before = await lastEvent();
      const again = await post(path, { ...body(), ...same }).expect(200);
      expect(again.body).toMatchObject(await shown(app.admin, `/v1/${path}/${id}`));
      expect(await lastEvent()).toBe(before);
    });

    it.each(Object.entries(differing))('is refused with another %s', async (field, value) => {
      const answer = await post(path, { ...body(), [field]: value }).expect(409);
      expect(answer.body).toMatchObject(refusal(id, [field]));
      expect(answer.text).not.toMatch(/path-secret|key-secret/);
    });

    it('does not keep another one from being created', async () => {
      expect((await post(path, { ...body(), ...other }).expect(201)).body.id).not.toBe(id);
    });
  });

  it('neither shows nor replaces the secret of a webhook', async () => {
    const hook = { ...HOOK, name: 'signed' };
    const { id } = (await post('webhooks', hook).expect(201)).body;
    const sealed = async () => (await app.database.read.manager.findOneByOrFail(Webhook, { id })).sealedSecret;
    const before = await sealed();
    const again = await post('webhooks', hook).expect(200);
    expect([again.body.secret, await sealed()]).toEqual([null, before]);
    expect(again.text).not.toMatch(/whsec_|path-secret|key-secret/);
  });

  it('does not pass a disabled webhook off as a working one', async () => {
    const hook = { ...HOOK, name: 'off' };
    const id = await created(app.admin, '/v1/webhooks', hook);
    await patch(app.admin, `/v1/webhooks/${id}`, { state: 'disabled' }).expect(200);
    expect((await post('webhooks', hook).expect(409)).body).toMatchObject(refusal(id, ['state']));
  });

  it('never gives a customer the record of another, or of the provider (invariant 51)', async () => {
    const ownId = await app.customer('Curious');
    const { agent } = await app.tokenFor({ scopes: ['admin'], customerId: ownId });
    // An address is not looked up, and nothing is sent to it.
    const hook = { name: 'chat', url: 'https://203.0.114.9/hook' };
    await post('webhooks', { ...hook, customerId: ownId }).expect(201);
    const bodies = {
      webhooks: hook,
      'mail-recipients': { address: 'it@shared.example' },
      'report-schedules': { ...MONTHLY, covers: 'week' },
      'rotation-schedules': { ...WEEKLY, cron: '0 4 * * 1' },
    };
    for (const [path, body] of Object.entries(bodies)) {
      await post(path, body).expect(201);
      await post(path, { ...body, customerId }).expect(201);
      const own = await post(path, body, agent).expect(201);
      expect((await post(path, body, agent).expect(200)).body).toMatchObject({ id: own.body.id, customerId: ownId });
    }
  });

  it('does not tell a customer whether it has guessed the provider’s reason (invariant 51)', async () => {
    const ownId = await app.customer('Guessing');
    const { agent } = await app.tokenFor({ scopes: ['operate'], customerId: ownId });
    for (const [path, body] of Object.entries({ 'maintenance-windows': WINDOW, 'rotation-schedules': WEEKLY })) {
      const id = await created(app.admin, `/v1/${path}`, { ...body, customerId: ownId });
      for (const reason of [body.reason, 'Something else']) {
        const answer = await post(path, { ...body, customerId: ownId, reason }, agent).expect(409);
        expect(answer.body).toMatchObject(refusal(id, ['reason']));
      }
    }
  });

  it('lets customers share a name only if each has a reference of its own', async () => {
    const id = await app.customer('Bakery');
    const second = { name: 'Bakery', externalRefs: psa('b2') };
    expect((await post('customers', second).expect(409)).body).toMatchObject(refusal(id, ['externalRefs']));
    await patch(app.admin, `/v1/customers/${id}`, { externalRefs: psa('b1') }).expect(200);
    const secondId = await created(app.admin, '/v1/customers', second);
    expect((await post('customers', second).expect(200)).body.id).toBe(secondId);
    expect((await post('customers', { name: 'Bakery' }).expect(409)).body).toMatchObject(refusal(id, ['externalRefs']));
    const change = await patch(app.admin, `/v1/customers/${secondId}`, { externalRefs: [] }).expect(409);
    expect(change.body).toMatchObject(refusal(id, []));
  });

  it.each([
    ['customers', Customer, {}, { foldedName: 'old' }],
    ['webhooks', Webhook, HOOK, {}],
  ])('cannot be done by renaming %s, but stored duplicates can be edited', async (path, entity, body, stored) => {
    const first = await created(app.admin, `/v1/${path}`, { ...body, name: 'old' });
    const id = await created(app.admin, `/v1/${path}`, { ...body, name: 'older' });
    const change = (values: object) => patch(app.admin, `/v1/${path}/${id}`, values);
    expect((await change({ name: 'OLD' }).expect(409)).body).toMatchObject(refusal(first, []));
    await app.database.write((tx) =>
      tx.manager.update<{ name: string }>(entity.tableName, id, { name: 'old', ...stored }),
    );
    await change({ name: 'Old' }).expect(200);
    expect((await post(path, { ...body, name: 'old' }).expect(200)).body.id).toBe(first);
    await change({ name: 'new' }).expect(200);
  });
});
