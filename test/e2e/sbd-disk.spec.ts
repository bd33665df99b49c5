import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { beforeAll, expect, it, vi } from 'vitest';
import { untilVoted } from './arbiter-life.ts';
import type { Answered } from './refusal.ts';
import { describeWorld, stepsOf } from './world.ts';

const DISK = '/dev/sbd-disk';
const DEFAULT_HEADER = `sbd -d ${DISK} create`;
const PATIENTLY = { timeout: 90_000, interval: 500 };
const SBD_JOURNAL = 'journalctl "_SYSTEMD_INVOCATION_ID=$(systemctl show --value -p InvocationID sbd)"';

describeWorld('A Pacemaker cluster whose sbd has a disk (invariants 31, 52)', {}, (world) => {
  let clusterId = '';
  let cure = '';

  const nodes = () => world().lab.cluster('duo').nodes;
  const onAll = (command: string) => Promise.all(nodes().map((node) => node.run(command)));
  const onFirst = (command: string) => world().lab.host('duo-1').run(command);
  /** The init process of each node, which differs or is missing after a reset. */
  const boots = () => Promise.all(nodes().map((node) => node.pid()));
  const withClusterStopped = async (command: string): Promise<void> => {
    await onAll('systemctl stop pacemaker');
    await onAll('systemctl stop corosync');
    await onFirst(command);
    await onAll('systemctl start pacemaker');
    await vi.waitFor(() => onAll(`${SBD_JOURNAL} | grep -q 'pcmk is healthy'`), PATIENTLY);
  };
  const loseDisk = () => onFirst(`dd if=/dev/zero of=${DISK} bs=512 count=1 oflag=direct`);
  const expectToSurviveWithoutDisk = async (ms: number): Promise<void> => {
    const before = await boots();
    await loseDisk();
    await vi.waitFor(() => onAll(`${SBD_JOURNAL} | grep -q 'surviving on pacemaker'`), PATIENTLY);
    await wait(ms);
    expect(await boots()).toEqual(before);
  };
  const objectionsTo = async (kind: string) => {
    const { findings = [] } = await world().client.post<Answered>('/v1/jobs', { kind, clusterId, dryRun: true });
    return findings.filter(({ severity }) => severity === 'error');
  };
  const refusedWith = (words: string) =>
    nodes().map(() => ({ code: 'sbd_would_need_its_disk', message: expect.stringContaining(words) }));
  const checks = async () => {
    const answer = await world().client.checked<{ checks: { code: string }[] }>('clusters', clusterId);
    return answer.checks.filter(({ code }) => code === 'sbd_survives_disk_outage');
  };

  beforeAll(async () => {
    using directory = mkdtempDisposableSync(join(tmpdir(), 'sbd-disk-'));
    const file = join(directory.path, 'disk');
    writeFileSync(file, '');
    truncateSync(file, 4 << 20);
    const loop = execFileSync('losetup', ['--find', '--show', file], { encoding: 'utf8' }).trim();
    const { rdev } = statSync(loop);
    await onAll(`mknod ${DISK} b ${rdev >> 8} ${rdev & 0xff} && echo SBD_DEVICE=${DISK} >>/etc/default/sbd`);
    await withClusterStopped(DEFAULT_HEADER);
    await world().inventory.prepareArbiter();
    clusterId = await world().inventory.register('duo');
    return () => execFileSync('losetup', ['--detach', loop]);
  }, 300_000);

  it('is not onboarded with the timeout that sbd writes to a disk by default', async () => {
    const objections = await objectionsTo('onboard');
    expect(objections).toMatchObject(refusedWith('is 5 s'));
    cure = /"(sbd .* create)"/.exec(objections[0]?.message ?? '')?.[1]?.replace('DISK', DISK) ?? '';
  });

  it('survives an outage of the disk without a device, and is not onboarded meanwhile', async () => {
    await expectToSurviveWithoutDisk(10_000);
    expect(await objectionsTo('onboard')).toMatchObject(refusedWith('watches no disk'));
  });

  it('is not onboarded if the header was changed under the running sbd', async () => {
    await onFirst(cure);
    await expect.poll(() => objectionsTo('onboard'), PATIENTLY).toMatchObject(refusedWith('Restart the cluster'));
  });

  it('is onboarded after the advice, and still survives an outage of the disk', { timeout: 300_000 }, async () => {
    await withClusterStopped(cure);
    const job = await world().inventory.onboard(clusterId);
    expect(job.state, stepsOf(job)).toBe('done');
    expect(await checks()).toMatchObject([{ result: 'met' }, { result: 'met' }]);
    await expectToSurviveWithoutDisk(45_000);
  });

  it('fails a check with a device and the short timeout, is still renewed, and is reset by an outage', async () => {
    await withClusterStopped(DEFAULT_HEADER);
    await onAll('systemctl start corosync-qdevice');
    await untilVoted(nodes());
    const failed = { result: 'failed', mend: expect.stringContaining('-1 35 -4 70 create') };
    expect(await checks()).toMatchObject([failed, failed]);
    expect(await objectionsTo('rotate')).toEqual([]);
    const before = await boots();
    await loseDisk();
    await expect.poll(async () => (await boots()).filter((pid) => before.includes(pid)), PATIENTLY).toEqual([]);
  });
});
