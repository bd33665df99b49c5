import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Certificate } from '../../../src/certificates/certificate.entity.ts';
import { StepWatch } from '../../../src/changes/engine/run/step-watch.ts';
import { Steps } from '../../../src/changes/engine/steps.ts';
import { CheckInstance } from '../../../src/conformance/check-instance.ts';
import { Arbiter, QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { DependenciesStore } from '../../../src/inventory/arbiters/dependencies.store.ts';
import { RecordReplacement } from '../../../src/inventory/arbiters/record-replacement.ts';
import type { Finding } from '../../../src/kernel/finding.ts';
import { DAY_MS } from '../../../src/kernel/time.ts';
import { RequestRotation } from '../../../src/renewal/request-rotation.ts';
import { created, startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { takeOwnForPrepared } from '../changes/own-instance.ts';
import { ARBITER_ADDRESS } from '../fake-cluster.ts';

const OLD_ADDRESS = '192.0.2.9';

let app: JobsApp;
beforeEach(async () => {
  app = await startJobsApp();
  await done(app.onboard());
  // No real qnetd is listening.
  vi.spyOn(app.umpire.app.get(Steps, { strict: false }).named('probe-qnetd'), 'do').mockResolvedValue(null);
  // Certificates have to come close to their end.
  vi.spyOn(app.umpire.app.get(RequestRotation, { strict: false }), 'run').mockResolvedValue();
});
afterEach(() => app.close());

const done = async (id: Promise<string>): Promise<void> =>
  expect(await app.ended(await id)).toMatchObject({ state: 'done' });
const run = (request: object): Promise<void> => done(created(app.admin, '/v1/jobs', request, 202));
const errorsOf = async (request: object): Promise<Finding[]> => {
  const { body } = await app.admin
    .post('/v1/jobs')
    .send({ ...request, dryRun: true })
    .expect(200);
  return (body as { findings: Finding[] }).findings.filter(({ severity }) => severity === 'error');
};
const reconcile = (options = {}) => ({ kind: 'reconcile', clusterId: app.clusterId, options });
const dependents = () => app.umpire.app.get(DependenciesStore, { strict: false }).dependents(app.database.read);

/** Records what a promotion would. The fake hosts have one arbiter, so a rotation stands in for the start of the new host. */
const replaceHostAt = async (address: string): Promise<Certificate> => {
  await done(app.rotateServer());
  const replacement = { old: { address, hostKey: null }, newAddress: ARBITER_ADDRESS, isReturn: false };
  await app.database.write((tx) =>
    app.umpire.app.get(RecordReplacement, { strict: false }).run(tx, app.arbiterId, replacement),
  );
  return app.database.read.manager.findOneByOrFail(Certificate, { purpose: 'server', state: 'installed' });
};
const advanceTo = ({ notAfter }: Certificate, daysBefore: number): void =>
  app.clock.advance((notAfter ?? 0) - daysBefore * DAY_MS - app.clock.now());

describe('a cluster at a former host', () => {
  it('follows only when the new host serves, and while nodes can refuse both certificates (invariant 32)', async () => {
    const old = await replaceHostAt(OLD_ADDRESS);
    expect(await errorsOf(reconcile())).toMatchObject([{ code: 'arbiter_not_prepared' }]);
    await done(app.rotateServer());
    advanceTo(old, 8);
    expect(await errorsOf(reconcile())).toEqual([]);
    advanceTo(old, 6);
    expect(await errorsOf(reconcile())).toMatchObject([
      { code: 'old_host_certificate_ends', message: expect.stringContaining('--old-host-is-off') as string },
      { code: 'new_host_certificate_ends', message: expect.stringContaining('umpire rotate') as string },
    ]);
    await done(app.rotate());
    await done(app.rotateServer());
    expect(await errorsOf(reconcile())).toMatchObject([{ code: 'old_host_certificate_ends' }]);
    await run(reconcile({ oldHostIsOff: true }));
    expect(await dependents()).toEqual([]);
  });

  it('is recorded when the arbiter gets another address and host key, but not for another address alone', async () => {
    const patch = (change: object) =>
      app.admin.patch(`/v1/arbiters/${app.arbiterId}`).set('If-Match', '*').send(change).expect(200);
    await patch({ address: OLD_ADDRESS });
    expect(await dependents()).toEqual([]);
    await patch({ address: ARBITER_ADDRESS, hostKeyFingerprint: `SHA256:${'B'.repeat(42)}A` });
    expect(await dependents()).toMatchObject([{ dependencies: [{ kind: 'left-behind', address: OLD_ADDRESS }] }]);
  });
});

describe('a host whose address was taken over', () => {
  it('is refused by every new database, and calls for a CA rollover long before that ends', async () => {
    const old = await replaceHostAt(ARBITER_ADDRESS);
    await done(app.rotateServer());
    await app.database.write((tx) =>
      app.umpire.app.get(DependenciesStore, { strict: false }).change(tx, app.clusterId, () => []),
    );
    await done(app.offboard());
    app.hosts.cluster.distrusted.clear();
    await done(app.onboard());
    const refusals = app.hosts.calls.filter(({ script }) => script === 'refuse-servers.sh');
    expect(refusals.map(({ payload }) => payload['PAYLOAD_SERVERS'])).toEqual(
      Array.from({ length: 2 }, () => expect.stringMatching(`^umpire-revoked-${old.serial} \\S+$`) as string),
    );

    const { manager } = app.database.read;
    const check = async () =>
      app.umpire.app
        .get(CheckInstance, { strict: false })
        .checkOldHosts(
          await manager.findOneByOrFail(Arbiter, {}),
          await manager.findOneByOrFail(QnetdInstance, {}),
          'north',
        );
    expect(await check()).toMatchObject([{ result: 'met' }]);
    advanceTo(old, 90);
    expect(await check()).toMatchObject([
      { result: 'failed', mend: expect.stringContaining('umpire campaign ca-rollover --arbiter north') as string },
    ]);
    await app.database.write((tx) => tx.manager.query('UPDATE certificate_authorities SET distrusted_at = 1'));
    expect(await check()).toMatchObject([{ result: 'met' }]);
  });
});

describe('a move that was given up', () => {
  it('keeps both instances from being retired until the cluster is reconciled', async () => {
    const { customerId } = app;
    await takeOwnForPrepared(app, app.arbiterId, customerId);
    const watch = app.umpire.app.get(StepWatch, { strict: false });
    let freezing: Promise<unknown> | undefined;
    watch.observe(async (moment, { name }) => {
      if (moment === 'intended' && name === 'prove-handshake')
        await (freezing ??= app.admin.post('/v1/freeze').send({ reason: 'a test' }).then(String));
    });
    const id = await created(app.admin, '/v1/jobs', { kind: 'move', clusterId: app.clusterId }, 202);
    await app.until(id, 'frozen');
    await app.admin.post(`/v1/jobs/${id}/abandon`).expect(200);
    await app.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
    const retirement = { kind: 'retire-instance', arbiterId: app.arbiterId, options: { customerId } };
    expect(await errorsOf(retirement)).toMatchObject([
      { code: 'instance_in_use', params: { clusterIds: [app.clusterId] } },
    ]);
    await run(reconcile());
    expect(await errorsOf(retirement)).toEqual([]);
  });
});
