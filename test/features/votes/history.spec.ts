import { expect, it } from 'vitest';
import type { State } from '../../../src/votes/rules/vote-state.ts';
import { DAY_MS, instant, iso, MINUTE_MS, monthOf, plus, SECOND_MS, type Instant } from '../../../src/kernel/time.ts';
import { StoreStates } from '../../../src/votes/evaluate/store-states.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import { startJobsApp } from '../changes/jobs-app.ts';
import { putState, putTransition } from '../vote-rows.ts';

interface Shown {
  readonly id: string;
  readonly at: string;
  readonly from: State | null;
  readonly to: State;
  readonly presence: string;
  readonly findings: readonly { code: string }[];
}

onEachDatabase('the history of a cluster’s vote', (start) => {
  const app = forEachTest(() => startJobsApp({ start }));

  const page = async (query: string) =>
    (await app.admin.get(`/v1/clusters/${app.clusterId}/vote-history?${query}`).expect(200)).body as {
      items: Shown[];
      nextCursor: string | null;
    };
  const month = async (name: string) =>
    (await app.admin.get(`/v1/clusters/${app.clusterId}/availability?month=${name}`).expect(200)).body.seconds;
  const lengthOf = (name: string): number => {
    const { from, to } = monthOf(name) ?? expect.fail('no such month');
    return (to - from) / SECOND_MS;
  };

  it('is paged newest first without duplicates, even if a change arrives between pages', async () => {
    const begin = plus(app.clock.now(), -DAY_MS);
    const changes = Array.from({ length: 7 }, (_, index) => plus(begin, index * MINUTE_MS));
    for (const at of changes) await putTransition(app, app, at, 'ok');
    const seen: string[] = [];
    let cursor: string | null = '';
    for (let pages = 0; cursor !== null; pages += 1) {
      expect(pages).toBeLessThan(4);
      const { items, nextCursor } = await page(`limit=3${cursor === '' ? '' : `&cursor=${cursor}`}`);
      seen.push(...items.map(({ at }) => at));
      cursor = nextCursor;
      if (pages === 0) await putTransition(app, app, app.clock.now(), 'lost');
    }
    expect(seen).toEqual(changes.toReversed().map(iso));
    const period = `from=${iso(changes[1] as Instant)}&to=${iso(changes[4] as Instant)}`;
    const first = await page(`${period}&limit=2`);
    const second = await page(`${period}&limit=2&cursor=${first.nextCursor}`);
    expect([...first.items, ...second.items].map(({ at }) => at)).toEqual(changes.slice(1, 5).toReversed().map(iso));
    expect(second.nextCursor).toBeNull();
  });

  it('ends at off-boarding: past presence is kept, and later months do not count as present', async () => {
    const forget = () =>
      app.database.write((tx) => app.umpire.app.get(StoreStates, { strict: false }).forget(tx, [app.clusterId]));
    await putTransition(app, app, instant(Date.UTC(2026, 8, 1)), 'ok');
    await putState(app, app, 'ok');
    const offboarded = app.clock.now();
    await forget();
    await forget();
    const { items } = await page('');
    expect(items).toMatchObject([
      {
        at: iso(offboarded),
        from: 'ok',
        to: 'unknown',
        presence: 'unknown',
        findings: [{ code: 'vote_watched_no_more' }],
      },
      { to: 'ok' },
    ]);
    app.clock.advance(90 * DAY_MS);
    await putTransition(app, app, app.clock.now(), 'ok');
    await putState(app, app, 'ok');
    expect(await month('2026-10')).toMatchObject({ present: lengthOf('2026-10'), unknown: 0 });
    expect(await month('2026-12')).toMatchObject({ present: 0, unknown: lengthOf('2026-12') });
  });

  it('ends when the last views expired, if that was earlier', async () => {
    await putTransition(app, app, plus(app.clock.now(), -DAY_MS), 'ok');
    await putState(app, app, 'ok', { freshUntil: plus(app.clock.now(), -MINUTE_MS) });
    await app.database.write((tx) => app.umpire.app.get(StoreStates, { strict: false }).forget(tx, [app.clusterId]));
    expect((await page('limit=1')).items).toMatchObject([{ at: iso(plus(app.clock.now(), -MINUTE_MS)) }]);
  });
});
