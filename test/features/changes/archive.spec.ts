import { beforeAll, expect, it, vi } from 'vitest';
import { JobArchive } from '../../../src/changes/engine/archive/job-archive.entity.ts';
import { JobEvent, TranscriptEntry } from '../../../src/changes/engine/records/job.entity.ts';
import { Steps } from '../../../src/changes/engine/steps.ts';
import { DAY_MS, iso, plus } from '../../../src/kernel/time.ts';
import { PruneHistory } from '../../../src/votes/store/prune-history.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { onEachDatabase } from '../each-database.ts';
import { CLUSTER_NAME } from '../fake-cluster.ts';
import { readJson } from '../reports/reports-app.ts';
import { startJobsApp } from './jobs-app.ts';

onEachDatabase('the archive of old jobs', (start) => {
  let ids: Readonly<Record<'onboarding' | 'ofArbiter' | 'offboarding', string>>;
  const app = forAllTests(() => startJobsApp({ start }));
  beforeAll(async () => {
    const run = async (id: string): Promise<string> => {
      expect(await app.ended(id)).toMatchObject({ state: 'done' });
      return id;
    };
    const onboarding = await run(await app.onboard());
    // Nothing listens on the arbiter's qnetd port.
    vi.spyOn(app.umpire.app.get(Steps, { strict: false }).named('probe-qnetd'), 'do').mockResolvedValue(null);
    const ofArbiter = await run(await app.rotateServer());
    ids = { onboarding, ofArbiter, offboarding: await run(await app.offboard()) };
  });

  const rows = () => app.database.read.manager;
  const read = async (path: string, headers: Record<string, string> = {}): Promise<string> =>
    (await app.admin.get(`/v1/jobs/${path}`).set(headers).expect(200)).text;

  const sweepAfter = (days: number): Promise<void> => {
    app.clock.advance(days * DAY_MS);
    return app.umpire.app.get(PruneHistory, { strict: false }).run();
  };

  const recordsOf = async (id: string) => {
    const firstPage = JSON.parse(await read(`${id}/transcript?limit=3`)) as { nextCursor: string };
    return {
      firstPage,
      otherPages: JSON.parse(await read(`${id}/transcript?limit=500&cursor=${firstPage.nextCursor}`)) as unknown,
      evidence: JSON.parse(await read(`${id}/evidence`)) as unknown,
      events: await read(`${id}/events`),
      laterEvents: await read(`${id}/events`, { 'Last-Event-ID': '4' }),
    };
  };

  it('replaces their rows after 30 days, and changes no answer', async () => {
    const period = { from: iso(plus(app.clock.now(), -DAY_MS)), to: iso(plus(app.clock.now(), DAY_MS)) };
    const answers = async () => ({
      jobs: await Promise.all(Object.values(ids).map(recordsOf)),
      sessions: (await readJson(app.admin, { kind: 'access', ...period })).tables['sessions'],
    });
    await sweepAfter(29);
    expect(await rows().count(JobArchive)).toBe(0);
    const before = await answers();
    expect(before.sessions?.length).toBeGreaterThan(3);

    await sweepAfter(2);
    expect([await rows().count(JobEvent), await rows().count(TranscriptEntry)]).toEqual([0, 0]);
    expect(await answers()).toEqual(before);
  });

  it('loses what it has about an erased customer, but not the evidence of other jobs', async () => {
    const { ofArbiter, onboarding, offboarding } = ids;
    const evidence = await read(`${ofArbiter}/evidence`);
    const transcript = () => read(`${ofArbiter}/transcript?limit=500`);
    const name = new RegExp(`["\\s]${CLUSTER_NAME}\\\\`);
    expect(await transcript()).toMatch(name);

    await app.admin.post(`/v1/clusters/${app.clusterId}/removal`).expect(200);
    await app.admin.post(`/v1/customers/${app.customerId}/erasure`).send({ name: 'The customer' }).expect(200);
    expect(await rows().countBy(JobArchive, [{ jobId: onboarding }, { jobId: offboarding }])).toBe(0);
    expect(await transcript()).not.toMatch(name);
    expect(await read(`${ofArbiter}/evidence`)).toBe(evidence);
  });
});
