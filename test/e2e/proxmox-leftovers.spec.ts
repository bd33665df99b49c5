import { beforeAll, expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import { expectAdvice } from './advice.ts';
import type { Finding, JobView } from './client.ts';
import { beginWith, PAUSABLE } from './job-moments.ts';
import { pausing } from './node-moments.ts';
import { describeWorld, stepsOf } from './world.ts';

const MASTER = '/etc/pve/corosync.conf';
const DRAFT = `${MASTER}.new`;
const LOCK = '/etc/pve/priv/lock/file-corosync_conf';
const AGE_LOCKS = 'echo 121 >/etc/pve/.age-locks';
/** Less than the two minutes for which a lock lasts. */
const PATIENCE = { timeout: 100_000, interval: 500 };

interface Plan {
  readonly allowed: boolean;
  readonly findings: readonly Finding[];
}

const RESUMING = { ...PAUSABLE, env: { UMPIRE_RESUME_JOBS: 'yes' } };

describeWorld('What an interrupted write leaves in /etc/pve', RESUMING, (world) => {
  let clusterId = '';

  const first = () => world().lab.host('pve-1');
  const formed = () => untilFormed(world().lab.cluster('pve').nodes);
  const offboarding = () => ({ kind: 'offboard', clusterId });
  const planOf = (kind: string) => world().client.post<Plan>('/v1/jobs', { kind, clusterId, dryRun: true });
  const untilAllowed = () => expect.poll(() => planOf('rotate'), PATIENCE).toMatchObject({ allowed: true });
  const expectEnd = (id: string, state: JobView['state']) =>
    expect.poll(() => world().client.job(id), PATIENCE).toMatchObject({ state });
  const leftovers = async (): Promise<string> =>
    (await first().run("find /etc/pve -name 'corosync.conf.*' -o -name '*umpire*' -o -name 'file-*'")).stdout;
  /** A node that is back before the step's second attempt lets the job go on. */
  const cutPower = async (id: string): Promise<void> => {
    const isUndoing = async () => (await world().client.job(id)).steps.some(({ state }) => state.startsWith('undo'));
    await first().powerOff();
    await expect.poll(isUndoing, PATIENCE).toBe(true);
    await first().powerOn();
  };

  beforeAll(async () => {
    const { inventory, client } = world();
    await inventory.prepareArbiter();
    clusterId = await inventory.register('pve');
    expect(await client.jobEnd((await inventory.onboard(clusterId)).id)).toMatchObject({ state: 'done' });
  });

  it('is removed by the next job if version 1.0.0 has left it, but not if a person has', async () => {
    const { client } = world();
    let written = '';
    const id = await beginWith(world(), offboarding(), 'await-config', async (jobId) => {
      written = await first().readFile(MASTER);
      await client.post(`/v1/jobs/${jobId}/cancel`);
    });
    await expectEnd(id, 'cancelled');
    await untilAllowed();
    const write = (text: string) => first().run(['sh', '-c', `printf %s "$0" >${DRAFT}`, text]);

    for (const text of [await first().readFile(MASTER), `${written}# mine\n`]) {
      await write(text);
      expectAdvice((await planOf('rotate')).findings, { config_being_edited: /Finish or remove it/ });
    }

    await write(written);
    for (const kind of ['rotate', 'reconcile', 'offboard']) expect((await planOf(kind)).allowed, kind).toBe(true);
    expect(await leftovers()).toBe(`${DRAFT}\n`);
    const job = await client.run({ kind: 'rotate', clusterId });
    expect(job.state, stepsOf(job)).toBe('done');
    expect(await leftovers()).toBe('');
  });

  it.each([
    ['before the new file is in place', 'mv', `*${MASTER}`],
    ['before it has released the lock', 'rmdir', `*${LOCK}`],
  ])('is removed by the undo if the writing node loses power %s (invariant 9)', async (_, program, pattern) => {
    await untilAllowed();
    const atTheMoment = await pausing(first(), program, pattern);
    const { id } = await world().client.post<JobView>('/v1/jobs', offboarding());
    await atTheMoment(() => cutPower(id));
    await expectEnd(id, 'undone');
    expect(await leftovers()).toBe('');
    await untilAllowed();
  });

  it('is waited for if it is an old lock of an unknown owner, which Proxmox VE has begun to count anew', async () => {
    await first().run(`mkdir -p ${LOCK} && ${AGE_LOCKS} && systemctl restart pve-cluster`);
    await formed();
    await untilAllowed();
    const before = await first().readFile(MASTER);
    const { id } = await world().client.post<JobView>('/v1/jobs', offboarding());
    await expect(world().client.jobEnd(id, { timeoutMs: 15_000 })).rejects.toThrow();
    expect([await first().readFile(MASTER), await leftovers()]).toEqual([before, `${LOCK}\n`]);
    await first().run(AGE_LOCKS);
    await expectEnd(id, 'done');
    expect(await leftovers()).toBe('');
  });
});
