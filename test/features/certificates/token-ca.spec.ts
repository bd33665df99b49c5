import { X509Certificate } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { AuditEventRow } from '../../../src/audit/audit-event.entity.ts';
import { Authorities } from '../../../src/certificates/authorities.ts';
import { CertificateAuthority } from '../../../src/certificates/certificate.entity.ts';
import { Generations } from '../../../src/certificates/generations.ts';
import { IssueCertificate } from '../../../src/certificates/issue-certificate.ts';
import { theJob } from '../../../src/kernel/actor.ts';
import { HostRefusal } from '../../../src/inventory/hosts/host-session.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { honest } from '../../unit/certificates/x509/hostile-requests.ts';
import { request } from '../../unit/certificates/x509/request-builder.ts';
import { onSoftToken, PIN, SoftToken } from '../../unit/certificates/x509/soft-token.ts';
import { startApp, type TestApp, type TestOptions } from '../app.ts';
import { clientOrder } from './host-orders.ts';

describe('A CA whose key is in a token', () => {
  onSoftToken(() => {
    let soft: SoftToken;
    let app: TestApp;
    beforeAll(() => {
      soft = new SoftToken();
    });
    beforeEach(async () => {
      app = await startApp({ config: { pkcs11: soft.config } });
    });
    afterEach(() => app.close());
    afterAll(() => soft.remove());

    const made = (instanceId: string): Promise<CertificateAuthority> =>
      app.umpire.app.get(Authorities).ensure(instanceId, theJob(randomUUIDv7()));
    const issue = (instanceId: string): Promise<string> =>
      app.umpire.app.get(IssueCertificate).issue(clientOrder(instanceId), request(honest).toString('base64'));
    const refusal = (instanceId: string): Promise<string> =>
      issue(instanceId).catch((thrown: unknown) =>
        thrown instanceof HostRefusal ? thrown.finding.code : String(thrown),
      );
    const restart = async (config: TestOptions['config']): Promise<void> => {
      await app.stop();
      app = await startApp({ dataDirectory: app.config.dataDirectory, config: { ...config }, clock: app.clock });
    };
    const issues = async (instanceId: string): Promise<boolean> => {
      const { pem, caPem } = await app.umpire.app.get(IssueCertificate).issued(await issue(instanceId));
      return new X509Certificate(pem).verify(new X509Certificate(caPem).publicKey);
    };

    it('records the key’s location in its row and in the audit log', async () => {
      const { id, keyUri, sealedPrivateKey } = await made(randomUUIDv7());
      const keyId = id.replaceAll('-', '').replace(/../g, '%$&');
      expect([keyUri, sealedPrivateKey]).toEqual([`pkcs11:token=umpire%20ca;id=${keyId};type=private`, null]);
      const event = await app.database.read.manager.findOneByOrFail(AuditEventRow, { kind: 'ca.created' });
      expect(event.data).toMatchObject({ caId: id, keyUri });
    });

    it('issues certificates, even after a restart, without the service ever holding its key (invariant 16)', async () => {
      const instanceId = randomUUIDv7();
      expect(await issues(instanceId)).toBe(true);
      await restart({ pkcs11: soft.config });
      expect(await issues(instanceId)).toBe(true);
      const tokenFiles = readdirSync(soft.directory, { recursive: true, withFileTypes: true })
        .filter((entry) => entry.isFile() && entry.name !== 'pin')
        .map((entry) => readFileSync(join(entry.parentPath, entry.name)));
      for (const bytes of [app.stored(), Buffer.from(app.logged()), ...tokenFiles]) {
        expect(bytes.includes('PRIVATE KEY')).toBe(false);
        expect(bytes.includes(PIN)).toBe(false);
      }
    });

    it('coexists with an older CA, whose sealed key still works', async () => {
      await restart({ pkcs11: null });
      const before = randomUUIDv7();
      const after = randomUUIDv7();
      expect((await made(before)).keyUri).toBeNull();
      await restart({ pkcs11: soft.config });
      expect((await made(after)).sealedPrivateKey).toBeNull();
      expect(await issues(before)).toBe(true);
      expect(await issues(after)).toBe(true);
    });

    it('signs nothing while no token is configured; the service reports this and keeps running', async () => {
      const instanceId = randomUUIDv7();
      await made(instanceId);
      await restart({ pkcs11: null });
      expect(await refusal(instanceId)).toBe('token_not_configured');
      await app.admin.get('/v1/certificates').expect(200);
      expect(await issues(randomUUIDv7())).toBe(true);
    });

    it('signs nothing while the token is unavailable, and signs again once it is back', async () => {
      const instanceId = randomUUIDv7();
      await made(instanceId);
      await restart({ pkcs11: { ...soft.config, module: '/etc/hostname' } });
      expect(await refusal(instanceId)).toBe('token_unreachable');
      await restart({ pkcs11: soft.config });
      expect(await issues(instanceId)).toBe(true);
    });

    it('stops issuing when its instance is retired, and logs which key remains in the token', async () => {
      const instanceId = randomUUIDv7();
      const { id: caId, keyUri } = await made(instanceId);
      const retire = app.umpire.app.get(Generations);
      await app.database.write((tx) => retire.retire(tx, instanceId, theJob(randomUUIDv7())));
      const { manager } = app.database.read;
      expect(await manager.findOneBy(CertificateAuthority, { id: caId })).toMatchObject({
        keyUri,
        issuingSince: null,
        distrustedAt: app.clock.now(),
      });
      const event = await manager.findOneByOrFail(AuditEventRow, { kind: 'ca.key-left-in-token' });
      expect(event.data).toMatchObject({ caId, instanceId, keyUri });
    });

    it('is not created or stored if the token refuses', async () => {
      soft.writePin('0000');
      expect(await refusal(randomUUIDv7())).toBe('token_pin_refused');
      soft.writePin(PIN);
      expect(await app.database.read.manager.count(CertificateAuthority)).toBe(0);
    });
  });
});
