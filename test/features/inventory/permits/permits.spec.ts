import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import type { ClosedWindows, Restrictions } from '../../../../client/umpire.ts';
import { ROUTINE_DIGESTS, SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { Node } from '../../../../src/inventory/clusters/cluster.entity.ts';
import { ReadHosts } from '../../../../src/inventory/hosts/read-hosts.ts';
import { PermitRow } from '../../../../src/inventory/permits/permit.entity.ts';
import { PermitsStore } from '../../../../src/inventory/permits/permits.store.ts';
import type { Permit, RoutinePermit, SignedPermit, WindowPermit } from '../../../../src/kernel/permit.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, plus, SECOND_MS } from '../../../../src/kernel/time.ts';
import type { Script } from '../../../../src/platform/ssh/script.ts';
import { KeyRotations } from '../../../../src/key-replacement/ssh-keys/key-rotations.ts';
import { Signer } from '../../../unit/corosync/gate/signer.ts';
import { created, startJobsApp, type JobsApp } from '../../changes/jobs-app.ts';
import { onEachDatabase } from '../../each-database.ts';
import { addressOf } from '../../fake-cluster.ts';
import { installationOf, takeForRestricted } from './restricted-cluster.ts';
import { SecurityKey } from './security-key.ts';

const AT = '/v1/restrictions';
const OTHER_ID = '01900000-0000-7000-8000-00000000000f';
const NEEDS_WINDOW: Script = { ...SCRIPTS.lookLogin, routine: undefined };

onEachDatabase('signers and permits', (start) => {
  let app: JobsApp, directory: string, installation: string, label: string, otherId: string;
  let anna: Signer, ben: Signer, stranger: Signer;

  const routine = (): RoutinePermit => ({
    kind: 'routine',
    installation,
    issuedAt: app.clock.now(),
    scripts: ROUTINE_DIGESTS,
  });
  const window = (terms: Partial<WindowPermit> = {}): WindowPermit => {
    const issuedAt = app.clock.now();
    return { kind: 'window', installation, issuedAt, until: plus(issuedAt, HOUR_MS), customers: [label], ...terms };
  };
  const store = (signed: SignedPermit) => app.admin.post(`${AT}/permits`).send(signed);
  const open = async (signer: Signer, terms: Partial<WindowPermit> = {}): Promise<void> => {
    await store(signer.sign(window(terms))).expect(201);
    app.clock.advance(SECOND_MS);
  };
  const signScripts = async (signer = anna): Promise<void> => {
    await store(signer.sign(routine())).expect(201);
    app.clock.advance(SECOND_MS);
  };
  const close = async (body = {}) => (await app.admin.post(`${AT}/close`).send(body).expect(200)).body as ClosedWindows;
  const state = async (agent = app.admin) => (await agent.get(AT).expect(200)).body as Restrictions;
  const add = (name: string, { publicKey }: { publicKey: string }): Promise<string> =>
    created(app.admin, `${AT}/signers`, { name, publicKey });
  const remove = (id: string) => app.admin.delete(`${AT}/signers/${id}`).set('If-Match', '*');
  const audited = async (kind: string) =>
    ((await app.admin.get(`/v1/audit/events?kind=${kind}`).expect(200)).body as { items: object[] }).items;
  /** @returns `ran`, or the code of the failure */
  const run = async (script: Script, position = 0): Promise<string | undefined> => {
    const node = await app.database.read.manager.findOneByOrFail(Node, { position });
    const hosts = app.umpire.app.get(ReadHosts, { strict: false });
    const result = await hosts.one(node, new AbortController().signal, (host) => host.read(script));
    return result.ok ? 'ran' : result.findings[0]?.code;
  };

  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), 'umpire-signers-'));
    anna = new Signer(directory, 'anna');
    ben = new Signer(directory, 'ben');
    stranger = new Signer(directory, 'stranger');
  });
  // Most tests change the signers or the permits, so they cannot share a service.
  beforeEach(async () => {
    app = await startJobsApp({ start });
    installation = await installationOf(app);
    otherId = await app.customer('Another');
    await add('anna', anna);
    label = await takeForRestricted(app);
  });
  afterEach(() => app.close());
  afterAll(() => rmSync(directory, { recursive: true }));

  it('lets a node be watched once the routine scripts are signed, and no more', async () => {
    expect([await run(SCRIPTS.lookLogin), (await state()).signatureNeeded]).toEqual(['signature_needed', true]);
    await store(anna.sign(routine())).expect(201);
    expect([await run(SCRIPTS.lookLogin), await run(NEEDS_WINDOW)]).toEqual(['ran', 'window_needed']);
    expect(await state()).toMatchObject({
      clusters: [{ clusterId: app.clusterId, customerName: 'The customer', outdated: [] }],
      routine: { signerName: 'anna', unsigned: [] },
      signatureNeeded: false,
    });
    expect((await app.admin.get(`/v1/clusters/${app.clusterId}`)).body).toMatchObject({ restricted: true });
    expect(await audited('routine-scripts.signed')).toMatchObject([{ data: { signer: 'anna' } }]);
  });

  it('asks the database once for many readings', async () => {
    await signScripts();
    const query = vi.spyOn(PermitsStore.prototype, 'permits');
    onTestFinished(() => query.mockRestore());
    for (let count = 0; count < 10; count += 1) await run(SCRIPTS.lookLogin, count % 2);
    expect(query).toHaveBeenCalledOnce();
  });

  it('stores nothing that a node would refuse', async () => {
    await signScripts();
    const now = app.clock.now();
    const good = anna.sign(window());
    const by = (permit: Permit | string): SignedPermit => anna.sign(permit);
    const cases: Record<string, readonly SignedPermit[]> = {
      permit_not_signed: [
        stranger.sign(window()),
        anna.sign(window(), 'git'),
        { ...good, text: by(window({ customers: 'all' })).text },
        { ...good, signature: good.signature.slice(0, 100) },
      ],
      permit_invalid: [
        by(`${good.text}customer all\n`),
        by(good.text.trimEnd()),
        by(good.text.replace('issued ', 'issued 0')),
        by(window({ installation: OTHER_ID })),
        by(window({ until: plus(now, DAY_MS + SECOND_MS) })),
        by(window({ until: now })),
        by(window({ customers: [label, `${otherId} Another`] })),
        by({ ...routine(), scripts: ROUTINE_DIGESTS.slice(1) }),
        by({ ...routine(), scripts: [...ROUTINE_DIGESTS, { name: 'more.sh', sha256: '0'.repeat(64) }] }),
      ],
      permit_clock_differs: [3, -11].map((minutes) => by(window({ issuedAt: plus(now, minutes * MINUTE_MS) }))),
      not_found: [by(window({ customers: [`${OTHER_ID} Nobody`] }))],
      invalid_request: [by(good.text.repeat(100)), { ...good, signature: `${good.signature}\n#closed 1` }],
    };
    for (const [code, permits] of Object.entries(cases))
      for (const signed of permits) expect((await store(signed)).body, signed.text).toMatchObject({ code });
    expect(await app.database.read.manager.count(PermitRow)).toBe(1);
  });

  it('opens a window until its end, and once if the request is repeated', async () => {
    const signed = anna.sign(window());
    const { body } = await store(signed).expect(201);
    expect((await store(signed).expect(201)).body).toEqual(body);
    expect([await run(NEEDS_WINDOW), (await state()).windows.length]).toEqual(['ran', 1]);
    app.clock.advance(HOUR_MS);
    expect([await run(NEEDS_WINDOW), (await state()).windows]).toEqual(['window_needed', []]);
  });

  it('closes a window at once, names the node that was away, and tells it with its next reading', async () => {
    await signScripts();
    const signed = anna.sign(window());
    await store(signed).expect(201);
    const accepts = (node: number): unknown =>
      app.hosts.gates.get(addressOf(node))?.admit(addressOf(node) as never, NEEDS_WINDOW, [], { window: signed });
    app.hosts.cluster.down.add(2);
    expect(await close({ customerId: app.customerId })).toMatchObject({
      closed: 1,
      findings: [],
      confirmed: 1,
      unconfirmed: [{ address: addressOf(2), finding: { code: 'ssh_connect_timeout' } }],
    });
    app.hosts.cluster.down.delete(2);
    expect(() => accepts(1)).toThrow();
    expect(accepts(2)).toBe('window');
    await run(SCRIPTS.lookLogin, 1);
    expect(() => accepts(2)).toThrow();
    expect(await close()).toEqual({ closed: 0, findings: [], confirmed: 2, unconfirmed: [] });
    expect((await store(signed).expect(409)).body).toMatchObject({ code: 'permit_superseded' });
  });

  it('does not count a node as confirmed that still runs scripts', async () => {
    await open(anna);
    const gate = app.hosts.gates.get(addressOf(1));
    app.hosts.gates.delete(addressOf(1));
    expect((await close()).unconfirmed).toMatchObject([{ finding: { code: 'window_still_open' } }]);
    app.hosts.gates.set(addressOf(1), gate!);
  });

  it('closes a window for all for one customer, which stays open for the others', async () => {
    await open(anna, { customers: 'all' });
    await close({ customerId: otherId });
    expect(await run(NEEDS_WINDOW)).toBe('ran');
    expect((await state()).windows).toMatchObject([{ customerId: null, closedFor: [{ customerName: 'Another' }] }]);
    await close({ customerId: app.customerId });
    expect(await run(NEEDS_WINDOW)).toBe('window_needed');
    await open(anna);
    expect(await run(NEEDS_WINDOW)).toBe('ran');
  });

  it('names a renamed customer by both labels', async () => {
    await app.admin.patch(`/v1/customers/${app.customerId}`).set('If-Match', '*').send({ name: 'Renamed' }).expect(200);
    const { body } = await app.admin.get(`${AT}/draft?customerId=${app.customerId}`).expect(200);
    expect(body).toMatchObject({ installation, customers: [`${app.customerId} Renamed`, label] });
  });

  it('shows a customer only its own clusters, and the windows that cover them', async () => {
    await open(anna, { customers: [`${otherId} Another`] });
    await open(anna, { customers: 'all' });
    const seenBy = async (customerId: string) => state((await app.tokenFor({ scopes: ['admin'], customerId })).agent);
    const own = await seenBy(app.customerId);
    expect(own).toMatchObject({ clusters: [{ clusterId: app.clusterId }], windows: [{ customerId: null }] });
    expect(JSON.stringify(own)).not.toMatch(/anna|SHA256|Another/);
    expect(await seenBy(otherId)).toMatchObject({ clusters: [], windows: [] });
  });

  it('accepts the signatures of ECDSA, RSA and FIDO keys', async () => {
    const signers = [
      new Signer(directory, 'ecdsa', '-t', 'ecdsa'),
      new Signer(directory, 'rsa', '-t', 'rsa', '-b', '2048'),
    ];
    for (const signer of [...signers, new SecurityKey()]) {
      const id = await add('another', signer);
      app.clock.advance(SECOND_MS);
      await store(signer.sign(window())).expect(201);
      await remove(id).expect(204);
    }
  });

  it('refuses as a signer anything but one strong public key that the service does not have', async () => {
    const { publicKey: own } = (await app.admin.get(`/v1/ssh-credentials/${app.credentialId}`)).body;
    const secret = readFileSync(ben.keyFile, 'utf8');
    const keys = [
      own as string,
      secret,
      `cert-authority ${ben.publicKey}`,
      `${ben.publicKey}\numpire ${stranger.publicKey}`,
      ben.publicKey.replace('ssh-ed25519', 'ssh-rsa'),
      'ssh-ed25519 AAAA',
      new Signer(directory, 'short', '-t', 'rsa', '-b', '1024').publicKey,
    ];
    for (const publicKey of keys) {
      const { body, text } = await app.admin.post(`${AT}/signers`).send({ name: 'ben', publicKey });
      expect(body, publicKey).toMatchObject({ code: 'signer_key_refused' });
      expect(text).not.toContain(secret.split('\n')[2]);
    }
    await app.admin.post(`${AT}/signers`).send({ name: 'again', publicKey: anna.publicKey }).expect(409);
  });

  it('refuses the new key of a rotation as a signer', async () => {
    // Without hosts, the rotation would end at once.
    const wake = vi.spyOn(app.umpire.app.get(KeyRotations), 'wake').mockResolvedValue();
    onTestFinished(() => wake.mockRestore());
    const spare = { name: 'spare', user: 'root', generate: true };
    const path = `/v1/ssh-credentials/${await created(app.admin, '/v1/ssh-credentials', spare)}`;
    const { publicKey } = (await app.admin.post(`${path}/rotation`).expect(202)).body.rotation;
    const { text } = await app.admin.post(`${AT}/signers`).send({ name: 'own', publicKey }).expect(422);
    expect(text).toContain('Umpire logs in');
  });

  it('says so if ssh-keygen is missing, and stores nothing', async () => {
    const signed = anna.sign(window());
    vi.stubEnv('PATH', directory);
    onTestFinished(() => void vi.unstubAllEnvs());
    expect((await store(signed).expect(503)).body).toMatchObject({ code: 'ssh_keygen_failed' });
  });

  it('sends the window that the nodes accept, although another lasts longer', async () => {
    await add('ben', ben);
    await open(anna);
    await open(ben, { until: plus(app.clock.now(), 2 * HOUR_MS) });
    expect([await run(NEEDS_WINDOW), (await state()).clusters[0]?.outdated]).toEqual(['ran', ['signers']]);
  });

  it('closes the earlier windows on a node that does not know the signer of the last one', async () => {
    await add('ben', ben);
    await open(anna);
    await open(ben);
    expect(await close()).toMatchObject({ closed: 2, confirmed: 2, unconfirmed: [] });
  });

  it('removes the signer of the routine scripts only after another has signed them, and closes its windows', async () => {
    await add('ben', ben);
    await takeForRestricted(app);
    await signScripts();
    const id = (await state()).signers[0]?.id ?? '';
    expect((await remove(id).expect(409)).body).toMatchObject({ code: 'signer_in_use' });
    await open(anna);
    await store(ben.sign(routine())).expect(201);
    await remove(id).expect(204);
    expect([await run(SCRIPTS.lookLogin), await run(NEEDS_WINDOW)]).toEqual(['ran', 'window_needed']);
    app.clock.advance(SECOND_MS);
    await store(anna.sign(window())).expect(422);
    expect(await audited('signer.removed')).toContainEqual(
      expect.objectContaining({ data: expect.objectContaining({ name: 'anna' }) }),
    );
  });

  it('deletes old windows, but not the routine permit, a closing that still matters, or their events', async () => {
    await signScripts();
    const kinds = async () => (await app.database.read.manager.find(PermitRow)).map(({ kind }) => kind).toSorted();
    await open(anna);
    await close();
    const events = await audited('access-window.opened');
    app.clock.advance(DAY_MS + HOUR_MS);
    await app.tick('prune-windows');
    expect(await kinds()).toEqual(['routine', 'window']);
    app.clock.advance(DAY_MS);
    await app.tick('prune-windows');
    expect([await kinds(), await audited('access-window.opened')]).toEqual([['routine'], events]);
  });
});
