import { X509Certificate } from 'node:crypto';
import { beforeEach, describe, expect, it } from 'vitest';
import { CertificateAuthority } from '../../../src/certificates/certificate.entity.ts';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { DAY_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { created, eventually } from '../changes/jobs-app.ts';
import { addressOf, ARBITER_ADDRESS, told } from '../fake-cluster.ts';
import { epoch, type ShownRenewal } from '../renewal/renewal-app.ts';
import { acceptAnyScript, startRestrictedApp } from './restricted-app.ts';

const app = forEachTest(startRestrictedApp);
beforeEach(async () => {
  acceptAnyScript(app);
  // Gives qnetd a certificate that is on record.
  await app.ended(await app.rotateServer());
});

const get = async (path: string) => (await app.admin.get(path).expect(200)).body;
const renewal = (): Promise<ShownRenewal> => get(`/v1/renewals/${app.clusterId}`);
const rotations = () => app.database.read.manager.findBy(Job, { kind: 'rotate' });

const renew = async (): Promise<void> => {
  await app.tick('watch-renewals');
  for (const { id } of await rotations()) await app.ended(id);
};

/** The fake hosts are no match for the conformance checks, and are not read all the time. */
const alertsAboutPermits = async () => {
  await app.tick('evaluate-alerts', 'update-incidents');
  const { items } = (await get('/v1/alerts?state=open')) as { items: { rule: string; severity: string }[] };
  return items.filter(({ rule }) => /^(signature|certificate|job)/.test(rule));
};

describe('a restricted cluster without any window', () => {
  it('is watched, checked and renewed for years, and no gate refuses anything', { tags: 'thorough' }, async () => {
    for (let days = 0; days < 3 * 365; days += 45) {
      app.clock.advance(45 * DAY_MS);
      await renew();
      await renew();
      await app.tick('look-at-arbiter', 'look-at-nodes', 'check-conformance', 'scan-certificates');
      expect(await alertsAboutPermits()).toEqual([]);
    }
    const jobs = await rotations();
    expect(jobs.filter(({ state }) => state !== 'done')).toEqual([]);
    expect(jobs.filter(({ clusterId }) => clusterId !== null).length).toBeGreaterThan(1);
    expect(jobs.filter(({ clusterId }) => clusterId === null).length).toBeGreaterThan(1);
    expect(app.hosts.calls.map(({ script }) => script)).toEqual(
      expect.arrayContaining(['look-node.sh', 'look-conformance-node.sh', 'gather-certificates.sh']),
    );
    expect(app.refusals()).toEqual([]);
  });

  it('gets a new CA', { tags: 'thorough' }, async () => {
    const { pem } = await app.database.read.manager.findOneByOrFail(CertificateAuthority, { generation: 1 });
    const line = `${Buffer.from('QNet CA').toString('base64')} CT,c,c ${new X509Certificate(pem).raw.toString('base64')}\n`;
    for (const address of [ARBITER_ADDRESS, addressOf(1), addressOf(2)]) app.hosts.cluster.databases.set(address, line);
    const id = await created(
      app.admin,
      '/v1/campaigns',
      { kind: 'ca-rollover', arbiterId: app.arbiterId, reason: 'a test' },
      202,
    );
    const driven = async () => (await app.tick('drive-campaigns'), get(`/v1/campaigns/${id}`));
    const campaign = await eventually(driven, ({ state }) => state !== 'running');
    expect(campaign).toMatchObject({ state: 'done', stoppedBecause: null });
    const onNodes = app.hosts.calls.filter(({ address }) => address !== ARBITER_ADDRESS).map(({ script }) => script);
    expect(onNodes).toEqual(
      expect.arrayContaining(['trust-ca.sh', 'adopt-certificate.sh', 'distrust-ca.sh', 'withdraw-ca.sh']),
    );
    expect(app.refusals()).toEqual([]);
  });
});

describe('after an upgrade that changes routine scripts', () => {
  it('one quiet incident asks for the signature, and becomes urgent before a certificate expires', async () => {
    await renew();
    await app.signScripts(['gather-node.sh', 'look-conformance-node.sh', 'gather-certificates.sh']);
    const passTo = async (time: string | null) => {
      app.clock.advance(epoch(time) - app.clock.now());
      for (const minutes of [1, 20]) {
        app.clock.advance(minutes * MINUTE_MS);
        await renew();
        await app.tick('check-conformance', 'scan-certificates', 'evaluate-alerts');
      }
      app.clock.advance(MINUTE_MS);
    };
    const incidents = async () => {
      const { items } = (await get('/v1/incidents?state=open')) as { items: { diagnosis: { key: string } }[] };
      return items.filter(({ diagnosis }) => diagnosis.key === 'signature');
    };
    const diagnosis = { cause: 'signature_needed', action: { command: 'umpire restrict --sign' } };

    await passTo((await renewal()).dueAt);
    expect(await alertsAboutPermits()).toMatchObject([{ rule: 'signature_needed', severity: 'warning' }]);
    expect(await incidents()).toMatchObject([{ severity: 'warning', diagnosis }]);
    expect(await renewal()).toMatchObject({ state: 'due', failures: 0, finding: { code: 'signature_needed' } });

    await passTo((await renewal()).lastCallAt);
    expect((await alertsAboutPermits()).map(({ rule }) => rule).toSorted()).toEqual([
      'signature_needed',
      'signature_overdue',
    ]);
    expect(await incidents()).toMatchObject([{ severity: 'error', diagnosis }]);
    expect(app.refusals()).toEqual([]);

    await app.signScripts();
    app.clock.advance(10 * MINUTE_MS);
    await renew();
    await renew();
    expect((await rotations()).filter(({ clusterId }) => clusterId !== null)).toMatchObject([{ state: 'done' }]);
    expect(await alertsAboutPermits()).toEqual([]);
  });
});

describe('the diagnosis', () => {
  const diagnosis = async () => {
    app.clock.advance(MINUTE_MS);
    await app.tick('look-at-arbiter', 'look-at-nodes');
    return (await get(`/v1/clusters/${app.clusterId}/vote`)).diagnosis;
  };

  it('names a gate that refuses the reading', async () => {
    const gate = app.hosts.gates.get(addressOf(2)) ?? expect.fail();
    gate.settings = { ...gate.settings, signers: [] };
    expect(await diagnosis()).toMatchObject({
      cause: 'gate_refuses',
      what: expect.stringMatching(/^The gate on \S+ refuses/) as string,
    });
  });

  it('mentions the window where its command needs one', async () => {
    app.hosts.printed.set(addressOf(2), { hold: told('lasting\n') });
    expect(await diagnosis()).toMatchObject({
      cause: 'device_held',
      next: expect.stringContaining(`this needs an access window: "umpire window --customer 'The customer'"`) as string,
    });
  });
});
