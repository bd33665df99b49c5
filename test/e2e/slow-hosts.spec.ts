import { beforeAll, describe, expect, it } from 'vitest';
import { withProcessorQuota } from '../lab/processor-quota.ts';
import type { SampleRecord } from '../lab/record.ts';
import { untilVoted } from './arbiter-life.ts';
import { expectDone, remember } from './as-before.ts';
import type { JobView } from './client.ts';
import { apartFromDeviceControl } from './device-control.ts';
import { onEach } from './hand-edits.ts';
import { programsWhileHeld } from './held-programs.ts';
import { describeWorld, stepsOf, watched } from './world.ts';

type JobRequest = Record<string, unknown>;

interface Run {
  readonly job: JobView;
  readonly record: SampleRecord;
}

const JOB_MS = 400_000;
/** How many programs a host may start while the devices are held for a restart of qnetd. Each shortens what is left of their votes. */
const MOST_PROGRAMS = { arbiter: 29, node: 67 };

describeWorld('On slow hosts, a job is done or undone, and costs no quorum (invariants 1, 9, 15)', {}, (world) => {
  let clusterId = '';

  const nodes = () => world().lab.cluster('duo').nodes;
  const devices = () =>
    onEach(nodes(), async (node) => (await node.run('systemctl show -p MainPID corosync-qdevice')).stdout);

  /**
   * Runs a job on hosts with this share of a core. If it is undone, which must be exact, it runs again at full speed for the tests
   * that follow.
   * @param percent null for no quota; the job must then be done
   * @returns the first job, and what the sampler saw meanwhile
   */
  const runAt = async (percent: number | null, request: JobRequest): Promise<Run> => {
    const { client, lab } = world();
    const expectAsBefore = await remember(lab, 'duo');
    const { result: job, record } = await watched(world(), ['duo'], async () => {
      // The quota begins after the plan, because a host that is too slow for that gets no job.
      const { id } = await client.post<JobView>('/v1/jobs', request);
      const end = (): Promise<JobView> => client.jobEnd(id, { timeoutMs: JOB_MS });
      if (percent === null) return end();
      const { result, throttled } = await withProcessorQuota(lab.paths, lab.allHosts, percent, end);
      for (const { name } of lab.allHosts) expect(throttled[name], name).toBeGreaterThan(0);
      return result;
    });
    process.stdout.write(`at ${percent ?? 100} %: ${job.kind} ${job.state} after ${record.end - record.start} ms\n`);
    if (job.state !== 'done') {
      expect(job.state, stepsOf(job)).toBe(percent === null ? 'done' : 'undone');
      await expectAsBefore(apartFromDeviceControl);
      expectDone(await client.run(request));
    }
    return { job, record };
  };

  /** For a job that replaces both devices while they vote. Under a quota, the speed of the machine decides whether the vote lasts. */
  const expectDevicesReplaced = async (percent: number | null, request: JobRequest): Promise<Run> => {
    const before = await devices();
    const { job, record } = await runAt(percent, request);
    if (percent === null) expect(record.withoutDeviceVote(), stepsOf(job)).toEqual([]);
    expect(
      (await devices()).filter((pid) => before.includes(pid)),
      stepsOf(job),
    ).toEqual([]);
    await untilVoted(nodes());
    return { job, record };
  };

  /** For a job that gives the vote or takes it away: it does so once, and once more if it is undone. */
  const expectVoteChangedOnce = async (percent: number | null, request: JobRequest): Promise<void> => {
    const { job, record } = await runAt(percent, request);
    for (const { name } of nodes())
      expect(record.withoutDeviceVote(name).length, name).toBeLessThanOrEqual(job.state === 'done' ? 1 : 2);
  };

  const qnetdRotation = (qnetd: string): JobRequest => {
    const { arbiterId, customerId } = world().inventory;
    return { kind: 'rotate', arbiterId, options: qnetd === 'own' ? { customerId } : {} };
  };

  beforeAll(async () => {
    const { inventory } = world();
    expectDone(await inventory.prepareArbiter());
    expectDone(await inventory.prepareArbiter('per-customer'));
    clusterId = await inventory.register('duo');
  });

  // The cluster begins on the qnetd of its customer, and a later onboarding takes it to the one that it had last.
  describe.each([
    { share: '10 per cent of a core', percent: 10, from: 'own', to: 'shared' },
    { share: '4 per cent of a core', percent: 4, from: 'shared', to: 'own' },
    { share: 'no quota', percent: null, from: 'own', to: 'shared' },
  ])('with $share:', ({ percent, from, to }) => {
    const move = (): JobRequest => ({ kind: 'move', clusterId, options: { to } });

    it('an onboarding', async () => {
      await expectVoteChangedOnce(percent, { kind: 'onboard', clusterId });
      await untilVoted(nodes());
    });

    it('a rotation that restarts the devices', async () => {
      await expectDevicesReplaced(percent, { kind: 'rotate', clusterId, options: { proof: 'restart' } });
    });

    // This hand-over has to finish, even if the vote expires (docs/explanation/safety.md).
    it('a rotation of their qnetd, in a hand-over', async () => {
      const { job, record } = await expectDevicesReplaced(percent, qnetdRotation(from));
      const restart = job.steps.find(({ name }) => name === 'replace-server-certificate');
      for (const { name } of nodes()) {
        const gaps = record.withoutDeviceVote(name);
        expect(gaps.length, `${name}: ${JSON.stringify(gaps)}\n${stepsOf(job)}`).toBeLessThanOrEqual(1);
        for (const { end } of gaps) expect(end, name).toBeLessThan(Date.parse(restart?.endedAt ?? ''));
      }
    });

    if (percent === null) {
      it('few programs start while the devices are held, and qnetd has an ordinary priority', async () => {
        const { client, lab } = world();
        const [onArbiter = [], ...onNodes] = await programsWhileHeld([lab.arbiter, ...nodes()], async () =>
          expectDone(await client.run(qnetdRotation(from))),
        );
        expect(onArbiter).toContain('corosync-qnetd-tool');
        expect(onArbiter.length, onArbiter.join(' ')).toBeLessThanOrEqual(MOST_PROGRAMS.arbiter);
        for (const programs of onNodes) {
          expect(programs).toContain('corosync-qdevice');
          expect(programs.length, programs.join(' ')).toBeLessThanOrEqual(MOST_PROGRAMS.node);
        }
        expect((await lab.arbiter.run('ps -o cls= -C corosync-qnetd')).stdout).toMatch(/^( *TS\n)+$/);
      });

      it('a move is refused if a hold takes too long, and the vote stays', async () => {
        const { client, lab } = world();
        const slow = lab.host('duo-2');
        const expectAsBefore = await remember(lab, 'duo');
        // The hold asks for the time in this form before it kills the device.
        await slow.run('mv /usr/bin/date /root/date');
        await slow.writeFile('/usr/bin/date', '#!/bin/sh\n[ "$*" != +%s ] || sleep 1.5\nexec /root/date "$@"\n', 0o755);
        const { result: job, record } = await watched(world(), ['duo'], () => client.run(move()));
        await slow.run('mv /root/date /usr/bin/date');
        expect(job, stepsOf(job)).toMatchObject({ state: 'undone', finding: { code: 'hand_over_too_slow' } });
        expect(record.withoutDeviceVote()).toEqual([]);
        await expectAsBefore(apartFromDeviceControl);
      });
    }

    it('a move', async () => {
      await expectDevicesReplaced(percent, move());
    });

    it('an off-boarding', () => expectVoteChangedOnce(percent, { kind: 'offboard', clusterId }));
  });
});
