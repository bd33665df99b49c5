import { X509Certificate } from 'node:crypto';
import { afterEach, expect, it } from 'vitest';
import { Certificate } from '../../../src/certificates/certificate.entity.ts';
import { FollowRestoredHosts } from '../../../src/certificates/follow-restored-hosts.ts';
import type { SeenCertificate } from '../../../src/certificates/seen-certificates.ts';
import { describeCertificate } from '../../../src/certificates/x509/describe-certificate.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { created, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase, type Start } from '../each-database.ts';

let app: JobsApp;
afterEach(() => app.close());

const all = (): Promise<Certificate[]> =>
  app.database.read.manager.find(Certificate, { where: { clusterId: app.clusterId }, order: { id: 'ASC' } });
const statesOf = async ({ nodeId }: Certificate): Promise<string[]> =>
  (await all()).filter((one) => one.nodeId === nodeId).map(({ state }) => state);

const rotate = async (): Promise<void> => {
  const id = await created(app.admin, '/v1/jobs', { kind: 'rotate', clusterId: app.clusterId }, 202);
  expect(await app.ended(id)).toMatchObject({ state: 'done' });
};

/** @returns the first certificates of the two nodes */
const rotated = async (start: Start): Promise<[Certificate, Certificate]> => {
  app = await startJobsApp({ start });
  expect(await app.ended(await app.onboard())).toMatchObject({ state: 'done' });
  const [first, second] = await all();
  if (!first || !second) throw new Error('there are no certificates');
  await rotate();
  return [first, second];
};

const asSeen = ({ pem }: Certificate): SeenCertificate => {
  const der = new X509Certificate(pem ?? '').raw;
  return { nickname: 'Cluster Cert', trust: 'u,u,u', der, description: describeCertificate(der) };
};

/** Reads the node of the first certificate, and finds the second one there. */
const find = async ({ nodeId }: Certificate, found: Certificate, meanwhile?: () => Promise<void>): Promise<void> => {
  const { instanceId } = await app.database.read.manager.findOneByOrFail(Cluster, { id: app.clusterId });
  const daemon = { hostId: nodeId ?? '', clusterId: app.clusterId, instanceId };
  await app.umpire.app.get(FollowRestoredHosts, { strict: false }).read([daemon], async () => {
    await meanwhile?.();
    return [asSeen(found)];
  });
};

onEachDatabase('A replaced certificate that is found on a node', (start) => {
  it('is on record as installed again, until the next rotation (invariant 17)', async () => {
    const [old, other] = await rotated(start);
    await find(old, old);
    expect([await statesOf(old), await statesOf(other)]).toEqual([
      ['installed', 'superseded'],
      ['superseded', 'installed'],
    ]);
    await rotate();
    expect(await statesOf(old)).toEqual(['superseded', 'superseded', 'installed']);
  });

  it('changes no record if it is another node’s, a job has interfered, or a later one was revoked', async () => {
    const [old, other] = await rotated(start);
    await find(old, other);
    expect(await statesOf(old)).toEqual(['superseded', 'installed']);

    await find(old, old, rotate);
    expect(await statesOf(old)).toEqual(['superseded', 'superseded', 'installed']);

    const lock = (jobId: string | null) =>
      app.database.write((tx) => tx.manager.update(Cluster, { id: app.clusterId }, { jobId }));
    await lock(old.jobId);
    await find(old, old);
    await lock(null);
    expect(await statesOf(old)).toEqual(['superseded', 'superseded', 'installed']);

    const id = (await all()).filter(({ nodeId }) => nodeId === old.nodeId)[1]?.id;
    await app.database.write((tx) => tx.manager.update(Certificate, { id }, { state: 'revoked' }));
    await find(old, old);
    expect(await statesOf(old)).toEqual(['superseded', 'revoked', 'installed']);
  });
});
