/** @module-tag thorough */
import { afterEach, beforeEach, describe, expect, inject, it, vi } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS, plus, SECOND_MS, type Instant } from '../../../src/kernel/time.ts';
import { ProcessReadings } from '../../../src/votes/evaluate/process-readings.ts';
import { PruneHistory } from '../../../src/votes/store/prune-history.ts';
import { JUDGING_MS } from '../../../src/votes/rules/state-now.ts';
import { SharedTimeRow } from '../../../src/votes/store/shared-times/shared-time.entity.ts';
import { SharedTimes } from '../../../src/votes/store/shared-times/shared-times.ts';
import { Reading, VoteTransition } from '../../../src/votes/store/vote.entity.ts';
import { HistoryStore } from '../../../src/votes/store/history.store.ts';
import { VotesStore } from '../../../src/votes/store/votes.store.ts';
import { onPostgres, PostgresServer } from '../../unit/platform/postgres-server.ts';
import { startApp, type TestApp } from '../app.ts';
import type { JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase, type Start } from '../each-database.ts';
import { MIGRATED } from '../prepared-databases.ts';
import { codesOf, DOWN, sourcesOf, startWellApp, type Outputs } from './sources.ts';

/** With the intervals of `startWellApp`. */
const ARBITER_EVERY_MS = 5 * MINUTE_MS;
const ARBITER_EXPIRES_MS = 2.5 * ARBITER_EVERY_MS + 1;
const NODE_EXPIRES_MS = 2.5 * HOUR_MS + 1;

let app: JobsApp;
/** A second process, or the one after a restart. */
let other: TestApp | undefined;
const { rows, state, saying, keep, sweep } = sourcesOf(() => app);

afterEach(async () => {
  vi.restoreAllMocks();
  await other?.stop();
  other = undefined;
  await app.close();
});

const withoutQnetd = (outputs: Outputs): Outputs => ({ ...outputs, status: DOWN, clients: DOWN });

const check = async (rounds: number, sources: readonly ('arbiter' | number)[] = ['arbiter', 1, 2]): Promise<void> => {
  for (let round = 0; round < rounds; round += 1) {
    app.clock.advance(ARBITER_EVERY_MS);
    await keep(...(await Promise.all(sources.map((source) => saying(source)))));
    await sweep();
  }
};

/** Its state and its readings refer to shared times, and their own times are long past. */
const startQuietApp = async (start: Start): Promise<void> => {
  app = await startWellApp(start);
  await check(6);
  // A state is otherwise extended only when it is about to expire.
  app.clock.advance(ARBITER_EVERY_MS);
  await keep(await saying('arbiter'), await saying(1), await saying(2));
  await app.umpire.app.get(ProcessReadings, { strict: false }).reevaluate([app.clusterId]);
  await sweep();
  expect((await state())?.ownFreshUntil).toBeLessThan(app.clock.now());
};

const moveTo = (at: Instant): void => app.clock.advance(at - app.clock.now());

/** The state of the cluster in the answers that are made from its views, from its stored row, and by SQL. */
const shownBy = async ({ admin }: TestApp): Promise<string[]> => {
  const get = async (path: string) => (await admin.get(path).expect(200)).body;
  const metrics = await admin.get('/metrics').expect(200);
  const isOk = {
    vote: (await get(`/v1/clusters/${app.clusterId}/vote`)).state === 'ok',
    list: (await get('/v1/clusters')).items[0].vote.state === 'ok',
    filter: (await get('/v1/clusters?state=not-ok')).items.length === 0,
    summary: (await get('/v1/fleet/summary')).worst.length === 0,
    metrics: /^umpire_vote_state\{.*state="ok".*\} 1$/m.test(metrics.text),
  };
  return Object.entries(isOk).flatMap(([answer, is]) => (is ? answer : []));
};
const EVERYWHERE = ['vote', 'list', 'filter', 'summary', 'metrics'];

const unknownSeconds = async ({ admin }: TestApp): Promise<number> =>
  (await admin.get(`/v1/clusters/${app.clusterId}/availability`).expect(200)).body.seconds.unknown;

onEachDatabase('checks that find nothing new', (start) => {
  beforeEach(() => startQuietApp(start));

  const restartAfter = async (downMs: number): Promise<TestApp> => {
    await app.stop();
    app.clock.advance(downMs);
    other = await start({ config: app.config, dataDirectory: app.config.dataDirectory, clock: app.clock });
    await other.tick('expire-views');
    return other;
  };

  const gapsIn = async ({ database }: TestApp): Promise<Instant[]> => {
    const transitions = await database.read.manager.find(VoteTransition);
    return transitions.filter((one) => codesOf(one).includes('vote_not_watched')).map(({ at }) => at);
  };

  it('write no row, and the vote counts as present until a view expires (invariant 21)', async () => {
    const tables = ['readings', 'vote_states', 'instance_states', 'vote_transitions'];
    const stored = () => Promise.all(tables.map((name) => app.database.read.manager.query(`SELECT * FROM ${name}`)));
    const before = await stored();
    const unknownBefore = await unknownSeconds(app);
    await check(6);
    expect(await stored()).toEqual(before);
    expect(await shownBy(app)).toEqual(EVERYWHERE);
    expect(await unknownSeconds(app)).toBe(unknownBefore);

    const expiry = plus(app.clock.now(), ARBITER_EXPIRES_MS);
    moveTo(plus(expiry, MINUTE_MS));
    expect(await shownBy(app)).toEqual([]);
    expect(await unknownSeconds(app)).toBeCloseTo(unknownBefore + 60, 0);
    await sweep();
    expect(await state()).toMatchObject({ state: 'unknown', since: expiry });
  });

  it('do not extend the view of a node that is no longer read', async () => {
    const expiry = plus(app.clock.now(), NODE_EXPIRES_MS);
    await check(30, ['arbiter', 1]);
    expect(await state()).toMatchObject({ state: 'ok', freshUntil: expiry });
    moveTo(expiry);
    await sweep();
    expect((await state())?.state).not.toBe('ok');
  });

  it('do not extend a state whose fault cannot be stored', async () => {
    const expiry = plus(app.clock.now(), ARBITER_EXPIRES_MS);
    vi.spyOn(VotesStore.prototype, 'insertReadings').mockRejectedValue(new Error('disk full'));
    moveTo(plus(expiry, -SECOND_MS));
    const fault = await saying('arbiter', withoutQnetd);
    await Promise.all([expect(keep(fault)).rejects.toThrow('disk full'), sweep().catch(() => undefined)]);
    expect((await state())?.freshUntil).toBe(expiry);
  });

  it('do not extend a state by a judgement that cannot be stored', async () => {
    const expiry = plus(app.clock.now(), ARBITER_EXPIRES_MS);
    vi.spyOn(HistoryStore.prototype, 'insert').mockRejectedValue(new Error('disk full'));
    app.clock.advance(MINUTE_MS);
    await keep(await saying('arbiter'));
    await expect(app.umpire.app.get(ProcessReadings, { strict: false }).reevaluate([app.clusterId])).rejects.toThrow(
      'disk full',
    );
    expect((await state())?.freshUntil).toBe(expiry);
  });

  it('count up to a crash only as far as they were stored, and are not deleted as old', async () => {
    const storedUntil = plus(app.clock.now(), ARBITER_EXPIRES_MS);
    const unknownBefore = await unknownSeconds(app);
    app.clock.advance(SECOND_MS);
    await keep(await saying('arbiter'));
    vi.spyOn(SharedTimes.prototype, 'releaseAll').mockResolvedValue();
    const next = await restartAfter(storedUntil + HOUR_MS - app.clock.now());
    expect(await gapsIn(next)).toEqual([storedUntil]);
    expect(await shownBy(next)).toEqual([]);
    expect(await unknownSeconds(next)).toBeCloseTo(unknownBefore + 3600, 0);

    const left = async (): Promise<number[]> => {
      await next.umpire.app.get(PruneHistory, { strict: false }).run();
      return Promise.all([Reading, SharedTimeRow].map((entity) => next.database.read.manager.count(entity)));
    };
    moveTo(plus(storedUntil, 7 * DAY_MS - ARBITER_EXPIRES_MS - MINUTE_MS));
    expect(await left()).toEqual([3, 3]);
    app.clock.advance(HOUR_MS);
    expect(await left()).toEqual([0, 0]);
  });

  it('are all stored when the service stops', async () => {
    app.clock.advance(SECOND_MS);
    await keep(await saying('arbiter'));
    const next = await restartAfter(ARBITER_EXPIRES_MS - 1);
    expect(
      await next.database.read.manager.findBy(Reading, { lastAt: plus(app.clock.now(), 1 - ARBITER_EXPIRES_MS) }),
    ).toHaveLength(1);
    expect(await shownBy(next)).toEqual(EVERYWHERE);
  });

  it('leave nothing in the future after the clock was set back', async () => {
    const well = [await saying('arbiter'), await saying(1), await saying(2)];
    app.clock.advance(-20 * MINUTE_MS);
    const at = app.clock.now();
    await keep(...well.map((reading) => ({ ...reading, at })));
    expect((await state())?.freshUntil).toBe(at + ARBITER_EXPIRES_MS);
    app.clock.advance(20 * MINUTE_MS);
    expect(await shownBy(app)).toEqual([]);
  });
});

describe('a second process on one PostgreSQL', () => {
  onPostgres(() => {
    it('sees what the first has checked, overrules it with news, and sees it fall silent (invariant 21)', async () => {
      const databaseUrl = PostgresServer.running(inject('postgresFolder') ?? '').createDatabase(MIGRATED);
      await startQuietApp((options) => startApp({ ...options, config: { ...options?.config, databaseUrl } }));
      const { kekFile, cadence, dataDirectory } = app.config;
      other = await startApp({ config: { databaseUrl, kekFile, cadence }, dataDirectory, clock: app.clock });
      expect(await shownBy(other)).toEqual(EVERYWHERE);

      const readings = other.umpire.app.get(ProcessReadings, { strict: false });
      await readings.run([await saying('arbiter'), await saying(1)]);
      await check(6);
      expect(await shownBy(other)).toEqual(EVERYWHERE);

      const well = await saying('arbiter');
      app.clock.advance(SECOND_MS);
      await readings.run([await saying('arbiter', withoutQnetd)]);
      await sweep();
      expect(await shownBy(app)).toEqual([]);
      app.clock.advance(SECOND_MS);
      await keep({ ...well, at: app.clock.now() });
      await check(6);
      expect(await shownBy(other)).toEqual(EVERYWHERE);

      app.clock.advance(ARBITER_EXPIRES_MS + JUDGING_MS + 1);
      expect(await shownBy(other)).toEqual([]);
      expect((await rows(VoteTransition)).filter(({ from, to }) => from === 'ok' && to === 'unknown')).toEqual([]);
    });
  });
});
