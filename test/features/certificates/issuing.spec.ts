import { execFile } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import pMap from 'p-map';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { AuditEventRow } from '../../../src/audit/audit-event.entity.ts';
import { Authorities } from '../../../src/certificates/authorities.ts';
import { Certificate, CertificateAuthority } from '../../../src/certificates/certificate.entity.ts';
import { Generations } from '../../../src/certificates/generations.ts';
import { IssueCertificate } from '../../../src/certificates/issue-certificate.ts';
import { theJob } from '../../../src/kernel/actor.ts';
import { HOUR_MS } from '../../../src/kernel/time.ts';
import { HostRefusal } from '../../../src/inventory/hosts/host-session.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { directoryForAllTests, forAllTests } from '../../runner/set-up.ts';
import { LIES, REFUSED } from '../../unit/certificates/x509/hostile-corpus.ts';
import { honest, honestRsa } from '../../unit/certificates/x509/hostile-requests.ts';
import { createNssDatabase } from '../../unit/certificates/x509/nss-database.ts';
import { request, spkiOf } from '../../unit/certificates/x509/request-builder.ts';
import { onEachDatabase } from '../each-database.ts';
import { clientOrder } from './host-orders.ts';
import { cpuMs } from '../../runner/cpu-time.ts';

const run = promisify(execFile);
const MANY = 1_000;
/** Three for each connection to PostgreSQL. The wait for a connection is limited, so a longer queue would only measure the machine. */
const AT_ONCE = 30;
const MAX_MS = 100;
/** Everything that identifies a certificate elsewhere. */
const recognised = ({ id: certificateId, serial, sha256, keySha256 }: Certificate) => ({
  certificateId,
  serial,
  sha256,
  keySha256,
});
const base64Of = (bytes: Buffer): string => bytes.toString('base64');

onEachDatabase('issuing certificates', (start) => {
  const folder = directoryForAllTests();
  const app = forAllTests(start);
  afterEach(() => void vi.restoreAllMocks());

  const issuing = () => app.umpire.app.get(IssueCertificate);
  const rows = (instanceId: string): Promise<Certificate[]> =>
    app.database.read.manager
      .findOneByOrFail(CertificateAuthority, { instanceId })
      .then(({ id }) => app.database.read.manager.findBy(Certificate, { caId: id }));
  const fileOf = (name: string, pem: string): string => {
    writeFileSync(join(folder, name), pem);
    return join(folder, name);
  };

  describe('a thousand, many at a time', () => {
    const instanceId = randomUUIDv7();
    let issued: Certificate[];
    beforeAll(async () => {
      const asked = [base64Of(request(honest)), base64Of(request(honestRsa))] as const;
      await app.umpire.app.get(Authorities).ensure(instanceId, theJob(randomUUIDv7()));
      const order = (_: unknown, i: number) => issuing().issue(clientOrder(instanceId), asked[i % 2 === 0 ? 0 : 1]);
      const concurrency = app.config.databaseUrl === null ? MANY : AT_ONCE;
      await pMap(Array.from({ length: MANY }), order, { concurrency });
      issued = await rows(instanceId);
    }, 240_000);

    it('have distinct serials of 16 to 19 bytes, in the database and in the certificates (invariant 16)', () => {
      expect(issued).toHaveLength(MANY);
      expect(new Set(issued.map(({ serial }) => serial)).size).toBe(MANY);
      const certificates = issued.map(({ pem }) => new X509Certificate(pem ?? ''));
      expect(new Set(certificates.map(({ serialNumber }) => serialNumber)).size).toBe(MANY);
      issued.forEach(({ serial }, i) => expect(certificates[i]?.serialNumber.toLowerCase()).toBe(serial));
      for (const { serial } of issued) expect(serial).toMatch(/^[0-7][0-9a-f](?:[0-9a-f]{2}){15,18}$/);
      // In a thousand serials, each value of a random byte occurs a few times. The last byte is as random as any other.
      expect(new Set(issued.map(({ serial }) => serial.slice(-2))).size).toBeGreaterThan(200);
    });

    it('are backdated by one hour', () => {
      for (const { notBefore } of issued) expect(notBefore).toBe(app.clock.now() - HOUR_MS);
    });

    it('each pass openssl verify -x509_strict', async () => {
      const authority = await app.database.read.manager.findOneByOrFail(CertificateAuthority, { instanceId });
      const ca = fileOf('ca.pem', authority.pem);
      const files = issued.map(({ id, pem }) => fileOf(`${id}.pem`, pem ?? ''));
      const at = String(Math.floor(app.clock.now() / 1_000));
      const options = ['verify', '-x509_strict', '-purpose', 'sslclient', '-attime', at, '-CAfile', ca];
      const { stdout } = await run('openssl', [...options, ...files], { maxBuffer: 1 << 24 });
      expect(stdout.match(/: OK$/gm)).toHaveLength(MANY);
    });

    it('pass certutil -V, a sample of them', { tags: 'nss' }, async () => {
      const authority = await app.database.read.manager.findOneByOrFail(CertificateAuthority, { instanceId });
      const time = new Date(app.clock.now())
        .toISOString()
        .replace(/^\d\d(\d\d)-(\d\d)-(\d\d)T(\d\d):(\d\d).*$/, '$1$2$3$4$5Z');
      for (const [i, { pem }] of issued.slice(0, 4).entries()) {
        const database = await createNssDatabase(join(folder, `nss-${i}`));
        await database.add('QNet CA', 'CT,,', authority.pem);
        await database.add('sample', ',,', pem ?? '');
        const { stdout } = await database.certutil('-V', '-u', 'C', '-b', time, '-n', 'sample');
        expect(stdout).toContain('certificate is valid');
      }
    });

    it('were each stored and logged before they were signed (invariant 16)', async () => {
      const events = await app.database.read.manager.find(AuditEventRow, { order: { id: 'ASC' } });
      const orderOf = new Map<string, string[]>();
      for (const { kind, data } of events) {
        const { serial } = data as { serial?: string };
        if (serial !== undefined) orderOf.set(serial, [...(orderOf.get(serial) ?? []), kind]);
      }
      for (const { serial } of issued)
        expect(orderOf.get(serial)).toEqual(['certificate.reserved', 'certificate.issued']);
    });
  });

  it('signs only certificates that are already in the database, with the stored serial (invariant 16)', async () => {
    const instanceId = randomUUIDv7();
    const authority = await app.umpire.app.get(Authorities).ensure(instanceId, theJob(randomUUIDv7()));
    const issuer = await app.umpire.app.get(Authorities).issuerOf(authority);
    const issue = issuer.issue.bind(issuer);
    const seen: unknown[] = [];
    vi.spyOn(issuer, 'issue').mockImplementation(async (order, profile) => {
      seen.push((await rows(instanceId)).map(({ state, serial }) => [state, serial === order.serial]));
      return issue(order, profile);
    });
    await issuing().issue(clientOrder(instanceId), base64Of(request(honest)));
    expect(seen).toEqual([[['reserved', true]]]);
  });

  it('uses the current CA for a certificate that was reserved under the previous one', async () => {
    const instanceId = randomUUIDv7();
    const authorities = app.umpire.app.get(Authorities);
    const from = await authorities.ensure(instanceId, theJob(randomUUIDv7()));
    const order = clientOrder(instanceId);
    const asked = base64Of(request(honest));
    const issuer = await authorities.issuerOf(from);
    vi.spyOn(issuer, 'issue').mockRejectedValueOnce(new Error('the process dies'));
    await expect(issuing().issue(order, asked)).rejects.toThrow('dies');
    const to = await authorities.next(from, theJob(order.jobId));
    await app.database.write((tx) =>
      app.umpire.app.get(Generations).beginIssuing(tx, { from, to }, theJob(order.jobId)),
    );
    const { pem, caPem } = await issuing().issued(await issuing().issue(order, asked));
    expect(caPem).toBe(to.pem);
    expect(new X509Certificate(pem).verify(new X509Certificate(caPem).publicKey)).toBe(true);
    const discarded = await app.database.read.manager.findBy(Certificate, { jobId: order.jobId, state: 'discarded' });
    const events = await app.database.read.manager.findBy(AuditEventRow, { kind: 'certificate.discarded' });
    expect(events.map(({ data }) => data)).toEqual(discarded.map(recognised));
    expect(discarded.map(({ caId }) => caId)).toEqual([from.id]);
  });

  it('caches a CA’s key for at most an hour, so that no process keeps the key of a retired CA', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    const authorities = app.umpire.app.get(Authorities);
    const authority = await authorities.ensure(randomUUIDv7(), theJob(randomUUIDv7()));
    const opened = await authorities.issuerOf(authority);
    vi.advanceTimersByTime(HOUR_MS - 1);
    expect(await authorities.issuerOf(authority)).toBe(opened);
    vi.advanceTimersByTime(1);
    expect(await authorities.issuerOf(authority)).not.toBe(opened);
    vi.useRealTimers();
  });

  it('creates only one CA when many callers request the first certificate at once', async () => {
    const instanceId = randomUUIDv7();
    const asked = base64Of(request(honest));
    await Promise.all(Array.from({ length: 20 }, () => issuing().issue(clientOrder(instanceId), asked)));
    expect(await app.database.read.manager.countBy(CertificateAuthority, { instanceId })).toBe(1);
    expect(await rows(instanceId)).toHaveLength(20);
  });

  it('has the database reject a duplicate serial for the same CA (invariant 16)', async () => {
    const instanceId = randomUUIDv7();
    await issuing().issue(clientOrder(instanceId), base64Of(request(honest)));
    const [row] = await rows(instanceId);
    if (!row) throw new Error('nothing was issued');
    const again = { ...row, id: randomUUIDv7(), jobId: randomUUIDv7() };
    await expect(
      app.database.write(async (tx) => {
        await tx.manager.insert(Certificate, again);
      }),
    ).rejects.toThrow(/unique/i);
  });

  describe('for hostile requests', () => {
    const instanceId = randomUUIDv7();
    beforeEach(() => app.umpire.app.get(Authorities).ensure(instanceId, theJob(randomUUIDv7())));

    /** Processor time, the best of three: the first run also compiles the code. */
    const fastestMs = async (work: () => Promise<unknown>): Promise<number> => {
      let best = Number.POSITIVE_INFINITY;
      for (let i = 0; i < 3; i += 1) {
        const begun = cpuMs();
        await work();
        best = Math.min(best, cpuMs() - begun);
      }
      return best;
    };

    it(
      'refuses with a finding and issues nothing, each within 100 ms (invariant 16)',
      { timeout: 120_000 },
      async () => {
        for (const [name, code, make] of REFUSED) {
          const hostile = make();
          // A host sends DER in base64, so PEM text counts as just another invalid request.
          const asked = base64Of(typeof hostile === 'string' ? Buffer.from(hostile) : hostile);
          const codes: unknown[] = [];
          const answer = () =>
            issuing()
              .issue(clientOrder(instanceId), asked)
              .catch((thrown: unknown) => codes.push(thrown instanceof HostRefusal ? thrown.finding.code : thrown));
          expect(await fastestMs(answer), name).toBeLessThan(MAX_MS);
          const expected = typeof hostile === 'string' ? (expect.stringMatching(/^request_/) as string) : code;
          expect(codes, name).toEqual([expected, expected, expected]);
        }
        expect(await rows(instanceId)).toEqual([]);
      },
    );

    it(
      'ignores false claims and issues only the profile for the key, each within 100 ms (invariant 16)',
      { timeout: 240_000 },
      async () => {
        for (const [name, make] of LIES) {
          const asked = base64Of(make());
          const ids: string[] = [];
          const answer = async () => ids.push(await issuing().issue(clientOrder(instanceId), asked));
          expect(await fastestMs(answer), name).toBeLessThan(MAX_MS);
          const { pem } = await app.database.read.manager.findOneByOrFail(Certificate, { id: ids[0] ?? '' });
          const openssl = new X509Certificate(pem ?? '');
          expect([openssl.subject, openssl.subjectAltName, openssl.ca, openssl.keyUsage], name).toEqual([
            'CN=lab1',
            undefined,
            false,
            ['1.3.6.1.5.5.7.3.2'],
          ]);
          expect(openssl.publicKey.export({ type: 'spki', format: 'der' }).equals(spkiOf(honest)), name).toBe(true);
        }
      },
    );
  });
});
