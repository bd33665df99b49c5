import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { ProcessReadings } from '../../../src/votes/evaluate/process-readings.ts';
import { EvaluateVotes } from '../../../src/votes/evaluate/evaluate-votes.ts';
import { Reading, VoteTransition } from '../../../src/votes/store/vote.entity.ts';
import { startApp } from '../app.ts';
import { CLUSTER_NAME } from '../fake-cluster.ts';
import type { JobsApp } from '../changes/jobs-app.ts';
import { codesOf as codes, DOWN, sourcesOf, startWellApp, withoutTheVote } from './sources.ts';

let app: JobsApp;
beforeEach(async () => {
  app = await startWellApp();
});
afterEach(() => app.close());

const { rows, state, instance, newest, saying, keep, release, sweep } = sourcesOf(() => app);

it('stores the reading of an arbiter before a backlog of readings of nodes', async () => {
  const ofNode = await saying(1);
  const ofArbiter = await saying('arbiter');
  const stored: string[] = [];
  const backlog = Array.from({ length: 600 }, () => keep(ofNode).then(() => stored.push('node')));
  await Promise.all([...backlog, keep(ofArbiter).then(() => stored.push('arbiter'))]);
  expect(stored.indexOf('arbiter')).toBeLessThan(100);
});

it('does not replace the view of an arbiter with an older one that a job has read during such a backlog', async () => {
  const ofNode = await saying(1);
  const ofJob = [await saying('arbiter'), ofNode];
  app.clock.advance(SECOND_MS);
  const later = await saying('arbiter');
  await Promise.all([...Array.from({ length: 600 }, () => keep(ofNode)), keep(...ofJob), keep(later)]);
  await release();
  expect((await newest()).arbiter.lastAt).toBe(later.at);
});

describe('a repeated reading', () => {
  it('extends the time span and count of its row, while a different reading gets a new row', async () => {
    await release();
    const { arbiter } = await newest();
    const before = await rows(Reading);
    for (let i = 0; i < 3; i += 1) {
      app.clock.advance(SECOND_MS);
      await keep(await saying('arbiter'));
    }
    expect(await rows(Reading)).toHaveLength(before.length);
    await release();
    const { arbiter: now } = await newest();
    expect(now).toEqual({ ...arbiter, looks: arbiter.looks + 3, lastAt: app.clock.now() });
    await keep(
      await saying('arbiter', (outputs) => ({
        ...outputs,
        clients: outputs['clients']?.replace('NACK', 'ACK').replaceAll('ACK)', 'NACK)') ?? '',
      })),
    );
    expect(await rows(Reading)).toHaveLength(before.length + 1);
  });

  it('is not judged again, and writes no state or transition', async () => {
    const judged = await state();
    app.clock.advance(SECOND_MS);
    await keep(await saying('arbiter'), await saying(1), await saying(2));
    expect(await state()).toEqual(judged);
  });

  it('counts as new if the previous view had expired', async () => {
    app.clock.advance(10 * 3_600_000);
    await sweep();
    expect((await state())?.state).toBe('unknown');
    const before = await rows(Reading);
    await keep(await saying('arbiter'), await saying(1), await saying(2));
    expect((await state())?.state).toBe('ok');
    // A row stands for readings without a gap, so no old row is extended across the silence.
    const now = await rows(Reading);
    expect(now.filter(({ id }) => before.some((old) => old.id === id))).toEqual(before);
    expect(now).toHaveLength(before.length + 3);
  });

  it('restores the state if the previous view expired while it waited to be stored', async () => {
    app.clock.advance(SECOND_MS);
    await keep(await saying('arbiter'));
    const expiresAt = (await state())?.freshUntil ?? expect.fail('no state');
    app.clock.advance(expiresAt - app.clock.now() - SECOND_MS);
    const waiting = await saying('arbiter');
    app.clock.advance(10 * SECOND_MS);
    await sweep();
    expect((await state())?.state).toBe('unknown');
    await keep(waiting);
    expect((await state())?.state).toBe('ok');
  });

  it('of an arbiter whose view had expired applies to all clusters, not just the changed ones', async () => {
    app.clock.advance(800 * SECOND_MS);
    await sweep();
    expect((await state())?.state).toBe('unknown');
    await keep(
      await saying('arbiter', ({ status = '', clients = '', ...outputs }) => ({
        ...outputs,
        status: status.replace(/(Connected clients:\s+)2/, '$14').replace(/(Connected clusters:\s+)1/, '$12'),
        clients: clients + clients.replaceAll(CLUSTER_NAME, 'another').replaceAll('10.77.', '10.88.'),
      })),
    );
    expect(codes(await instance())).toContain('client_of_unknown_cluster');
    expect((await state())?.state).toBe('ok');
  });
});

describe('a changed reading', () => {
  it('updates state, presence and figures immediately, adds a transition and schedules alert evaluation', async () => {
    app.clock.advance(SECOND_MS);
    await keep(await saying('arbiter', (outputs) => ({ ...outputs, status: DOWN, clients: DOWN })));
    const row = await state();
    expect(row).toMatchObject({
      state: 'at-risk',
      arbiterVote: 'unknown',
      since: app.clock.now(),
      evaluateAt: app.clock.now(),
    });
    expect(codes(row)).toContain('qnetd_down');
    const last = (await rows(VoteTransition)).toSorted((a, b) => (a.id < b.id ? 1 : -1))[0];
    expect(last).toMatchObject({ from: 'ok', to: 'at-risk', presence: row?.presence, at: app.clock.now() });
    expect(await instance()).toMatchObject({ state: 'degraded', clients: null, evaluateAt: app.clock.now() });
    app.clock.advance(SECOND_MS);
    const { arbiter } = await newest();
    expect(arbiter.raw).toContain('is QNetd running');
  });

  it('that shows an impostor affects both the arbiter and the cluster immediately', async () => {
    await keep(
      await saying('arbiter', (outputs) => ({
        ...outputs,
        clients: (outputs['clients'] ?? '').replace('Yes (client certificate verified)', 'No'),
      })),
    );
    expect(codes(await instance())).toContain('client_not_verified');
    expect(codes(await state())).toContain('client_not_verified');
    expect((await state())?.state).toBe('at-risk');
  });

  it('is discarded if it cannot be stored', async () => {
    const judged = await state();
    const lie = await saying('arbiter', (outputs) => ({ ...outputs, status: DOWN, clients: DOWN }));
    await expect(keep({ ...lie, at: null as never })).rejects.toThrow(/NOT NULL/);
    const cluster = await app.admin.get(`/v1/clusters/${app.clusterId}/vote`).expect(200);
    expect(cluster.body).toMatchObject({ state: 'ok' });
    expect(await state()).toEqual(judged);
  });
});

describe('silence', () => {
  it('changes the state exactly when the views expire (invariant 21)', async () => {
    const { freshUntil } = (await state()) ?? expect.fail();
    app.clock.advance((freshUntil ?? 0) - app.clock.now() - 1);
    await sweep();
    expect((await state())?.state).toBe('ok');
    app.clock.advance(1);
    await sweep();
    const row = await state();
    expect(row).toMatchObject({ state: 'unknown', presence: 'unknown', since: freshUntil });
    expect(codes(row)).toEqual(['arbiter_view_stale']);
    const { body } = await app.admin.get(`/v1/clusters/${app.clusterId}/vote`).expect(200);
    expect(body).toMatchObject({ state: 'unknown', lossesSurvived: { withArbiter: null, withoutArbiter: 0 } });
  });

  it('of the arbiter does not hide a fault that a node reports', async () => {
    app.clock.advance(800 * SECOND_MS);
    await sweep();
    await keep(await saying(2, withoutTheVote));
    expect((await state())?.state).toBe('at-risk');
    expect(codes(await state())).toEqual(expect.arrayContaining(['arbiter_view_stale', 'vote_not_cast']));
  });

  it('of the service itself counts as unknown from the moment its views expired', async () => {
    const { freshUntil } = (await state()) ?? expect.fail();
    const again = await saying('arbiter');
    const nodes = [await saying(1), await saying(2)];
    await app.stop();
    app.clock.advance(600 * MINUTE_MS);
    const next = await startApp({
      dataDirectory: app.config.dataDirectory,
      clock: app.clock,
      config: { role: 'all', cadence: app.config.cadence },
    });
    const at = app.clock.now();
    await next.umpire.app
      .get(ProcessReadings, { strict: false })
      .run([again, ...nodes].map((reading) => ({ ...reading, at })));
    const transitions = (await next.database.read.manager.find(VoteTransition)).toSorted((a, b) => a.at - b.at);
    expect(transitions.slice(-2).map(({ at, to, presence }) => ({ at, to, presence }))).toEqual([
      { at: freshUntil, to: 'unknown', presence: 'unknown' },
      { at, to: 'ok', presence: 'present' },
    ]);
    expect(codes(transitions.at(-2) ?? null)).toEqual(['vote_not_watched']);
    await next.stop();
  });

  it('does not include repeated readings, which just postpone the expiry', async () => {
    const before = (await state()) ?? expect.fail();
    app.clock.advance((before.freshUntil ?? 0) - app.clock.now() - SECOND_MS);
    await keep(await saying('arbiter'), await saying(1), await saying(2));
    app.clock.advance(2 * SECOND_MS);
    await sweep();
    const after = (await state()) ?? expect.fail();
    expect(after.freshUntil).toBeGreaterThan(app.clock.now());
    const times = { freshUntil: null, ownFreshUntil: null, sharedTimeId: null };
    expect({ ...after, ...times }).toEqual({ ...before, ...times });
  });
});

describe('a restart', () => {
  it('finds the newest views in the database', async () => {
    await app.stop();
    const next = await startApp({
      dataDirectory: app.config.dataDirectory,
      clock: app.clock,
      config: { cadence: app.config.cadence },
    });
    const answer = await next.admin.get(`/v1/clusters/${app.clusterId}/vote`).expect(200);
    expect(answer.body).toMatchObject({ state: 'ok', sources: [{ fresh: true }, { fresh: true }, { fresh: true }] });
    expect(next.umpire.app.get(EvaluateVotes, { strict: false })).toBeDefined();
    await next.stop();
  });
});
