import { beforeAll, expect, it, vi } from 'vitest';
import { Customer } from '../../../src/customers/customer.entity.ts';
import { Customers } from '../../../src/customers/customers.ts';
import { Clusters } from '../../../src/inventory/clusters/clusters.ts';
import { SshCredential } from '../../../src/inventory/hosts/ssh-credential.entity.ts';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import type { Agent } from '../app.ts';
import { onEachDatabase } from '../each-database.ts';
import { takeForOnboarded } from '../vote-rows.ts';
import { apply, customer, exported, FLEET, key, MONTHLY, SATURDAYS, SECRET_URL, send } from './fleet.ts';

onEachDatabase('a fleet file sent to the API', (start) => {
  const app = forAllTests(() => start({ config: { webhookAllow: ['127.0.0.0/8'] } }));
  const listed = async (path: string) => (await app.admin.get(path).expect(200)).body.items;
  const outline = async (fleet: object, agent: Agent = app.admin) => (await apply(agent, fleet)).outline;
  const codesIn = ({ body }: { body: { findings: { code: string }[] } }) => body.findings.map(({ code }) => code);
  let reader: Agent;
  let bakery: string;

  beforeAll(async () => void (reader = (await app.tokenFor({ scopes: ['read'] })).agent));

  it('changes nothing in a dry run, and then makes those changes as their requests would', async () => {
    const empty = await exported(app.admin);
    const plan = await apply(app.admin, FLEET, { dryRun: true });
    expect([plan.changes.length, await exported(app.admin)]).toEqual([15, empty]);
    const { agent, id } = await app.tokenFor({ scopes: ['admin'] });
    const { body } = await send(agent, FLEET, { confirmed: plan.outline }).set('Idempotency-Key', 'first').expect(200);
    expect(body).toMatchObject({ changes: plan.changes, remaining: 0 });
    expect(JSON.stringify(body.findings).match(/"publicKey":"ssh-ed25519 /g)).toHaveLength(3);
    const events: { kind: string; actor: { tokenId?: string } }[] = await listed('/v1/audit/events?limit=100');
    expect(events.filter(({ actor }) => actor.tokenId === id).map(({ kind }) => kind)).toEqual(
      expect.arrayContaining([
        'customer.created',
        'ssh-credential.created',
        'arbiter.registered',
        'cluster.registered',
        'maintenance.planned',
        'webhook.created',
        'renewal-policy.set',
        'rotation-schedule.created',
        'report-schedule.created',
        'alert-rule.set',
      ]),
    );
    bakery = (await app.admin.get('/v1/customers/by-ref/psa/1').expect(200)).body.id;
    expect((await app.admin.get(`/v1/renewal-policies/client?customerId=${bakery}`)).body.validityMinutes).toBe(43_200);
  });

  it('changes nothing a second time, and neither does the export, which has every section and no secret', async () => {
    const file = await exported(app.admin);
    expect([await outline(FLEET), await outline(file)]).toEqual([[], []]);
    const { renewalPolicies, rotationSchedules, reportSchedules, alertRules } = FLEET;
    expect(file).toMatchObject({ renewalPolicies, rotationSchedules, reportSchedules, alertRules });
    expect(JSON.stringify(file)).not.toMatch(/secret-path|PRIVATE KEY/);
  });

  it('makes the same fleet elsewhere from an export, even if two requests arrive at once', async () => {
    const other = await start({ config: { webhookAllow: ['127.0.0.0/8'] } });
    try {
      const file = await exported(app.admin);
      const withUrl = { ...file, webhooks: file.webhooks?.map((webhook) => ({ ...webhook, url: SECRET_URL })) };
      const both = await Promise.all([outline(withUrl, other.admin), outline(withUrl, other.admin)]);
      expect(both.map(({ length }) => length > 0).toSorted()).toEqual([false, true]);
      expect(await exported(other.admin)).toEqual(file);
    } finally {
      await other.close();
    }
  });

  it('needs the scope of each change, and checks that before the first one', async () => {
    const { agent: operator } = await app.tokenFor({ scopes: ['operate'] });
    const rotationSchedules = [{ ...SATURDAYS, cluster: 'Dental/pve-2' }];
    const file = { rotationSchedules, alertRules: [{ rule: 'vote_lost', enabled: false }] };
    const before = await exported(app.admin);
    expect((await apply(reader, file, { dryRun: true })).changes).toHaveLength(2);
    expect((await send(reader, { rotationSchedules }).expect(403)).body.detail).toContain('"operate"');
    expect((await send(operator, file).expect(403)).body.detail).toContain('"admin"');
    expect(await exported(app.admin)).toEqual(before);
    expect(await outline({ rotationSchedules }, operator)).toHaveLength(1);
  });

  it('shows webhooks and report schedules only to tokens that may list them', async () => {
    const file = await exported(reader);
    expect([file.webhooks, file.reportSchedules, await outline(file, reader)]).toEqual([[], undefined, []]);
    for (const part of [{ webhooks: FLEET.webhooks }, { reportSchedules: FLEET.reportSchedules }])
      expect((await send(reader, part, { dryRun: true }).expect(400)).body.detail).toContain('need a token');
  });

  it('gives a customer’s token its own records, and none of the provider’s words (invariant 51)', async () => {
    const { agent } = await app.tokenFor({ scopes: ['admin'], customerId: bakery });
    const file = await exported(agent);
    expect(file.customers?.map(({ name }) => name)).toEqual(['Bakery']);
    expect(JSON.stringify(file)).not.toMatch(/Dental|pve-2|north|tickets|Our disks|Agreed|Nordlicht|129600/);
    expect(await outline(file, agent)).toEqual([]);
    const refusalFor = async (name: string) =>
      (await send(agent, { rotationSchedules: [{ ...SATURDAYS, customer: name }] }).expect(400)).body.detail;
    expect((await refusalFor('Dental')).replace('Dental', 'Nobody')).toBe(await refusalFor('Nobody'));
    await send(agent, { alertRules: [{ rule: 'vote_lost', enabled: false }] }).expect(403);
  });

  it('does not switch approvals off', async () => {
    await apply(app.admin, { customers: [{ name: 'Bank', requiresApproval: true }] });
    const answer = await send(app.admin, { customers: [{ name: 'Bank', requiresApproval: false }] }).expect(409);
    expect([answer.body.code, codesIn(answer)]).toEqual([
      'approvals_required',
      ['approvals_required', 'fleet_entry_refused'],
    ]);
  });

  it('replaces the schedules of the subjects that it names, and keeps the others', async () => {
    const file = {
      rotationSchedules: [{ ...SATURDAYS, customer: 'Bakery', cron: '30 2 * * 0' }],
      reportSchedules: [{ ...MONTHLY, customer: 'Bakery', language: 'fr' }],
    };
    expect((await outline(file)).map((line) => line[0])).toEqual(['+', '~', '+', '~']);
    expect(await outline(file)).toEqual([]);
    expect(await exported(app.admin)).toMatchObject({
      rotationSchedules: [SATURDAYS, { cluster: 'Dental/pve-2' }, ...file.rotationSchedules],
      reportSchedules: [{ language: 'fr', provider: 'Nordlicht IT' }],
    });
  });

  it('replaces a report schedule of which only the time has changed, and keeps it if the new one is refused', async () => {
    const withCron = (cron: string) => ({
      reportSchedules: [{ ...MONTHLY, customer: 'Bakery', language: 'fr', cron }],
    });
    await apply(app.admin, withCron('0 7 2 * *'));
    await send(app.admin, withCron('0 7 30 2 *')).expect(400);
    expect((await exported(app.admin)).reportSchedules).toMatchObject([{ cron: '0 7 2 * *' }]);
  });

  it('gives a customer’s alert rule the other settings of everybody’s, wherever that stands in the file', async () => {
    const alertRules = [
      { rule: 'vote_lost', customer: 'Dental', severity: 'info' },
      { rule: 'vote_lost', afterSeconds: '77' },
    ];
    await apply(app.admin, { alertRules });
    expect((await exported(app.admin)).alertRules?.at(-1)).toMatchObject({ ...alertRules[0], afterSeconds: 77 });
    expect(await outline({ alertRules: [{ rule: 'vote_lost', afterSeconds: 78 }] })).toEqual([
      '~ alert rule vote_lost: afterSeconds: 77 → 78',
    ]);
  });

  it.each([
    [{ arbiters: [{ name: 'south', address: 'no spaces' }] }, 'fleet.arbiters.0: In the arbiter south: address'],
    [{ alertRules: [{ rule: 'vote_lost', afterSeconds: 10 ** 9 }] }, 'fleet.alertRules.0: In the alert rule'],
    [{ alertRules: [{ rule: 'vote_lost' }, { rule: 'vote_lost' }] }, 'fleet.alertRules.0 and fleet.alertRules.1'],
    [{ webhooks: [{ name: 'chat', urlFile: '/etc/hostname' }] }, 'only the command can read'],
    [{ rotationSchedules: [{ ...SATURDAYS, cluster: 'pve-1' }] }, 'Write it as customer/name'],
    [{ renewalPolicy: [] }, 'Did you mean "renewalPolicies"?'],
  ])('refuses %j before it changes anything', async (mistake, message) => {
    const before = await exported(app.admin);
    const { body } = await send(app.admin, { customers: [{ name: 'Early' }], ...mistake }).expect(400);
    expect([body.detail, await exported(app.admin)]).toEqual([expect.stringContaining(message), before]);
  });

  it('stores a webhook’s new credential although nothing else has changed, and shows neither', async () => {
    const pager = { name: 'pager', url: 'http://127.0.0.1:9999/pager', format: 'pagerduty', enabled: false };
    const withKey = (credential: string) => ({ webhooks: [{ ...pager, credential }] });
    expect(await outline(withKey('a'.repeat(32)))).toEqual(['+ webhook pager']);
    expect(await outline(withKey('b'.repeat(32)))).toEqual(['~ webhook pager: credential']);
    expect([await outline(withKey('b'.repeat(32))), await outline({ webhooks: [pager] })]).toEqual([[], []]);
  });

  it('makes no change that was not confirmed', async () => {
    const file = { customers: [{ name: 'Dental', refs: ['psa:2'] }, { name: 'Florist' }] };
    const { outline: confirmed } = await apply(app.admin, file, { dryRun: true });
    await apply(app.admin, { customers: [{ name: 'Dental Care', refs: ['psa:2'] }] });
    expect((await send(app.admin, file, { confirmed }).expect(409)).body.code).toBe('fleet_changed');
    expect(await outline(file)).toEqual(['~ customer Dental: name: Dental Care → Dental', '+ customer Florist']);
  });

  it('is finished by the next request after a crash', async () => {
    const file = { customers: [customer('Garage', 3), customer('Hotel', 4)] };
    using _crash = vi.spyOn(app.umpire.app.get(Clusters), 'register').mockRejectedValueOnce(new Error('a crash'));
    await send(app.admin, file).expect(500);
    expect(await outline(file)).toEqual(['+ cluster Garage/pve-3', '+ cluster Hotel/pve-4']);
    expect((await exported(app.admin)).credentials?.filter((one) => one.customer === 'Garage')).toHaveLength(1);
  });

  it('tells the keys that it has generated before a change failed', async () => {
    const arbiters = [{ name: 'shared', address: '192.0.2.9', hostKey: key('S'), isolation: 'shared' }];
    // One qnetd cannot serve two clusters of the same name.
    const customers = [customer('Inn', 8), customer('Joiner', 9)].map((one) => ({
      ...one,
      clusters: one.clusters?.map((cluster) => ({ ...cluster, name: 'same', arbiter: 'shared' })),
    }));
    const answer = await send(app.admin, { arbiters, customers }).expect(409);
    expect(codesIn(answer)).toEqual([
      'fleet_key_generated',
      'fleet_key_generated',
      'name_taken',
      'fleet_change_failed',
    ]);
  });

  it('answers 202 when its time is up, and continues with the same confirmation', async () => {
    const file = { customers: [{ name: 'Kiosk' }, { name: 'Lawyer' }] };
    const { outline: confirmed } = await apply(app.admin, file, { dryRun: true });
    const customers = app.umpire.app.get(Customers);
    const register = customers.register.bind(customers);
    using _slow = vi.spyOn(customers, 'register').mockImplementation((...asked) => {
      app.clock.advance(MINUTE_MS);
      return register(...asked);
    });
    const { body } = await send(app.admin, file, { confirmed }).expect(202);
    expect(body).toMatchObject({ outline: ['+ customer Kiosk'], remaining: 1 });
    expect(await apply(app.admin, file, { confirmed })).toMatchObject({ outline: ['+ customer Lawyer'], remaining: 0 });
  });

  it('lists the jobs for a vote and for a move, and starts none', async () => {
    const [garage, hotel] = [customer('Garage', 3), customer('Hotel', 4)];
    const ids = new Map<string, { id: string; customerId: string; arbiterId: string }>(
      (await listed('/v1/clusters')).map((one: { name: string }) => [one.name, one]),
    );
    const [moving, waiting] = [ids.get('pve-3'), ids.get('pve-4')];
    await takeForOnboarded(app, moving?.id ?? '');
    const { changes } = await apply(app.admin, {
      customers: [
        { ...garage, clusters: garage.clusters?.map((one) => ({ ...one, arbiter: 'shared' })) },
        { ...hotel, clusters: hotel.clusters?.map((one) => ({ ...one, onboarded: true })) },
      ],
    });
    const [shared] = (await listed('/v1/arbiters')) as { id: string }[];
    expect(changes.flatMap(({ jobs }) => jobs)).toEqual([
      { kind: 'prepare-arbiter', arbiterId: waiting?.arbiterId, options: { customerId: waiting?.customerId } },
      { kind: 'onboard', clusterId: waiting?.id },
      { kind: 'prepare-arbiter', arbiterId: shared?.id, options: {} },
      { kind: 'reconcile', clusterId: moving?.id, options: { toArbiterId: shared?.id } },
    ]);
    expect(await listed('/v1/jobs')).toEqual([]);
  });

  it('exports namesakes so that applying changes nothing', async () => {
    const file = { customers: [customer('Praxis', 6), customer('Praxis', 7), { name: 'One' }, { name: 'Two' }] };
    await apply(app.admin, { ...file, rotationSchedules: [{ ...SATURDAYS, customer: 'Two' }] });
    // As releases did that created a customer twice.
    for (const name of ['One', 'Two'])
      await app.database.write(({ manager }) => manager.update(Customer, { name }, { name: 'Twin' }));
    for (const user of ['root', 'ops'])
      await app.admin.post('/v1/ssh-credentials').send({ name: user, user, generate: true }).expect(201);
    for (const name of ['root', 'ops'])
      await app.database.write(({ manager }) => manager.update(SshCredential, { name }, { name: 'twice' }));
    const whole = await exported(app.admin);
    expect(whole.customers?.filter(({ id }) => id !== undefined).map(({ name }) => name)).toEqual(['Twin', 'Twin']);
    expect(whole.credentials?.map((one) => one.customer)).toEqual(expect.arrayContaining(['psa:6', 'psa:7']));
    expect(await outline(whole)).toEqual([]);
    for (const name of ['Twin', 'Praxis'])
      expect((await send(app.admin, { customers: [{ name }] }).expect(400)).body.detail).toContain('several customers');
  });

  it('may be larger than other requests, but only the provider’s', async () => {
    const customers = Array.from({ length: 2_000 }, (_, at) => ({ name: `${'long '.repeat(30)}${at}` }));
    expect((await apply(reader, { customers }, { dryRun: true })).changes).toHaveLength(2_000);
    const { agent } = await app.tokenFor({ scopes: ['admin'], customerId: bakery });
    await send(agent, { customers }, { dryRun: true }).expect(413);
  });
});
