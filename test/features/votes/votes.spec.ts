import { beforeAll, describe, expect, it, vi } from 'vitest';
import { LocalQueue } from '../../../src/platform/queue/memory-queue.ts';
import { DAY_MS, MINUTE_MS } from '../../../src/kernel/time.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startJobsApp, startOnboardedApp, type JobsApp } from '../changes/jobs-app.ts';

interface ShownVote {
  readonly state: string;
  readonly since: string | null;
  readonly findings: readonly { code: string }[];
  readonly sources: readonly { source: string; fresh: boolean; ageMs: number }[];
}

const voteOf = async (app: JobsApp) =>
  (await app.admin.get(`/v1/clusters/${app.clusterId}/vote`).expect(200)).body as ShownVote;

describe('the vote of a cluster that was never read', () => {
  const app = forAllTests(startJobsApp);

  it('is unknown, with no start time and no sources (invariant 21)', async () => {
    expect(await voteOf(app)).toMatchObject({
      state: 'unknown',
      since: null,
      sources: [],
      votes: { expected: null, total: null, quorum: null, qdevice: null },
      arbiter: { vote: 'unknown' },
    });
  });

  it('is read in the background once it was asked for, and not again at each request', async () => {
    await expect.poll(() => voteOf(app)).toMatchObject({ state: 'at-risk', findings: [{ code: 'no_device' }] });
    const wake = vi.spyOn(app.umpire.app.get(LocalQueue), 'wake');
    await voteOf(app);
    expect(wake).not.toHaveBeenCalled();
    app.clock.advance(2 * MINUTE_MS);
    // Not even a queue that hangs delays the answer.
    wake.mockReturnValueOnce(new Promise(() => undefined));
    await voteOf(app);
    expect(wake).toHaveBeenCalledWith('look-at-registered', app.clusterId);
  });

  it('has no history', async () => {
    const { body } = await app.admin.get(`/v1/clusters/${app.clusterId}/vote-history`).expect(200);
    expect(body).toEqual({ items: [], nextCursor: null });
  });
});

describe('the vote of an onboarded cluster', () => {
  const app = forAllTests(startOnboardedApp);
  beforeAll(async () => {
    expect((await voteOf(app)).since).not.toBeNull();
  });

  it('is ok, from the arbiter and every node, with the votes that are cast', async () => {
    const vote = await voteOf(app);
    expect(vote).toMatchObject({
      state: 'ok',
      votes: { expected: 3, total: 3, quorum: 2, qdevice: 1 },
      arbiter: { vote: 'ack' },
      lossesSurvived: { withArbiter: 1, withoutArbiter: 0 },
      nodes: [
        { nodeId: 1, online: true, qdevice: 'cast' },
        { nodeId: 2, online: true, qdevice: 'cast' },
      ],
    });
    expect(vote.sources.map(({ source, fresh }) => `${source} ${fresh}`).toSorted()).toEqual([
      'arbiter true',
      'node true',
      'node true',
    ]);
  });

  it('has its first change in its history, and finds it by time', async () => {
    const history = async (query = '') =>
      (await app.admin.get(`/v1/clusters/${app.clusterId}/vote-history${query}`).expect(200)).body.items as {
        to: string;
        from: string | null;
      }[];
    expect((await history()).map(({ from, to }) => [from, to])).toEqual([[null, 'ok']]);
    const tomorrow = encodeURIComponent(new Date(app.clock.now() + DAY_MS).toISOString());
    expect(await history(`?from=${tomorrow}`)).toEqual([]);
    expect(await history(`?to=${tomorrow}`)).toHaveLength(1);
    await app.admin.get(`/v1/clusters/${app.clusterId}/vote-history?from=yesterday`).expect(400);
  });

  it('changes from ok to unknown after ten minutes without a reading (invariant 21)', async () => {
    app.clock.advance(10 * MINUTE_MS);
    const vote = await voteOf(app);
    expect(vote).toMatchObject({ state: 'unknown', since: null });
    expect(vote.sources.filter(({ fresh }) => fresh)).toEqual([]);
  });
});
