import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { Leases } from '../../../../src/changes/engine/hosts/leases.ts';
import { Lease } from '../../../../src/changes/engine/records/job.entity.ts';
import { ROUTINE_DIGESTS } from '../../../../src/corosync/scripts.ts';
import type { RoutinePermit } from '../../../../src/kernel/permit.ts';
import { DAY_MS, MINUTE_MS, plus } from '../../../../src/kernel/time.ts';
import { startJobsApp, type JobsApp } from '../../changes/jobs-app.ts';
import { ANNA, BEN, NODES, prepareRestriction, type Restrictable } from '../../changes/restrictable.ts';
import { shown } from '../../records/requests.ts';
import { installationOf } from './restricted-cluster.ts';

let app: JobsApp, cluster: Restrictable;
beforeEach(async () => {
  app = await startJobsApp();
  cluster = await prepareRestriction(app);
  await cluster.run();
  await cluster.watch();
  app.clock.advance(MINUTE_MS);
});
afterEach(() => app.close());

describe('nodes that have the permit of a later version, as after a rollback', () => {
  const later = async (changes: Partial<RoutinePermit> = {}): Promise<RoutinePermit> => ({
    kind: 'routine',
    installation: await installationOf(app),
    issuedAt: app.clock.now(),
    scripts: ROUTINE_DIGESTS.map((one) => (one.name === 'request-key.sh' ? { ...one, sha256: '0'.repeat(64) } : one)),
    ...changes,
  });
  const gate = () => app.hosts.gates.get(NODES[0]) ?? expect.fail();
  const afterReading = async () => {
    expect(await cluster.watch()).toEqual(NODES);
    for (const minutes of [1, 20]) {
      app.clock.advance(minutes * MINUTE_MS);
      await app.tick('evaluate-alerts');
    }
    const { items } = (await shown(app.admin, '/v1/alerts?state=open')) as { items: { rule: string }[] };
    const { signatureNeeded } = await shown(app.admin, '/v1/restrictions');
    return { signatureNeeded, isAlerted: items.some(({ rule }) => rule === 'signature_needed') };
  };

  it('make the service ask for a signature, which ends that', async () => {
    gate().routine = ANNA.sign(await later());
    expect(await afterReading()).toEqual({ signatureNeeded: true, isAlerted: true });
    await cluster.signScripts();
    expect(await afterReading()).toEqual({ signatureNeeded: false, isAlerted: false });
    expect(gate().routine?.text).not.toContain('0'.repeat(64));
  });

  it('cannot stop the renewals of others with a permit that is forged, old, foreign or from the future', async () => {
    const shownByNode = [
      BEN.sign(await later()),
      { ...ANNA.sign(await later()), signature: gate().routine?.signature ?? '' },
      ANNA.sign(await later({ issuedAt: plus(app.clock.now(), -DAY_MS) })),
      ANNA.sign(await later({ issuedAt: plus(app.clock.now(), DAY_MS) })),
      ANNA.sign(await later({ installation: '01900000-0000-7000-8000-00000000000f' })),
    ];
    gate().admit = () => 'routine';
    for (const permit of shownByNode) {
      gate().routine = permit;
      expect(await afterReading()).toEqual({ signatureNeeded: false, isAlerted: false });
    }
  });
});

describe('a fencing number that is far ahead of the clock', () => {
  const HUGE = 999_999_999_999_999;
  const subject = (): string => `cluster-${app.clusterId}`;
  const stored = async (): Promise<number> =>
    (await app.database.read.manager.findOneByOrFail(Lease, { subject: subject() })).fence;
  const adopt = (fence: number): Promise<number> =>
    app.database.write((tx) => cluster.part(Leases).raise(tx, [[subject(), fence]]));

  it('is not adopted after a restore, unlike one that is a little ahead', async () => {
    const near = app.clock.now() + MINUTE_MS;
    expect([await adopt(HUGE), await adopt(near), await stored()]).toEqual([0, 1, near]);
  });

  it('is given up if an earlier version has adopted it, but not while its runner may wake up (invariant 11)', async () => {
    const leases = cluster.part(Leases);
    const expired = { fence: HUGE, expiresAt: plus(app.clock.now(), -1) };
    await app.database.write((tx) => tx.manager.update(Lease, { subject: subject() }, expired));
    const lease = (await leases.acquire(subject(), 'a job')) ?? expect.fail();
    expect(lease.fence).toBe(HUGE + 1);
    await leases.release(lease);
    expect((await leases.acquire(subject(), 'a job'))?.fence).toBe(app.clock.now());
  });
});
