import { beforeAll, expect, it } from 'vitest';
import type { Activity, AuditEvent } from '../../../client/umpire.ts';
import { byAJob, byAPerson } from '../../../src/audit/audit-event.entity.ts';
import { AuditStore } from '../../../src/audit/audit.store.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startJobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';

onEachDatabase('what people did', (start) => {
  let jobId: string;
  const app = forAllTests(() => startJobsApp({ start }));
  beforeAll(async () => {
    jobId = await app.onboard();
    await app.ended(jobId);
  });

  const activity = async (query = '', agent = app.admin): Promise<Activity[]> =>
    (await agent.get(`/v1/audit/activity?${query}`).expect(200)).body.items;
  const events = async (query = ''): Promise<AuditEvent[]> =>
    (await app.admin.get(`/v1/audit/events?limit=500&${query}`).expect(200)).body.items;
  const idsOf = (items: readonly { id: string }[]): string[] => items.map(({ id }) => id);

  it('has the events of tokens and no others, and names the cluster of a job', async () => {
    const listed = await activity();
    expect(idsOf(listed)).toEqual(idsOf((await events()).filter(({ actor }) => actor.kind === 'token')));
    expect(listed[0]).toMatchObject({
      kind: 'job.requested',
      data: { jobKind: 'onboard' },
      jobId,
      clusterId: app.clusterId,
      clusterName: expect.any(String),
      arbiterName: 'north',
    });
  });

  it('leaves the steps of a job to be asked for', async () => {
    const steps = await events(`jobId=${jobId}`);
    expect(idsOf(steps)).toEqual(idsOf((await events()).filter(({ actor }) => actor.kind === 'job')));
    expect(steps[0]).toMatchObject({ kind: 'job.ended' });
    expect(await events(`jobId=${app.clusterId}`)).toEqual([]);
  });

  it('leaves out what a campaign does on behalf of a person', async () => {
    const before = await activity();
    const actor = { kind: 'token', tokenId: 't', requestId: 'r', remoteAddress: '', campaignId: jobId } as const;
    const audit = app.umpire.app.get(AuditStore, { strict: false });
    await app.database.write((tx) => audit.record(tx, actor, null, { kind: 'freeze.set', data: { reason: 'x' } }));
    expect(await activity()).toEqual(before);
  });

  it('shows a customer only its own, without the name of the arbiter', async () => {
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: app.customerId });
    const own = await activity('', agent);
    expect(new Set(own.map(({ customerId }) => customerId))).toEqual(new Set([app.customerId]));
    expect(own.find((event) => event.jobId === jobId)).toMatchObject({ clusterId: app.clusterId, arbiterName: null });
  });

  it.each([
    [byAPerson('actor'), 'audit_events_of_people'],
    [`customer_id = 'c' AND ${byAPerson('actor')}`, 'audit_events_of_people'],
    [`actor = '{"jobId":"j"}' AND ${byAJob('actor')}`, 'audit_events_of_jobs'],
  ])('finds %s in an index', async (condition, index) => {
    const plan = await app.database.write(async ({ manager }) => {
      const query = `SELECT * FROM audit_events WHERE ${condition} ORDER BY id DESC LIMIT 50`;
      if (!app.config.databaseUrl) return manager.query(`EXPLAIN QUERY PLAN ${query}`);
      // PostgreSQL would read a table of this size without any index.
      await manager.query('SET LOCAL enable_seqscan = off');
      return manager.query(`EXPLAIN ${query}`);
    });
    expect(JSON.stringify(plan)).toContain(index);
  });
});
