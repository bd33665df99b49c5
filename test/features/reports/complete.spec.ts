import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { KINDS_OF_ACCESS } from '../../../src/backups/rules/access.ts';
import { Steps } from '../../../src/changes/engine/steps.ts';
import { HOUR_MS, iso, MINUTE_MS, plus, type Instant } from '../../../src/kernel/time.ts';
import { Installation } from '../../../src/inventory/hosts/installation.ts';
import { LISTED_ACCESS, UNLISTED_ACCESS } from '../../../src/reports/rules/grants.ts';
import { freePort } from '../../machine/free-port.ts';
import { TestIssuer } from '../access/issuer.ts';
import { TestClock } from '../app.ts';
import { created, FINGERPRINT, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';
import { ANNA, BEN, fingerprintOf } from '../changes/restrictable.ts';
import { onEachDatabase } from '../each-database.ts';
import { CallingNode, logInToCallingNode } from '../inventory/tunnels/calling-node.ts';
import { readJson, type JsonReport } from './reports-app.ts';

describe('the report on access (invariant 54)', () => {
  it('lists each table that gives access, or says why not', () => {
    const judged = [...Object.values(LISTED_ACCESS), ...Object.values(UNLISTED_ACCESS)].flat();
    const tables = new Set(KINDS_OF_ACCESS.flatMap((kind) => kind.tables));
    expect(judged.toSorted(), 'declare it in src/reports/rules/grants.ts').toEqual([...tables].toSorted());
  });
});

onEachDatabase('a customer’s report (invariant 54)', (start) => {
  let app: JobsApp;
  let issuer: TestIssuer;
  let otherId: string;
  let begun: Instant;
  /** Filled once the customers exist. */
  const mapping: Parameters<TestIssuer['config']>[0][number][] = [];
  beforeAll(async () => {
    const clock = new TestClock();
    begun = clock.now();
    issuer = await TestIssuer.start(clock);
    const address = { host: '127.0.0.1', port: await freePort() };
    const tunnels = { address, key: 'first', server: { runs: 'here', ...address } } as const;
    const config = { oidc: issuer.config(mapping), tunnels };
    app = await startJobsApp({ start, app: { clock, config, login: logInToCallingNode } });
    otherId = await app.customer('Another');
    await app.ended(await app.onboard());
  });
  afterAll(async () => {
    await app.close();
    await issuer.close();
  });

  const later = (): Instant => {
    app.clock.advance(MINUTE_MS);
    return app.clock.now();
  };
  const read = (kind: string, from: Instant, to: Instant, customerId = app.customerId): Promise<JsonReport> =>
    readJson(app.admin, { kind, customerId, from: iso(from), to: iso(to) });
  const remove = (path: string) => app.admin.delete(path).set('If-Match', '*').expect(204);
  const run = async (job: object) =>
    expect(await app.ended(await created(app.admin, '/v1/jobs', job, 202))).toMatchObject({ state: 'done' });
  const openWindow = async (customers: 'all' | string[], signer = ANNA) => {
    const installation = await app.umpire.app.get(Installation, { strict: false }).id();
    const issuedAt = later();
    const permit = signer.sign({ kind: 'window', installation, issuedAt, customers, until: plus(issuedAt, HOUR_MS) });
    await created(app.admin, '/v1/restrictions/permits', permit);
  };

  /** Gives access to one customer in every way. @returns the paths that take it away again */
  const giveAccess = async (customerId: string, name: string): Promise<string[]> => {
    const make = async (path: string, body: object) =>
      `${path}/${await created(app.admin, path, { customerId, ...body })}`;
    mapping.push({ group: `${name}-staff`, scopes: ['read'], customerId });
    const key = await make('/v1/ssh-credentials', { name: `${name}-key`, user: name, generate: true });
    const jumpHost = { name: `${name}-bastion`, address: `${name}.example`, hostKeyFingerprint: FINGERPRINT };
    const invitation = (await app.admin.post('/v1/invitations').send({ customerId }).expect(201)).body;
    await using host = await CallingNode.start(`${name}-host`);
    await host.paste(invitation.lines[0]);
    const page = `/v1/customers/${customerId}/status-page`;
    await app.admin.post(page).expect(201);
    return [
      await make('/v1/tokens', { name: `${name}-portal`, scopes: ['read'] }),
      await make('/v1/jump-hosts', { ...jumpHost, credentialId: key.split('/').at(-1) }),
      `/v1/invitations/${invitation.id}`,
      page,
      key,
    ];
  };

  it('has everything that gave access in the period, also if it is idle or deleted', async () => {
    const token = async (name: string, scope: string) =>
      (
        await app.admin
          .post('/v1/tokens')
          .send({ name, scopes: [scope] })
          .expect(201)
      ).body;
    await remove(`/v1/tokens/${(await token('gone before', 'admin')).id}`);
    const from = later();
    await token('idle', 'admin');
    const left = await token('left', 'operate');
    await app.as(left.token).get('/v1/clusters').expect(200);
    await expect.poll(async () => (await app.admin.get(`/v1/tokens/${left.id}`)).body.lastUsedAt).toBe(iso(from));
    mapping.push({ group: 'noc', scopes: ['admin'], customerId: null });
    const addSigner = (name: string, { publicKey }: typeof ANNA) =>
      created(app.admin, '/v1/restrictions/signers', { name, publicKey });
    const anna = await addSigner('anna', ANNA);
    await addSigner('ben', BEN);
    await openWindow('all');
    const signedAt = iso(app.clock.now());
    await openWindow([`${otherId} Another`], BEN);
    app.hosts.before('start-agent.sh', async ({ address }) => {
      const node = app.hosts.cluster.node(address);
      const report = { sequence: 1, sentAt: iso(app.clock.now()), tools: app.hosts.cluster.viewOf(node) };
      await app
        .as(node.agent?.token ?? '')
        .post(`/v1/clusters/${app.clusterId}/readings`)
        .send(report);
    });
    const { clusterId } = app;
    await run({ kind: 'install-agent', clusterId, options: { reportTo: 'https://umpire.example.net' } });
    const usedAt = iso(app.clock.now());
    const paths = await giveAccess(app.customerId, 'ours');
    await giveAccess(otherId, 'theirs');
    await created(app.admin, '/v1/ssh-credentials', { name: 'unrelated', user: 'root', generate: true });
    const to = later();
    const before = await read('access', from, to);

    const endedAt = iso(later());
    for (const path of [...paths, `/v1/tokens/${left.id}`, `/v1/restrictions/signers/${anna}`]) await remove(path);
    await run({ kind: 'remove-agent', clusterId });
    await token('made afterwards', 'admin');
    const { tables, notes } = await read('access', from, to);

    expect(tables['tokens']).toMatchObject([
      { token: 'first admin token', scopes: 'admin' },
      { token: 'idle', scopes: 'admin', owner: 'the MSP', actions: 0, lastUsedAt: null, revokedAt: null },
      { token: 'left (deleted)', scopes: 'operate', lastUsedAt: iso(from), revokedAt: endedAt },
      { token: 'ours-portal (deleted)', scopes: 'read', owner: 'The customer', revokedAt: endedAt },
    ]);
    const starting = (text: string): unknown => expect.stringMatching(`^${RegExp.escape(text)}`);
    const agent = { kind: 'agent', name: starting(''), lastUsedAt: usedAt, notAfter: endedAt };
    const expected = [
      { kind: 'group', name: 'noc', rights: 'admin', owner: 'the MSP' },
      { kind: 'group', name: 'ours-staff', rights: 'read', owner: 'The customer' },
      { kind: 'sshKey', name: starting('c SHA256:'), rights: 'log in as root', lastUsedAt: usedAt, notAfter: null },
      { kind: 'sshKey', name: starting('ours-key SHA256:'), rights: 'log in as ours', notAfter: endedAt },
      { kind: 'sshKey', owner: 'The customer', notAfter: null },
      { kind: 'signer', name: `anna ${fingerprintOf(ANNA)}`, lastUsedAt: signedAt, notAfter: endedAt },
      { kind: 'signer', name: `ben ${fingerprintOf(BEN)}`, lastUsedAt: null, notAfter: null },
      { kind: 'window', name: starting('anna'), notBefore: signedAt, notAfter: endedAt },
      { kind: 'invitation', lastUsedAt: usedAt, notAfter: endedAt },
      { kind: 'tunnel', name: starting('ours-host') },
      { kind: 'jumpHost', name: starting('ours-bastion'), notAfter: endedAt },
      agent,
      agent,
      { kind: 'statusPage', notBefore: usedAt, notAfter: endedAt },
    ];
    expect(tables['grants']).toMatchObject(expected);
    expect(new Set(['token', ...expected.map(({ kind }) => kind)])).toEqual(new Set(Object.keys(LISTED_ACCESS)));
    const withoutEnds = (rows = tables['grants']) => rows?.map(({ notAfter: _, ...row }) => row);
    expect(withoutEnds(before.tables['grants'])).toEqual(withoutEnds());
    expect(JSON.stringify(tables)).not.toMatch(/theirs|Another|unrelated/);
    expect(notes.join(' ')).toContain('Earlier settings');

    const afterwards = await read('access', later(), later());
    expect(JSON.stringify(afterwards.tables)).not.toMatch(/ours-(key|portal|bastion)|anna|left|statusPage|"agent"/);
    const fleet = await readJson(app.admin, { kind: 'access', from: iso(from), to: iso(to) });
    expect(JSON.stringify(fleet.tables['grants'])).toMatch(/theirs-bastion.*ours-bastion/);
  });

  it('has the certificates of the qnetds that it relies on, with their renewals', async () => {
    const { arbiterId } = app;
    // No real qnetd is listening.
    vi.spyOn(app.umpire.app.get(Steps, { strict: false }).named('probe-qnetd'), 'do').mockResolvedValue(null);
    const listed = async (path: string): Promise<{ serial: string; purpose?: string }[]> =>
      (await app.admin.get(path).expect(200)).body.items;
    await run({ kind: 'rotate', arbiterId });
    await run({ kind: 'rotate', arbiterId });
    const [server, replaced] = await listed('/v1/certificates?purpose=server');
    const [ca] = await listed('/v1/authorities');
    const to = later();

    const inventory = (await read('certificates', begun, to)).tables['certificates'];
    expect(inventory?.filter(({ purpose }) => purpose !== 'client')).toMatchObject([
      { purpose: 'server', serial: server?.serial, about: 'north', state: 'installed' },
      { purpose: 'ca', serial: ca?.serial, about: 'north', state: 'installed' },
    ]);
    const { tables } = await read('rotations', begun, to);
    const renewal = { kind: 'rotate', about: 'north', askedBy: 'first admin token', state: 'done' };
    expect(tables['rotations']).toMatchObject([renewal, renewal]);
    for (const one of [server, replaced, ca])
      expect(tables['issued']).toContainEqual(expect.objectContaining({ serial: one?.serial }));
    expect((await read('certificates', begun, to, otherId)).tables).toEqual({ certificates: [] });
    expect((await read('rotations', begun, to, otherId)).tables).toEqual({ rotations: [], issued: [] });
  });

  it('has the customer’s own qnetd, with its CA and its renewal, and no other customer’s report does', async () => {
    const { arbiterId } = app;
    const own = await takeOwnForPrepared(app, arbiterId, otherId);
    await run({ kind: 'rotate', arbiterId, options: { customerId: otherId } });
    const [server] = (await app.admin.get('/v1/certificates?purpose=server').expect(200)).body.items;
    const { items: cas } = (await app.admin.get('/v1/authorities').expect(200)).body;
    const ca = (cas as { instanceId: string; serial: string }[]).find(({ instanceId }) => instanceId === own.id);
    const to = later();

    expect((await read('certificates', begun, to, otherId)).tables['certificates']).toMatchObject([
      { purpose: 'server', serial: server.serial, state: 'installed' },
      { purpose: 'ca', serial: ca?.serial, state: 'installed' },
    ]);
    const { tables } = await read('rotations', begun, to, otherId);
    expect(tables['rotations']).toMatchObject([{ kind: 'rotate', state: 'done' }]);
    expect(tables['issued']).toContainEqual(expect.objectContaining({ serial: server.serial }));
    for (const kind of ['certificates', 'rotations'])
      expect(JSON.stringify(await read(kind, begun, to))).not.toMatch(new RegExp(`${server.serial}|${ca?.serial}`));
  });
});
