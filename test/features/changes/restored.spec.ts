/** @module-tag thorough */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { AuditEventRow } from '../../../src/audit/audit-event.entity.ts';
import { Certificate } from '../../../src/certificates/certificate.entity.ts';
import { FoundRevocation } from '../../../src/certificates/found-revocation.entity.ts';
import { RevocationListRow } from '../../../src/certificates/revocation-list.entity.ts';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { Lease } from '../../../src/changes/engine/records/job.entity.ts';
import { makeAuthority, must } from '../../unit/certificates/x509/authority.ts';
import { readRevocationList } from '../../../src/certificates/rules/revocation-list-reading.ts';
import { refusing } from '../fake-hosts.ts';
import { startJobsApp, type JobsApp, type ShownJob } from './jobs-app.ts';

let app: JobsApp;
/** The certificates of the first node, revoked since the backup, and of the second. */
let stolen: Certificate;
let other: Certificate;

const TABLES = [Certificate, RevocationListRow, Lease] as const;

/** Snapshots the revocations and leases, as a backup would. @returns a function that restores them */
const backup = async (): Promise<() => Promise<void>> => {
  const kept = await Promise.all(TABLES.map((table) => app.database.read.manager.find<object>(table)));
  return () =>
    app.database.write(async (tx) => {
      for (const [at, table] of TABLES.entries()) {
        await tx.manager.createQueryBuilder().delete().from(table).execute();
        await tx.manager.insert(table, kept[at] ?? []);
      }
    });
};

const revoke = async ({ id }: Certificate, body: object = {}): Promise<ShownJob> => {
  const answer = await app.admin.post(`/v1/certificates/${id}/revoke`).send(body).expect(202);
  app.clock.advance(MINUTE_MS);
  return app.ended(answer.body.id as string);
};
const refused = () => app.hosts.cluster.revocations?.entries.map(({ serial }) => serial).toSorted();
const onRecord = ({ id }: Certificate) => app.database.read.manager.findOneBy(Certificate, { id });

beforeEach(async () => {
  app = await startJobsApp();
  expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
  const shown = await app.database.read.manager.findBy(Certificate, { clusterId: app.clusterId });
  [stolen, other] = shown as [Certificate, Certificate];
});
afterEach(() => app.close());

describe('after a backup was restored', () => {
  it('a revocation that it lacks is learned from the arbiter, and stays (invariant 27)', async () => {
    const restore = await backup();
    expect(await revoke(stolen, { reason: 'keyCompromise' })).toMatchObject({ state: 'done' });
    await restore();
    expect(await revoke(other)).toMatchObject({ state: 'done', finding: null });
    expect(refused()).toEqual([stolen.serial, other.serial].toSorted());
    expect(app.hosts.cluster.revocations?.number).toBe(2);
    expect(await onRecord(stolen)).toMatchObject({ state: 'revoked', revocationReason: 'keyCompromise' });
    const found = await app.database.read.manager.find(FoundRevocation);
    expect(found).toMatchObject([{ serial: stolen.serial, certificateId: stolen.id, listNumber: 1 }]);
    const audit = await app.database.read.manager.findBy(AuditEventRow, { kind: 'certificate.revocation-found' });
    expect(audit).toMatchObject([
      {
        customerId: app.customerId,
        data: { certificateId: stolen.id, arbiterId: app.arbiterId, reason: 'keyCompromise' },
      },
    ]);
  });

  it('the revocation of a certificate issued since is also kept, by serial, on every later list', async () => {
    const restore = await backup();
    await revoke(stolen);
    await restore();
    await app.database.write((tx) => tx.manager.delete(Certificate, { id: stolen.id }));
    expect(await revoke(other)).toMatchObject({ state: 'done' });
    expect(refused()).toEqual([stolen.serial, other.serial].toSorted());
  });

  it('an undo reverts the revocation of its own job, and no other (invariant 9)', async () => {
    const restore = await backup();
    await revoke(stolen);
    await restore();
    app.hosts.before('distrust-certificate.sh', () => refusing('certificate_not_distrusted'));
    expect(await revoke(other, { now: true })).toMatchObject({ state: 'undone' });
    expect(refused()).toEqual([stolen.serial]);
    expect(await onRecord(other)).toMatchObject({ state: 'installed', revokedAt: null });
  });

  it('undoing a job that revoked the same certificate again keeps it revoked', async () => {
    const restore = await backup();
    await revoke(stolen);
    await restore();
    app.hosts.before('distrust-certificate.sh', () => refusing('certificate_not_distrusted'));
    expect(await revoke(stolen, { now: true })).toMatchObject({ state: 'undone' });
    expect(refused()).toEqual([stolen.serial]);
  });

  it('a list that our CA has not signed is neither trusted nor replaced', async () => {
    const { issuer, now } = await makeAuthority('p256', app.clock.now());
    const order = { number: 9, thisUpdate: now, nextUpdate: issuer.validity.notAfter, entries: [] };
    const { der } = must(await issuer.signList(order));
    app.hosts.cluster.revocations = { ...must(readRevocationList(der, 'list')), der };
    expect(await revoke(other)).toMatchObject({ state: 'undone', finding: { code: 'crl_not_ours' } });
    expect(app.hosts.cluster.revocations.number).toBe(9);
    expect(await app.database.read.manager.count(FoundRevocation)).toBe(0);
  });

  it('the first job of a cluster is not mistaken for an older runner, however many jobs the backup lacks (invariants 6, 11)', async () => {
    const restore = await backup();
    for (let job = 1; job <= 3; job += 1) {
      expect(await app.ended(await app.rotate())).toMatchObject({ state: 'done' });
      app.clock.advance(MINUTE_MS);
    }
    const seen = app.hosts.changes.map(({ args }) => Number(args[1]));
    await restore();
    const leases = await app.database.read.manager.find(Lease);
    expect(Math.max(...leases.map(({ fence }) => fence))).toBeLessThan(Math.max(...seen) - 2);
    expect(await revoke(other)).toMatchObject({ state: 'done', finding: null });
  });
});
