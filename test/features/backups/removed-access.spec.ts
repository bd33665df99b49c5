import { X509Certificate } from 'node:crypto';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { Certificate } from '../../../src/certificates/certificate.entity.ts';
import { StepWatch } from '../../../src/changes/engine/run/step-watch.ts';
import { Steps } from '../../../src/changes/engine/steps.ts';
import { DependenciesStore } from '../../../src/inventory/arbiters/dependencies.store.ts';
import { RecordReplacement } from '../../../src/inventory/arbiters/record-replacement.ts';
import type { Finding } from '../../../src/kernel/finding.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { created, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { ANNA, BEN, fingerprintOf, NODES, prepareRestriction, type Restrictable } from '../changes/restrictable.ts';
import { startConformanceApp, unmetIn, type ConformanceApp } from '../conformance/conformance-app.ts';
import { ARBITER_ADDRESS, told } from '../fake-cluster.ts';
import { shown } from '../records/requests.ts';

const [FIRST, SECOND] = NODES;

const run = async (app: JobsApp, request: object): Promise<void> =>
  expect(await app.ended(await created(app.admin, '/v1/jobs', request, 202))).toMatchObject({ state: 'done' });
const freeze = (app: JobsApp) => app.admin.post('/v1/freeze').send({ reason: 'a test' });
const unfreeze = (app: JobsApp) => app.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);

describe('a restored arbiter (invariant 43)', () => {
  let app: ConformanceApp;
  afterEach(() => app.close());

  const restore = (): void => {
    app.hosts.cluster.revocations = null;
    app.hosts.cluster.distrusted.clear();
  };
  const listed = (): string[] => app.hosts.cluster.revocations?.entries.map(({ serial }) => serial) ?? [];
  const changesOfRound = async (): Promise<string[]> => {
    app.hosts.calls.length = 0;
    await app.tick('restore-revocations');
    return app.hosts.changes.map(({ script }) => script);
  };

  it('fails a check while Umpire is frozen, then gets its revocations back, and is left alone afterwards', async () => {
    app = await startConformanceApp();
    await run(app, { kind: 'revoke', clusterId: app.clusterId, options: { nodeId: 1 } });
    const serials = listed();
    expect(await changesOfRound()).toEqual([]);
    await app.turn();

    restore();
    await freeze(app);
    expect(await changesOfRound()).toEqual([]);
    await app.turn();
    expect(unmetIn(await app.shown('arbiters'))).toContain('failed revocations_in_force');

    await unfreeze(app);
    expect(await changesOfRound()).toEqual(['publish-revocations.sh', 'distrust-certificate.sh']);
    expect([listed(), [...app.hosts.cluster.distrusted]]).toEqual([serials, [`umpire-revoked-${serials[0]}`]]);
    expect(await changesOfRound()).toEqual([]);
    await app.turn();
    expect(unmetIn(await app.shown('arbiters'))).not.toContain('failed revocations_in_force');
    const { items } = await shown(app.admin, '/v1/audit/events?kind=revocation-list.outdated');
    expect(items).toMatchObject([{ data: { arbiterId: app.arbiterId, serials } }]);
  });

  it('refuses an off-boarded cluster again, but not while the job may still be undone', async () => {
    app = await startConformanceApp();
    let whileOpen: string[] | undefined;
    app.umpire.app.get(StepWatch, { strict: false }).observe(async (moment) => {
      const isRecorded = await app.database.read.manager.existsBy(Certificate, { state: 'revoked' });
      if (moment !== 'intended' || !isRecorded || whileOpen) return;
      whileOpen = [];
      restore();
      await app.tick('restore-revocations');
      whileOpen = [...app.hosts.cluster.distrusted];
    });
    await run(app, { kind: 'offboard', clusterId: app.clusterId });
    expect(whileOpen).toEqual([]);
    await app.tick('restore-revocations');
    expect([listed().length, app.hosts.cluster.distrusted.size]).toEqual([2, 2]);
  });
});

describe('a restored node (invariant 43)', () => {
  let app: ConformanceApp;
  afterEach(() => app.close());

  const boot = async (cluster: Restrictable, address: string, stamp: string): Promise<void> => {
    app.hosts.printed.set(address, { ...app.hosts.printed.get(address), sshd: told(stamp) });
    await cluster.watch();
    await app.turn();
  };

  it('is made to refuse a former host of its arbiter again, as soon as it has booted', async () => {
    app = await startConformanceApp();
    const cluster = await prepareRestriction(app);
    // No real qnetd is listening.
    vi.spyOn(cluster.part(Steps).named('probe-qnetd'), 'do').mockResolvedValue(null);
    // The fake hosts have one arbiter, so a rotation stands in for the start of the new host.
    await run(app, { kind: 'rotate', arbiterId: app.arbiterId });
    const old = await app.database.read.manager.findOneByOrFail(Certificate, { purpose: 'server' });
    const takeover = { old: { address: ARBITER_ADDRESS, hostKey: null }, newAddress: ARBITER_ADDRESS, isReturn: false };
    await app.database.write((tx) => cluster.part(RecordReplacement).run(tx, app.arbiterId, takeover));
    await run(app, { kind: 'rotate', arbiterId: app.arbiterId });
    await app.tick('refuse-old-hosts');
    expect(await cluster.part(DependenciesStore).dependents(app.database.read)).toEqual([]);

    const { databases } = app.hosts.cluster;
    const snapshot = databases.get(SECOND) ?? '';
    const refusal = `${btoa('umpire-revoked-')} p,, ${new X509Certificate(old.pem ?? '').raw.toString('base64')}\n`;
    for (const address of NODES) databases.set(address, `${databases.get(address)}${refusal}`);
    const refusalsAfterBoot = async (stamp: string): Promise<unknown[]> => {
      app.hosts.calls.length = 0;
      await boot(cluster, SECOND, stamp);
      await app.tick('refuse-old-hosts');
      const sent = app.hosts.calls.filter(
        ({ script, address }) => script === 'refuse-servers.sh' && address === SECOND,
      );
      return sent.map(({ payload }) => payload['PAYLOAD_SERVERS']);
    };
    expect([await refusalsAfterBoot('1'), await refusalsAfterBoot('2')]).toEqual([[], []]);
    databases.set(SECOND, snapshot);
    expect(await refusalsAfterBoot('3')).toEqual([expect.stringContaining(old.serial)]);
  });

  it('fails a check if it accepts a removed signer, as soon as it has booted', async () => {
    app = await startConformanceApp();
    const cluster = await prepareRestriction(app);
    await cluster.run();
    await boot(cluster, SECOND, '1');
    setSigners(app, [SECOND], ANNA, BEN);
    await boot(cluster, SECOND, '1');
    expect(unmetIn(await app.shown('clusters'))).not.toContain('failed gate_as_recorded');
    await boot(cluster, SECOND, '2');
    expect(unmetIn(await app.shown('clusters'))).toContain('failed gate_as_recorded');
  });
});

const setSigners = ({ hosts }: JobsApp, addresses: readonly string[], ...signers: (typeof ANNA)[]): void => {
  for (const gate of addresses.flatMap((address) => hosts.gates.get(address) ?? []))
    gate.settings = { ...gate.settings, signers: signers.map(({ publicKey }) => publicKey) };
};

describe('a restored Umpire (invariant 43)', () => {
  let app: JobsApp;
  let cluster: Restrictable;
  afterEach(() => app.close());

  const start = async (...signers: (typeof ANNA)[]): Promise<void> => {
    app = await startJobsApp();
    cluster = await prepareRestriction(app);
    await cluster.trust(...signers);
    await cluster.run();
  };
  const signers = async (): Promise<string[]> =>
    (await shown(app.admin, '/v1/restrictions')).signers.map(({ name }: { name: string }) => name);
  const onNodes = () => NODES.map((address) => app.hosts.gates.get(address)?.settings.signers.length);

  /** The fake hosts answer only its questions about access. */
  const compare = async (): Promise<{ adopted: Finding[]; unresolved: Finding[]; suspendedTokens: object[] }> => {
    app.hosts.cluster.arbiterIsDown = true;
    app.hosts.before('gather-node.sh', ({ address }) => {
      throw new SshFailure('ssh_connect_timeout', address as never);
    });
    // The advice of a comparison is often to repeat it.
    for (let round = 0; round < 3; round++) {
      await app.admin.post('/v1/restore').expect(202);
      await app.tick('compare-restored-hosts');
    }
    app.hosts.leave('gather-node.sh');
    await unfreeze(app);
    return shown(app.admin, '/v1/restore');
  };

  it('removes a signer whom a node has dropped, says so, and names who still has access', async () => {
    await start(ANNA, BEN);
    await cluster.openWindow(BEN);
    await app.tokenFor({ name: 'laptop of ben', scopes: ['admin'] });
    setSigners(app, [SECOND], ANNA);
    const { adopted, unresolved, suspendedTokens } = await compare();
    expect(await signers()).toEqual(['anna']);
    expect(adopted).toMatchObject([
      { severity: 'warning', params: { signer: 'ben', key: fingerprintOf(BEN) } },
      { message: expect.stringContaining('umpire tokens keep') },
    ]);
    expect(unresolved[0]?.message).toMatch(/Valid tokens: first admin token\. Signers: anna\.$/);
    expect(suspendedTokens).toMatchObject([{ name: 'laptop of ben' }]);
    expect((await shown(app.admin, '/v1/restrictions')).windows).toEqual([]);
    await cluster.openWindow(ANNA);
    await cluster.run();
    expect(onNodes()).toEqual([1, 1]);
  });

  it('keeps a signer whom the nodes have not been given yet', async () => {
    await start(ANNA);
    await cluster.trust(ANNA, BEN);
    await compare();
    expect(await signers()).toEqual(['anna', 'ben']);
  });

  it('gives no dropped signer back to nodes that it has not compared, until a person has added the key there', async () => {
    await start(ANNA, BEN);
    setSigners(app, NODES, ANNA);
    await cluster.openWindow(ANNA);
    expect(await cluster.plan()).toMatchObject({
      allowed: false,
      findings: [{ code: 'signer_dropped', params: { signer: 'ben' } }],
    });
    setSigners(app, [FIRST], ANNA, BEN);
    await cluster.run();
    expect(onNodes()).toEqual([2, 2]);
  });
});
