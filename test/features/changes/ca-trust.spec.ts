/** @module-tag thorough */
import { X509Certificate } from 'node:crypto';
import { beforeEach, describe, expect, it } from 'vitest';
import { Authorities } from '../../../src/certificates/authorities.ts';
import type { CertificateAuthority } from '../../../src/certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../src/certificates/certificates.store.ts';
import { theJob } from '../../../src/kernel/actor.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { addressOf } from '../fake-cluster.ts';
import { startOnboardedApp } from './jobs-app.ts';

let next: CertificateAuthority;

const app = forEachTest(startOnboardedApp);
beforeEach(async () => {
  const first = await app.umpire.app
    .get(CertificatesStore, { strict: false })
    .findAuthority(app.database.read, await caId());
  if (!first) throw new Error('there is no CA');
  next = await app.umpire.app.get(Authorities, { strict: false }).next(first, theJob(randomUUIDv7()));
});

const caId = async (): Promise<string> =>
  (await app.admin.get('/v1/authorities').expect(200)).body.items[0].id as string;
const planned = async (kind: string) => {
  const asked = { kind, clusterId: app.clusterId, options: { caId: next.id }, dryRun: true };
  const { body } = await app.admin.post('/v1/jobs').send(asked).expect(200);
  return body as { findings: { code: string; subject: string }[]; steps: { name: string }[] };
};

describe('the trust of a cluster in the next CA', () => {
  it('is looked up by its nickname, however much else the database holds', async () => {
    const line = `${Buffer.from('QNet CA 2').toString('base64')} C,, ${new X509Certificate(next.pem).raw.toString('base64')}\n`;
    for (const node of [1, 2]) app.hosts.cluster.databases.set(addressOf(node), line);
    const { steps } = await planned('distrust-ca');
    expect(steps.map(({ name }) => name)).toContain('distrust-authority');
    const looks = app.hosts.calls.filter(({ script }) => script === 'gather-certificates.sh');
    expect(looks.map(({ args }) => args.slice(2))).toEqual([
      ['/etc/corosync/qdevice/net/nssdb', 'QNet CA 2'],
      ['/etc/corosync/qdevice/net/nssdb', 'QNet CA 2'],
    ]);
  });

  it('is not changed if a node does not report what its database holds', async () => {
    const unreadable = { exitCode: 255, stdout: '', stderr: 'certutil: function failed: SEC_ERROR_BAD_DATABASE' };
    app.hosts.printed.set(addressOf(2), { certificates: unreadable });
    const { findings } = await planned('distrust-ca');
    expect(findings).toContainEqual(
      expect.objectContaining({ code: 'nss_database_unreadable', severity: 'error', subject: addressOf(2) }),
    );
  });
});
