import { afterEach, beforeEach, describe, expect, inject, it, vi } from 'vitest';
import { AuditEventRow } from '../../../src/audit/audit-event.entity.ts';
import { Certificate, CertificateAuthority } from '../../../src/certificates/certificate.entity.ts';
import { CertificatesStore } from '../../../src/certificates/certificates.store.ts';
import { IssueCertificate } from '../../../src/certificates/issue-certificate.ts';
import { RecordExpiry } from '../../../src/certificates/watch-certificates.ts';
import { Revocations } from '../../../src/certificates/revocations.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { DAY_MS } from '../../../src/kernel/time.ts';
import { theJob } from '../../../src/kernel/actor.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { honest } from '../../unit/certificates/x509/hostile-requests.ts';
import { request } from '../../unit/certificates/x509/request-builder.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { startApp } from '../app.ts';
import { MIGRATED } from '../prepared-databases.ts';
import { clientOrder } from './host-orders.ts';

const COUNT = 6;

/** Only PostgreSQL runs writers in parallel. */
describe('concurrent writes of certificates on PostgreSQL', () => {
  onPostgres(() => {
    const server = PostgresServer.running(inject('postgresFolder') ?? '');
    let issued: string[];
    const app = forEachTest(() => startApp({ config: { databaseUrl: server.createDatabase(MIGRATED) } }));
    beforeEach(async () => {
      const instanceId = randomUUIDv7();
      const asked = request(honest).toString('base64');
      const issue = () => app.umpire.app.get(IssueCertificate).issue(clientOrder(instanceId), asked);
      issued = [await issue()];
      issued.push(...(await Promise.all(Array.from({ length: COUNT - 1 }, issue))));
    });
    afterEach(() => void vi.restoreAllMocks());

    it('produce revocation lists one at a time, and the last list is complete', async () => {
      const revocations = app.umpire.app.get(Revocations);
      const { id: caId } = await app.database.read.manager.findOneByOrFail(CertificateAuthority, {});
      const lists = await Promise.all(
        issued.map(async (id) => {
          await revocations.order(id, 'keyCompromise', randomUUIDv7());
          return revocations.sign(caId, theJob(randomUUIDv7()));
        }),
      );
      const byNumber = lists.toSorted((one, other) => one.number - other.number);
      expect(byNumber.map(({ number }) => number)).toEqual(issued.map((_, at) => at + 1));
      expect(byNumber.at(-1)?.serials).toHaveLength(COUNT);
    });

    it('take certificates that expire together in a fixed order, so that two processes cannot deadlock', async () => {
      app.clock.advance(400 * DAY_MS);
      // PostgreSQL moves an updated row to the end of its table.
      await app.database.read.manager.update(Certificate, { id: issued[0] ?? '' }, { state: 'superseded' });
      const store = app.umpire.app.get(CertificatesStore, { strict: false });
      const expired = await store.newlyExpired(app.database.read, EVERYTHING, app.clock.now(), COUNT);
      expect(expired.map(({ id }) => id)).toEqual(issued.toSorted());
    });

    it('are all kept when an expiry is recorded at the same time, and the expiry is logged once', async () => {
      app.clock.advance(400 * DAY_MS);
      const store = app.umpire.app.get(CertificatesStore, { strict: false });
      const newlyExpired = store.newlyExpired.bind(store);
      vi.spyOn(store, 'newlyExpired').mockImplementation(async (...given) => {
        const found = await newlyExpired(...given);
        // A separate connection, as another process would have.
        await app.database.read.manager.update(Certificate, { id: issued[0] ?? '' }, { state: 'superseded' });
        return found;
      });
      const expiry = app.umpire.app.get(RecordExpiry);
      await Promise.all([expiry.run(), expiry.run()]);
      const rows = await app.database.read.manager.find(Certificate, { order: { id: 'ASC' } });
      expect(rows.filter(({ state }) => state === 'superseded').map(({ id }) => id)).toEqual([issued[0]]);
      expect(rows.map(({ expiredAt }) => expiredAt)).not.toContain(null);
      expect(await app.database.read.manager.countBy(AuditEventRow, { kind: 'certificate.expired' })).toBe(COUNT);
    });
  });
});
