import { beforeAll, expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import { expectAdvice } from './advice.ts';
import type { Finding, JobView } from './client.ts';
import { PAUSABLE } from './job-moments.ts';
import { pausing } from './node-moments.ts';
import { describeWorld } from './world.ts';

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

  it('stays if it is a draft, and refuses jobs until a person has removed it', async () => {
    await untilAllowed();
    await first().run(['sh', '-c', `printf %s "$0" >${DRAFT}`, await first().readFile(MASTER)]);
    expectAdvice((await planOf('rotate')).findings, { config_being_edited: /Finish or remove it/ });
    expect(await leftovers()).toBe(`${DRAFT}\n`);
    await first().run(`rm ${DRAFT}`);
    await untilAllowed();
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
