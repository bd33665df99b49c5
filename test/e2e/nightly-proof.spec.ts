import { expect, it, vi } from 'vitest';
import { hostOf, runningQnetds, type TestsView } from './arbiter-life.ts';
import type { JobView } from './client.ts';
import { StepPauses } from './step-pauses.ts';
import { describeWorld, stepsOf } from './world.ts';

interface ProofView {
  readonly kind: string;
  readonly outcome: string;
  readonly cause: string | null;
  readonly jobId: string | null;
}

const pauses = new StepPauses();
const EVERY_MINUTE = { UMPIRE_ARBITER_TESTS_CRON: '* * * * *' };
const PAUSING = {
  main: new URL('./timely-service.ts', import.meta.url).pathname,
  listener: pauses.listener,
};
const PATIENTLY = { timeout: 200_000, interval: 1_000 };
const ROUTINE = { outcome: 'passed', cause: null, jobId: null };

describeWorld('Scheduled tests of an arbiter', PAUSING, (world) => {
  const path = (rest: string): string => `/v1/arbiters/${world().inventory.arbiterId}${rest}`;
  const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');
  const latest = async (kind: string): Promise<ProofView | undefined> =>
    (await world().client.get<{ items: ProofView[] }>(path('/proofs'))).items.find((proof) => proof.kind === kind);
  const standbyTest = () => latest('sync-standby');

  it('prove its qnetd and its standby without jobs', async () => {
    const { client, inventory, lab, service } = world();
    const { arbiterId, credentialId } = inventory;
    done(await inventory.prepareArbiter());
    done(await inventory.onboard(await inventory.register('duo')));
    done(await client.run({ kind: 'firewall', arbiterId }));
    const standby = { name: 'standby', credentialId, standbyFor: arbiterId, ...hostOf(lab.spareArbiter) };
    await client.post('/v1/arbiters', standby);
    // Only now, because a test that is running would keep the jobs above from starting.
    await service.restart(EVERY_MINUTE);
    await expect.poll(() => latest('prove-arbiter'), PATIENTLY).toMatchObject(ROUTINE);
    await expect.poll(standbyTest, PATIENTLY).toMatchObject(ROUTINE);
    expect(await client.get<TestsView>(path('/tests'))).toMatchObject({ standby: { ready: true } });
    expect(await client.get('/v1/jobs?kind=prove-arbiter')).toMatchObject({ items: [] });
    expect(await runningQnetds(lab.spareArbiter)).toBe(0);
  });

  it('keep their qnetd from being prepared, and become a job that stops the copy if they fail', async () => {
    const { client, inventory, lab, service } = world();
    pauses.set(service, 'reach-standby');
    await expect.poll(() => pauses.isPaused, PATIENTLY).toBe(true);
    expect(await runningQnetds(lab.spareArbiter)).toBe(1);
    const prepare = await client.ask('POST', '/v1/jobs', { kind: 'prepare-arbiter', arbiterId: inventory.arbiterId });
    expect(prepare).toMatchObject({ status: 409, body: { code: 'change_in_progress' } });
    await lab.partition(['duo-2'], ['spare']);
    pauses.set(service, null);
    const failed = { outcome: 'failed', cause: 'standby_port_closed', jobId: expect.any(String) as string };
    await expect.poll(standbyTest, PATIENTLY).toMatchObject(failed);
    await lab.heal();
    expect(await client.get(`/v1/jobs/${(await standbyTest())?.jobId}`)).toMatchObject({ state: 'undone' });
    expect(await runningQnetds(lab.spareArbiter)).toBe(0);
    // The next scheduled test may be running already.
    const sync = () => client.post<JobView>('/v1/jobs', { kind: 'sync-standby', arbiterId: inventory.arbiterId });
    done(await client.jobEnd((await vi.waitFor(sync, PATIENTLY)).id));
  });

  it('are repeated after a crash, which stops the copy (invariant 8)', async () => {
    const { lab, service } = world();
    pauses.set(service, 'reach-standby');
    await expect.poll(() => pauses.isPaused, PATIENTLY).toBe(true);
    await service.restart(EVERY_MINUTE);
    expect(await standbyTest()).toMatchObject({ outcome: 'unfinished' });
    await expect.poll(standbyTest, PATIENTLY).toMatchObject(ROUTINE);
    expect(await runningQnetds(lab.spareArbiter)).toBe(0);
  });
});
