import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

import { commonNameOf, readCertificate } from '../../src/certificates/rules/certificate-reading.ts';
import { probeQnetd } from '../../src/corosync/probe/qnetd-probe.ts';
import { DATABASE_FILES, DatabaseDirectory, Nickname } from '../../src/corosync/qnetd/nss.ts';
import { JumpRoute } from '../../src/inventory/jump-hosts/jump-route.ts';
import { instant } from '../../src/kernel/time.ts';
import { HostConnections } from '../../src/platform/ssh/host-connections.ts';
import { Ssh2Connector } from '../../src/platform/ssh/ssh2-connector.ts';
import { unhinderedMs } from '../runner/cpu-time.ts';
import { makeAuthority, must, type TestAuthority } from '../unit/certificates/x509/authority.ts';
import { LOOPBACK, Sshd } from '../unit/platform/ssh/sshd.ts';
import { labObstacle } from './machine.ts';
import { DEFAULT_RELEASE } from './plan.ts';
import { silentProgress } from './progress.ts';
import { inRoot, startQnetd, type RealQnetd } from './real-qnetd.ts';
import { buildRoot } from './roots.ts';

const DEADLINE = { deadlineMs: 30_000 };
const probe = (port: number) => probeQnetd({ host: LOOPBACK, port });

beforeAll(() => buildRoot(DEFAULT_RELEASE, silentProgress));

describe.skipIf(labObstacle() !== null)("the names of NSS's entries", () => {
  it("are those of Debian's own script for the arbiter", () => {
    const script = readFileSync(inRoot('/usr/bin/corosync-qnetd-certutil'), 'utf8');
    expect(script).toContain(`CA_NICKNAME="${Nickname.qnetCa}"`);
    expect(script).toContain(`SERVER_NICKNAME="${Nickname.qnetdCert}"`);
    expect(script).toContain(`CERTDB_FILES=("${DATABASE_FILES.join(' ')}"`);
    expect(DatabaseDirectory.qnetd).toBe(`${/CONFIG_DIR="(.*)"/.exec(script)?.[1]}/nssdb`);
  });

  it("are those of Debian's own script for a node", () => {
    const script = readFileSync(inRoot('/usr/sbin/corosync-qdevice-net-certutil'), 'utf8');
    expect(script).toContain(`CA_NICKNAME="${Nickname.qnetCa}"`);
    expect(script).toContain(`CLUSTER_NICKNAME="${Nickname.clusterCert}"`);
    expect(DatabaseDirectory.qdevice).toBe(`${/BASE_DIR="(.*)"/.exec(script)?.[1]}/nssdb`);
  });
});

describe.skipIf(labObstacle() !== null)('a real corosync-qnetd', { tags: 'nss' }, () => {
  let authority: TestAuthority;
  const running: RealQnetd[] = [];
  const start = async (...how: [tls: 'off' | 'on' | 'req', ...options: string[]]): Promise<RealQnetd> => {
    const qnetd = await startQnetd(authority, ...how);
    running.push(qnetd);
    return qnetd;
  };
  let required: RealQnetd;
  beforeAll(async () => {
    authority = await makeAuthority('p256');
    required = await start('req');
  });
  afterAll(() => Promise.all(running.map((qnetd) => qnetd.stop())));

  it('started with -s req shows its mode and its certificate', async () => {
    const { tls, clientCertificateRequired, certificate } = must(await probe(required.port));
    expect({ tls, clientCertificateRequired }).toEqual({
      tls: 'required',
      clientCertificateRequired: true,
    });
    const reading = must(readCertificate(certificate ?? Buffer.alloc(0), 'qnetd'));
    expect(commonNameOf(reading.subject)).toBe('Qnetd Server');
    expect(reading.issuer.der).toEqual(must(readCertificate(authority.ca.der, 'ca')).subject.der);
  });

  it('started with -s on shows that a client may stay in plain text', async () => {
    const { port } = await start('on');
    expect(await probe(port)).toMatchObject({ ok: true, value: { tls: 'on', clientCertificateRequired: true } });
  });

  it('started with -s off has no certificate to show', async () => {
    const { port } = await start('off');
    expect(await probe(port)).toMatchObject({
      ok: true,
      value: { tls: 'off', certificate: null },
    });
  });

  it('started with -c off requires no client certificate', async () => {
    const { port } = await start('req', '-c', 'off');
    const tried = must(await probe(port));
    expect(tried).toMatchObject({ clientCertificateRequired: false });
  });

  it('is unaffected: no probe creates a cluster or stays connected', async () => {
    for (let i = 0; i < 10; i += 1) await probe(required.port);
    await expect.poll(() => required.tool('-s')).toMatch(/Connected clients:\s+0\s/);
    expect(required.tool('-s')).toMatch(/Connected clusters:\s+0\s/);
    expect(required.tool('-l').trim()).toBe('');
  });

  it('is probed within its deadline', async () => {
    const start = unhinderedMs();
    await probe(required.port);
    expect(unhinderedMs() - start).toBeLessThan(4_000);
  });

  it('is probed through a real sshd', { tags: 'sshd' }, async () => {
    await using jumpHost = await Sshd.start();
    const ssh = new Ssh2Connector({ now: () => instant(0) });
    const route = new JumpRoute(
      { id: 'jump', name: 'bastion', address: LOOPBACK },
      () => new HostConnections(() => ssh.connect(jumpHost.target, DEADLINE)),
    );
    await using _closing = { [Symbol.asyncDispose]: () => route.close() };
    const qnetd = await startQnetd(authority, 'req');
    const target = { host: LOOPBACK, port: qnetd.port };
    const probed = await probeQnetd({ ...target, route }, DEADLINE).finally(() => qnetd.stop());
    expect(probed).toMatchObject({ ok: true, value: { tls: 'required', certificate: expect.any(Uint8Array) } });
    expect((await probeQnetd({ ...target, route }, DEADLINE)).findings).toMatchObject([{ code: 'qnetd_refused' }]);
  });
});
