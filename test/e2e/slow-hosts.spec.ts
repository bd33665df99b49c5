import { beforeAll, describe, expect, it } from 'vitest';
import { withProcessorQuota } from '../lab/processor-quota.ts';
import { untilVoted } from './arbiter-life.ts';
import { expectDone, remember } from './as-before.ts';
import type { JobView } from './client.ts';
import { apartFromDeviceControl } from './device-control.ts';
import { onEach } from './hand-edits.ts';
import { describeWorld, stepsOf, watched } from './world.ts';

type JobRequest = Record<string, unknown>;

const JOB_MS = 400_000;
/** A hand-over around a restart of qnetd has to finish, even if the vote expires (docs/explanation/safety.md). Measured: 7 s at 4 %. */
const LATE_RESTART_MS = 20_000;

describeWorld('On slow hosts, a job is done or undone, and costs no quorum (invariants 1, 9, 15)', {}, (world) => {
  let clusterId = '';

  const nodes = () => world().lab.cluster('duo').nodes;
  const devices = () =>
    onEach(nodes(), async (node) => (await node.run('systemctl show -p MainPID corosync-qdevice')).stdout);

  /**
   * Runs a job on slow hosts. If it is undone, which must be exact, it runs again at full speed for the tests that follow.
   * @returns the slow job, and what the sampler saw meanwhile
   */
  const runSlowly = async (percent: number, request: JobRequest) => {
    const { client, lab } = world();
    const expectAsBefore = await remember(lab, 'duo');
    const { result: limited, record } = await watched(world(), ['duo'], async () => {
      // The quota begins after the plan, because a host that is too slow for that gets no job.
      const { id } = await client.post<JobView>('/v1/jobs', request);
      return withProcessorQuota(lab.paths, lab.allHosts, percent, () => client.jobEnd(id, { timeoutMs: JOB_MS }));
    });
    const { result: job, throttled } = limited;
    process.stdout.write(`at ${percent} %: ${job.kind} ${job.state} after ${record.end - record.start} ms\n`);
    for (const { name } of lab.allHosts) expect(throttled[name], name).toBeGreaterThan(0);
    if (job.state !== 'done') {
      expect(job.state, stepsOf(job)).toBe('undone');
      await expectAsBefore(apartFromDeviceControl);
      expectDone(await client.run(request));
    }
    return { job, record };
  };

  /** For a job that replaces both devices while they vote. */
  const expectVoteKept = async (percent: number, request: JobRequest, allowedGapMs = 0): Promise<void> => {
    const before = await devices();
    const { job, record } = await runSlowly(percent, request);
    const gaps = record.withoutDeviceVote().filter(({ start, end }) => end - start >= allowedGapMs);
    expect(gaps, stepsOf(job)).toEqual([]);
    expect(
      (await devices()).filter((pid) => before.includes(pid)),
      stepsOf(job),
    ).toEqual([]);
    await untilVoted(nodes());
  };

  /** For a job that gives the vote or takes it away: it does so once, and once more if it is undone. */
  const expectVoteChangedOnce = async (percent: number, request: JobRequest): Promise<void> => {
    const { job, record } = await runSlowly(percent, request);
    for (const { name } of nodes())
      expect(record.withoutDeviceVote(name).length, name).toBeLessThanOrEqual(job.state === 'done' ? 1 : 2);
  };

  beforeAll(async () => {
    const { inventory } = world();
    expectDone(await inventory.prepareArbiter());
    expectDone(await inventory.prepareArbiter('per-customer'));
    clusterId = await inventory.register('duo');
  });

  // The cluster begins on the qnetd of its customer, and a later onboarding takes it to the one that it had last.
  describe.each([
    { percent: 10, to: 'shared', restartGapMs: 0 },
    { percent: 4, to: 'own', restartGapMs: LATE_RESTART_MS },
  ])('with $percent per cent of a core:', ({ percent, to, restartGapMs }) => {
    it('an onboarding', async () => {
      await expectVoteChangedOnce(percent, { kind: 'onboard', clusterId });
      await untilVoted(nodes());
    });

    it('a rotation that restarts the devices', () =>
      expectVoteKept(percent, { kind: 'rotate', clusterId, options: { proof: 'restart' } }));

    it('a rotation of their qnetd, in a hand-over', () => {
      const { arbiterId, customerId } = world().inventory;
      const options = to === 'shared' ? { customerId } : {};
      return expectVoteKept(percent, { kind: 'rotate', arbiterId, options }, restartGapMs);
    });

    it('a move', () => expectVoteKept(percent, { kind: 'move', clusterId, options: { to } }));

    it('an off-boarding', () => expectVoteChangedOnce(percent, { kind: 'offboard', clusterId }));
  });
});
