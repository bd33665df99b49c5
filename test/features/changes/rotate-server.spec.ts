import { afterEach, describe, expect, it, vi } from 'vitest';
import { ArbitersStore } from '../../../src/inventory/arbiters/arbiters.store.ts';
import { Certificate } from '../../../src/certificates/certificate.entity.ts';
import { Steps } from '../../../src/changes/engine/steps.ts';
import { StepWatch } from '../../../src/changes/engine/run/step-watch.ts';
import { StepFailure } from '../../../src/changes/engine/step.ts';
import { plus } from '../../../src/kernel/time.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { anyError } from '../../unit/any-finding.ts';
import { addressOf, ARBITER_ADDRESS } from '../fake-cluster.ts';
import { refusing } from '../fake-hosts.ts';
import { dryRun, startJobsApp, type JobsApp, type Wishes } from './jobs-app.ts';

let app: JobsApp;
afterEach(() => app.close());

/** The service with a cluster that has its device. No real qnetd is listening, so the probe is stubbed. */
const onboarded = async (wishes: Wishes = {}) => {
  app = await startJobsApp(wishes);
  expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
  app.hosts.calls.length = 0;
  return vi.spyOn(app.umpire.app.get(Steps, { strict: false }).named('probe-qnetd'), 'do').mockResolvedValue(null);
};

const instance = async () =>
  (
    await app.umpire.app.get(ArbitersStore, { strict: false }).instancesOf(app.database.read, EVERYTHING, app.arbiterId)
  )[0];
const serverCertificates = async () =>
  app.database.read.manager.find(Certificate, { where: { purpose: 'server' }, order: { id: 'ASC' } });
const refusal = async () =>
  (await app.admin.post('/v1/jobs').send({ kind: 'rotate', arbiterId: app.arbiterId }).expect(409)).body.findings as {
    code: string;
    subject: string;
    message: string;
  }[];

/** Switches the node off: it cannot be probed, and the others no longer see it. */
const switchOff = (id: number): void => {
  app.hosts.cluster.down.add(id);
  for (const script of ['look-gates.sh', 'look-node.sh', 'gather-node.sh'])
    app.hosts.before(script, ({ address }) => {
      if (address === addressOf(id)) throw new SshFailure('ssh_connect_timeout', address as never);
    });
};

describe('a rotation of an arbiter’s server certificate', () => {
  it('says in its plan that it restarts the devices (invariant 53)', async () => {
    await onboarded();
    const { findings, steps } = await dryRun(app, { kind: 'rotate', arbiterId: app.arbiterId });
    expect(findings).toMatchObject([
      { code: 'devices_restart_too', message: expect.stringMatching(/corosync-qdevice on the nodes of c1/) },
    ]);
    expect(steps).toContainEqual(expect.objectContaining({ title: expect.stringContaining('corosync-qdevice') }));
  });

  it.each([2, 3, 4])(
    'with a cluster of %i nodes connected probes each of them, restarts qnetd once, and waits for all',
    async (nodeCount) => {
      await onboarded({ nodeCount });
      const id = await app.rotateServer();
      expect(await app.ended(id)).toMatchObject({ state: 'done', finding: null });
      expect(app.hosts.cluster.qnetd).toEqual({ database: `nssdb.umpire-${id}`, before: null, restarts: 1 });
      const calls = app.hosts.calls.map(({ script, address }) => `${script} ${address}`);
      const restart = calls.findIndex((call) => call.startsWith('replace-qnetd-database.sh'));
      const begun = calls.findLastIndex((call, index) => index < restart && call.startsWith('look-clients.sh'));
      for (let node = 1; node <= nodeCount; node += 1)
        expect(calls.slice(begun, restart)).toContain(`look-gates.sh ${addressOf(node)}`);
      const [certificate] = await serverCertificates();
      expect(certificate).toMatchObject({ state: 'installed', jobId: id });
      expect((await instance())?.serverCertificateId).toBe(certificate?.id);
    },
  );

  it('restarts qnetd while no device runs, and starts them all again', async () => {
    await onboarded();
    const running = () => app.hosts.cluster.nodes.filter(({ runsDevice }) => runsDevice).length;
    const seen: number[] = [];
    app.hosts.before('replace-qnetd-database.sh', () => void seen.push(running()));
    expect(await app.ended(await app.rotateServer())).toMatchObject({ state: 'done' });
    expect([seen.at(-1), running()]).toEqual([0, 2]);
  });

  it('releases the devices before it tries again, if qnetd cannot be restarted while they are held', async () => {
    await onboarded();
    const running = () => app.hosts.cluster.nodes.filter(({ runsDevice }) => runsDevice).length;
    app.hosts.before('replace-qnetd-database.sh', () => (running() === 0 ? refusing('clients_changed') : undefined));
    expect(await app.ended(await app.rotateServer())).toMatchObject({ state: 'done' });
    expect(app.hosts.cluster.nodes).toMatchObject(
      Array(2).fill({ runsDevice: true, handOver: { isHeld: false, side: null } }),
    );
  });

  it('replaces the first certificate with the second, in a copy of the live database, which has its revocations and CAs', async () => {
    await onboarded();
    await app.ended(await app.rotateServer());
    const [asked] = app.hosts.changes.filter(({ script }) => script === 'request-key.sh');
    expect(asked?.args.slice(5)).toEqual(['/etc/corosync/qnetd/nssdb', 'QNetd Cert']);
    await app.ended(await app.rotateServer());
    expect((await serverCertificates()).map(({ state }) => state)).toEqual(['superseded', 'installed']);
    expect((await instance())?.serverCertificateId).toBe((await serverCertificates())[1]?.id);
  });

  it('is refused while a connected cluster depends on the arbiter’s vote, and says which, and what to do (invariant 5)', async () => {
    await onboarded();
    switchOff(2);
    const [finding] = await refusal();
    expect(finding).toMatchObject({ code: 'restart_loses_quorum', subject: 'c1' });
    expect(finding?.message).toMatch(/Bring its nodes back/);
    expect(app.hosts.changes).toEqual([]);
  });

  it('is refused, naming the node, while a connected node has an expired certificate that a restarted qnetd would reject (invariant 17)', async () => {
    await onboarded();
    await app.database.write((tx) =>
      tx.manager.update(Certificate, { purpose: 'client' }, { notAfter: plus(app.clock.now(), -1_000) }),
    );
    const [finding, ...others] = await refusal();
    expect(finding).toMatchObject({ code: 'client_certificate_ended', subject: 'c1' });
    expect(finding?.message).toMatch(/Rotate the certificates of "c1" first/);
    expect(others).toEqual([]);
    expect(app.hosts.changes).toEqual([]);
  });

  it('skips a node whose certificate was revoked, and names it: qnetd will not accept it again', async () => {
    const probe = await onboarded();
    const { nodes } = (await app.admin.get(`/v1/clusters/${app.clusterId}`).expect(200)).body;
    const { id: nodeId } = nodes.find(({ address }: { address: string }) => address === addressOf(1));
    await app.database.write((tx) =>
      tx.manager.update(Certificate, { nodeId }, { state: 'revoked', revokedAt: app.clock.now() }),
    );
    probe.mockImplementation(() => Promise.resolve(app.hosts.cluster.disconnected.add(1)).then(() => null));
    const job = await app.ended(await app.rotateServer());
    expect(job).toMatchObject({
      state: 'done',
      findings: [{ code: 'revoked_client_connected', subject: 'c1' }, { code: 'devices_restart_too' }],
    });
    expect(app.hosts.cluster.qnetd.restarts).toBe(1);
  });

  it('is allowed with one of four nodes dead: three have quorum on their own', async () => {
    await onboarded({ nodeCount: 4 });
    switchOff(4);
    expect(await app.ended(await app.rotateServer())).toMatchObject({ state: 'done' });
  });

  it('is refused while an unregistered cluster is connected (invariant 5)', async () => {
    app = await startJobsApp();
    await app.ended(await app.onboard());
    await app.ended(await app.offboard());
    for (const node of app.hosts.cluster.nodes) node.runsDevice = true;
    expect((await refusal()).map(({ code }) => code)).toEqual(['restart_impact_unknown']);
  });

  it('turns back before the restart when a node is lost meanwhile, and the undo restarts nothing (invariants 5, 9)', async () => {
    await onboarded();
    app.hosts.before('build-database.sh', () => switchOff(2));
    const job = await app.ended(await app.rotateServer());
    expect(job).toMatchObject({ state: 'undone', finding: { code: 'restart_loses_quorum' } });
    expect(app.hosts.cluster.qnetd).toEqual({ database: 'nssdb.umpire-1', before: null, restarts: 0 });
    expect((await serverCertificates()).map(({ state }) => state)).toEqual(['discarded']);
  });

  it('checks again if the clients changed between the probe and the restart', async () => {
    await onboarded();
    let restarts = 0;
    app.hosts.before('replace-qnetd-database.sh', () => {
      restarts += 1;
      // The first only asks whether anything is left to be restarted.
      if (restarts === 2) return { exitCode: 70, stdout: '', stderr: 'umpire: clients_changed: others\n' };
    });
    expect(await app.ended(await app.rotateServer())).toMatchObject({ state: 'done' });
    expect(restarts).toBe(3);
    const looks = app.hosts.calls.filter(({ script }) => script === 'look-clients.sh').length;
    expect(looks).toBeGreaterThanOrEqual(6);
  });
});

describe('a rotation of a server certificate whose qnetd was already restarted', () => {
  it('does not wait for a node that is rebooting by then: its cluster could not afford an undo (invariants 5, 15)', async () => {
    const probe = await onboarded();
    probe.mockImplementation(() => Promise.resolve(switchOff(2)).then(() => null));
    expect(await app.ended(await app.rotateServer())).toMatchObject({ state: 'done', finding: null });
    expect(app.hosts.cluster.qnetd.restarts).toBe(1);
  });

  it('does not recheck the clusters if the service died before recording the restart (invariants 8, 10)', async () => {
    await onboarded();
    let deaths = 0;
    app.umpire.app.get(StepWatch, { strict: false }).observe((moment, { name }) => {
      if (name !== 'replace-server-certificate' || moment !== 'effected' || deaths > 0) return Promise.resolve();
      deaths += 1;
      switchOff(2);
      return Promise.reject(new SshFailure('ssh_connection_lost', ARBITER_ADDRESS as never));
    });
    expect(await app.ended(await app.rotateServer())).toMatchObject({ state: 'done' });
    expect([deaths, app.hosts.cluster.qnetd.restarts]).toEqual([1, 1]);
  });
});

describe('a rotation of a server certificate that fails after the restart', () => {
  const failing = anyError('arbiter_certificate_differs', 'north', 'Another one is shown.');

  it('restores the old one with another restart, gated like the first', async () => {
    const probe = await onboarded();
    probe.mockRejectedValue(new StepFailure(failing));
    expect(await app.ended(await app.rotateServer())).toMatchObject({
      state: 'undone',
      finding: { code: failing.code },
    });
    expect(app.hosts.cluster.qnetd).toEqual({ database: 'nssdb.umpire-1', before: null, restarts: 2 });
  });

  it('freezes if a cluster cannot afford that restart, and continues when it can (invariants 5, 15)', async () => {
    const probe = await onboarded();
    probe.mockImplementation(() => {
      switchOff(2);
      return Promise.reject(new StepFailure(failing));
    });
    const frozen = await app.ended(await app.rotateServer());
    expect(frozen.state).toBe('frozen');
    expect(app.hosts.cluster.qnetd.restarts).toBe(1);
    app.hosts.cluster.down.clear();
    app.hosts.leave('look-gates.sh');
    await app.admin.post(`/v1/jobs/${frozen.id}/retry`).expect(202);
    expect(await app.ended(frozen.id)).toMatchObject({ state: 'undone' });
    expect(app.hosts.cluster.qnetd).toMatchObject({ database: 'nssdb.umpire-1', restarts: 2 });
  });
});
