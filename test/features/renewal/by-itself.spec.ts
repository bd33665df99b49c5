import { afterEach, expect, it } from 'vitest';
import { Job } from '../../../src/changes/engine/records/job.entity.ts';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { WatchRenewals } from '../../../src/renewal/watch-renewals.ts';
import { eventually, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { epoch, type ShownRenewal } from './renewal-app.ts';

let app: JobsApp;
afterEach(() => app.close());

const pass = async () => {
  const watch = app.umpire.app.get(WatchRenewals, { strict: false });
  await watch.pass();
  await watch.pass();
};
const renewal = async () => (await app.admin.get(`/v1/renewals/${app.clusterId}`).expect(200)).body as ShownRenewal;
const certificates = async (state: string) =>
  (
    (await app.admin.get(`/v1/certificates?clusterId=${app.clusterId}&state=${state}`).expect(200)).body as {
      items: { id: string; serial: string; nodeId: string; jobId: string }[];
    }
  ).items;

it('a cluster’s certificates are replaced automatically when due, with new keys and serials, and are then no longer due (invariant 17)', async () => {
  app = await startJobsApp({ app: { loops: ['watch-renewals'] } });
  expect((await app.ended(await app.onboard())).state).toBe('done');
  await pass();
  const before = await certificates('installed');
  app.clock.advance(epoch((await renewal()).dueAt) - app.clock.now() + MINUTE_MS);
  await pass();
  const [job] = await app.database.read.manager.find(Job, { where: { kind: 'rotate' } });
  const ended = await app.ended(job?.id ?? '');
  expect(ended).toMatchObject({ state: 'done', finding: null });
  const after = await certificates('installed');
  expect(after).toHaveLength(2);
  const old = before.map(({ serial }) => serial);
  expect(after.filter(({ serial }) => old.includes(serial))).toEqual([]);
  expect((await certificates('superseded')).map(({ serial }) => serial).toSorted()).toEqual(old.toSorted());
  const rests = await eventually(renewal, ({ state }) => state === 'resting');
  expect(rests).toMatchObject({ failures: 0, serials: [] });
  await pass();
  expect(await app.database.read.manager.count(Job, { where: { kind: 'rotate' } })).toBe(1);
});

it('a revoked node is skipped until a person has rotated its cluster, and its peer is renewed', async () => {
  app = await startJobsApp({ app: { loops: ['watch-renewals'] } });
  await app.ended(await app.onboard());
  const [first, peer] = await certificates('installed');
  const revocation = await app.admin.post(`/v1/certificates/${first?.id}/revoke`).send({}).expect(202);
  expect(await app.ended(revocation.body.id)).toMatchObject({ state: 'done' });
  // The fake refuses every certificate while its list has one.
  app.hosts.cluster.revocations = null;
  const renewedNodes = async () => {
    await eventually(
      () => pass().then(renewal),
      ({ state }) => state === 'resting',
    );
    app.clock.advance(epoch((await renewal()).dueAt) - app.clock.now() + MINUTE_MS);
    await pass();
    const job = await app.database.read.manager.findOneOrFail(Job, {
      where: { kind: 'rotate' },
      order: { id: 'DESC' },
    });
    expect(await app.ended(job.id)).toMatchObject({ state: 'done' });
    return (await certificates('installed')).filter(({ jobId }) => jobId === job.id).map(({ nodeId }) => nodeId);
  };
  expect(await renewedNodes()).toEqual([peer?.nodeId]);
  expect(await renewedNodes()).toEqual([peer?.nodeId]);
  expect(await certificates('installed')).toHaveLength(1);

  expect(await app.ended(await app.rotate())).toMatchObject({ state: 'done', finding: null });
  expect(await renewedNodes()).toHaveLength(2);
});

it('a rotation refuses to skip a node that its cluster does not have', async () => {
  app = await startJobsApp();
  await app.ended(await app.onboard());
  await expect(app.rotate({ skipNodes: ['pve-9'] })).rejects.toThrow('is not one node of');
});
