import { afterAll, beforeAll, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, iso, plus, type Instant } from '../../../src/kernel/time.ts';
import { VoteTransition } from '../../../src/votes/store/vote.entity.ts';
import { startOnboardedApp, type JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { putState, putTransition } from '../vote-rows.ts';
import { readJson } from './reports-app.ts';

onEachDatabase('measuring (invariant 54)', (start) => {
  let app: JobsApp;
  let begun: Instant;
  let removedAt: Instant;
  beforeAll(async () => {
    app = await startOnboardedApp({ start });
    await app.database.write((tx) => tx.manager.delete(VoteTransition, { clusterId: app.clusterId }));
    begun = plus(app.clock.now(), -DAY_MS);
    await putTransition(app, app, begun, 'ok');
    await putState(app, app, 'ok');
    removedAt = app.clock.now();
    await app.ended(await app.offboard());
    app.clock.advance(3 * DAY_MS);
  });
  afterAll(() => app.close());

  const read = (kind: string, from = begun, to = app.clock.now()) =>
    readJson(app.admin, { kind, customerId: app.customerId, from: iso(from), to: iso(to) });
  const sentences = async (from?: Instant): Promise<string> =>
    (await read('summary', from)).brief?.paragraphs.flatMap(({ lines }) => lines).join('\n') ?? '';

  it('ends with the vote', async () => {
    const { summary, tables } = await read('availability');
    expect(summary).toMatchObject({ ranShare: 1, presentShare: 1, interruptions: 0, presentSeconds: 86_400 });
    expect(tables['running']).toMatchObject([{ removedAt: iso(removedAt) }]);
    const query = `from=${iso(begun)}&to=${iso(app.clock.now())}`;
    const { body } = await app.admin.get(`/v1/clusters/${app.clusterId}/availability?${query}`).expect(200);
    expect(body).toMatchObject({ incidents: [], withoutVoteSeconds: 3 * 86_400 });
  });

  it('says in the summary that the vote was removed', async () => {
    expect(await sentences()).toMatch(/The vote was removed on 22\sNovember/);
    for (const text of [await sentences(), await sentences(plus(removedAt, DAY_MS))])
      expect(text).not.toMatch(/not set up yet|not over|do not know/);
  });

  it('begins again with a new onboarding', async () => {
    const onboardedAt = app.clock.now();
    await app.ended(await app.onboard());
    await putTransition(app, app, onboardedAt, 'ok');
    await putTransition(app, app, plus(onboardedAt, HOUR_MS), 'lost');
    await putTransition(app, app, plus(onboardedAt, 2 * HOUR_MS), 'ok');
    app.clock.advance(DAY_MS);
    await putState(app, app, 'ok');
    const { summary } = await read('availability');
    expect(summary).toMatchObject({
      interruptions: 1,
      absentSeconds: 3600,
      presentSeconds: 47 * 3600,
      unknownSeconds: 0,
    });
    const between = await read('availability', plus(removedAt, HOUR_MS), plus(removedAt, DAY_MS));
    expect(between.tables).toMatchObject({ clusters: [], unaccounted: [] });
  });
});
