import { describe, expect, it, vi } from 'vitest';
import { storedKeyOf } from '../../../src/access/idempotency-key.ts';
import { IdempotentAnswer } from '../../../src/access/idempotency.entity.ts';
import { BeginMember } from '../../../src/campaigns/begin-member.ts';
import { CampaignsStore } from '../../../src/campaigns/campaigns.store.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { NOTHING_REMEMBERED } from '../../../src/renewal/rules/progress.ts';
import { DAY_MS, MINUTE_MS, plus, type Instant } from '../../../src/kernel/time.ts';
import { insertRows } from '../../../src/platform/database/rows.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { EVERYTHING } from '../../../src/kernel/scope.ts';
import { notFound, Refusal, refused } from '../../../src/kernel/refusal.ts';
import { Renewal } from '../../../src/renewal/renewal.entity.ts';
import { VoteTransition } from '../../../src/votes/store/vote.entity.ts';
import { User } from '../../cli/user.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { anyError } from '../../unit/any-finding.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { eventually } from '../changes/jobs-app.ts';
import { startCampaignApp } from './campaign-app.ts';

const app = forEachTest(startCampaignApp);

const idOf = (index: number): string => app.clusterIds[index] ?? '';
const indexes = (): number[] => app.asked.map((id) => app.clusterIds.indexOf(id));
const isState = (state: string) => (campaign: { state: string }) => campaign.state === state;
/** Expects exactly this many job requests, and no more during the next two passes. */
const expectAsked = async (...expected: readonly number[]): Promise<void> => {
  await eventually(
    () => app.tick('drive-campaigns').then(indexes),
    (asked) => asked.length >= expected.length,
  );
  await app.tick('drive-campaigns', 'drive-campaigns');
  expect(indexes().toSorted()).toEqual([...expected].toSorted());
};
const members = async (id: string) =>
  (await app.admin.get(`/v1/campaigns/${id}/members`).expect(200)).body.items as {
    clusterId: string;
    wave: number;
    state: string;
    jobId: string | null;
    finding: { code: string } | null;
    notBefore: string | null;
  }[];
/** A renewal whose rotation is being planned. */
const askedFor = (cluster: Cluster | undefined, now: Instant): Renewal => ({
  id: cluster?.id ?? '',
  customerId: cluster?.customerId ?? null,
  arbiterId: cluster?.arbiterId ?? '',
  kind: 'cluster',
  state: 'asked',
  reason: 'renewal_due',
  since: now,
  dueAt: now,
  message: null,
  serials: [],
  dueCount: 0,
  rank: 2,
  endsAt: null,
  lastCallAt: null,
  windowMs: DAY_MS,
  waitsFor: 'job',
  readyAt: null,
  ...NOTHING_REMEMBERED,
  nextCheckAt: plus(now, DAY_MS),
  jobId: randomUUIDv7(),
  askedAt: now,
  version: 1,
  updatedAt: now,
});
const eventsOf = async (id: string): Promise<string[]> => {
  const answer = await app.admin.get('/v1/audit/events?limit=200').expect(200);
  return (answer.body.items as { kind: string; data: { campaignId?: string } }[])
    .filter(({ data }) => data.campaignId === id)
    .map(({ kind }) => kind)
    .toReversed();
};

describe('a campaign', () => {
  it('shows its waves in a dry run without changing anything', async () => {
    const body = { kind: 'rotation', reason: 'r', selector: { everything: true }, dryRun: true };
    const answer = await app.admin.post('/v1/campaigns').send(body).expect(200);
    const { waves } = answer.body as { waves: { wave: number; clusters: { name: string }[] }[] };
    expect(waves.map(({ clusters }) => clusters.map(({ name }) => name))).toEqual([
      ['c0'],
      ['c1', 'c2'],
      ['c3', 'c4', 'c5'],
    ]);
    expect((await app.admin.get('/v1/campaigns').expect(200)).body.items).toEqual([]);
  });

  it('is listed for the customers whose clusters it changes', async () => {
    const id = await app.start({ selector: { clusterIds: app.clusterIds.slice(0, 1) } });
    const listed = async (customerId: string | undefined) =>
      (await app.admin.get('/v1/campaigns').query({ customerId }).expect(200)).body.items;
    expect(await listed(app.customerIds[0])).toMatchObject([{ id }]);
    expect(await listed(app.customerIds.at(-1))).toEqual([]);
  });

  it('starts only once, even if the process died before it could answer', async () => {
    const body = { kind: 'rotation', reason: 'r', selector: { clusterIds: [idOf(0)] } };
    const start = () => app.admin.post('/v1/campaigns').set('Idempotency-Key', 'once').send(body).expect(202);
    const first = await start();
    const { database, clock } = app;
    const lost = { status: null, sealedAnswer: null };
    await database.write((tx) => tx.manager.update(IdempotentAnswer, { idempotencyKey: storedKeyOf('once') }, lost));
    clock.advance(MINUTE_MS);
    expect((await start()).body.id).toBe(first.body.id);
    expect((await app.admin.get('/v1/campaigns').expect(200)).body.items).toHaveLength(1);
  });

  it('runs the canary, then waves, with one job at a time per customer and two per arbiter (invariant 20)', async () => {
    const id = await app.start();
    await expectAsked(0);
    await app.end(0);
    // c1 and c2 belong to the same customer.
    await expectAsked(0, 1);
    await app.end(1);
    await expectAsked(0, 1, 2);
    await app.end(2);
    // c3 and c4 belong to one customer, c5 to another.
    await expectAsked(0, 1, 2, 3, 5);
    await app.end(5);
    await app.end(3);
    await expectAsked(0, 1, 2, 3, 5, 4);
    await app.end(4);
    const { progress } = await app.until(id, isState('done'));
    expect(progress).toMatchObject({ wave: null, members: { done: 6 } });
    expect(await eventsOf(id)).toEqual([
      'campaign.started',
      ...Array.from({ length: 6 }, () => 'campaign.member-begun'),
      'campaign.done',
    ]);
  });

  it('stops at the first failure, starts nothing more, and reports why', async () => {
    const id = await app.start({ selector: { clusterIds: [5, 3, 4, 0].map(idOf) } });
    await app.end(5);
    await app.end(3, 'undone');
    const { stoppedBecause } = await app.until(id, isState('stopped'));
    expect(stoppedBecause).toMatchObject({ code: 'vote_not_cast' });
    await expectAsked(5, 3);
    expect(await eventsOf(id)).toContain('campaign.stopped');
    const count = async (path: string) => (await app.admin.get(`/v1/campaigns${path}`).expect(200)).body.items.length;
    const ofMembers = ['state=done', 'state=waiting&phase=rotation'].map((query) => `/${id}/members?${query}`);
    expect(await Promise.all(['?state=stopped', '?state=done', ...ofMembers].map(count))).toEqual([1, 0, 1, 2]);
  });

  it('retries failed targets when a user resumes it', async () => {
    const id = await app.start({ selector: { clusterIds: [0, 3].map(idOf) } });
    await app.end(0, 'frozen');
    await app.until(id, isState('stopped'));
    await app.admin.post(`/v1/campaigns/${id}/resume`).expect(200);
    await app.end(0);
    await app.end(3);
    await app.until(id, isState('done'));
    expect(indexes()).toEqual([0, 0, 3]);
  });

  it('stops when a vote is lost on an arbiter that it is working on, even if its own jobs succeed', async () => {
    const id = await app.start();
    await expectAsked(0);
    const lost = { clusterId: idOf(5), customerId: app.customerIds[2] ?? '', from: 'ok', to: 'at-risk' } as const;
    app.clock.advance(1_000);
    const at = app.clock.now();
    const row = { id: randomUUIDv7(), ...lost, at, presence: 'absent', findings: [] } as const;
    await app.database.write((tx) => insertRows(tx, VoteTransition, row));
    app.clock.advance(10_000);
    const { stoppedBecause } = await app.until(id, isState('stopped'));
    expect(stoppedBecause).toMatchObject({ code: 'vote_lost_during_campaign' });
    // A loss from before the user resumed it does not stop it again.
    await app.admin.post(`/v1/campaigns/${id}/resume`).expect(200);
    await app.end(0);
    await expectAsked(0, 1);
  });

  it('skips targets that the gates refuse, reports why, and continues one at a time until one succeeds', async () => {
    app.refuse.set(idOf(0), refused([anyError('node_offline', 'c0', 'A node is away.')]));
    const id = await app.start({ selector: { clusterIds: [0, 3, 5].map(idOf) } });
    await expectAsked(0, 3);
    await app.end(3);
    await app.end(5);
    const { progress } = await app.until(id, isState('done'));
    expect(progress.members).toMatchObject({ refused: 1, done: 2 });
    expect((await members(id)).find(({ clusterId }) => clusterId === idOf(0))).toMatchObject({
      state: 'refused',
      finding: { code: 'node_offline' },
      jobId: null,
    });
  });

  it('says what it has skipped when it is done, and the command retries that', async () => {
    app.refuse.set(idOf(0), refused([anyError('node_offline', 'c0', 'A node is away.')]));
    const id = await app.start({ selector: { clusterIds: [idOf(0)] } });
    const incomplete = { state: 'done', leftToDo: { code: 'campaign_incomplete', params: { skipped: 1 } } };
    expect(await app.until(id, isState('done'))).toMatchObject(incomplete);
    expect((await app.admin.get('/v1/campaigns').expect(200)).body.items).toMatchObject([incomplete]);
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    expect((await user.run('campaign', 'list')).out).toContain('incomplete');
    expect((await user.run('campaign', 'resume', '--yes')).exitCode).toBe(0);
    await app.end(0);
    expect(await app.until(id, isState('done'))).toMatchObject({ leftToDo: null });
    await app.admin.post(`/v1/campaigns/${id}/resume`).expect(409);
  });

  it('makes the umpire command fail with the reason if a cluster was refused', async () => {
    app.refuse.set(idOf(0), refused([anyError('node_offline', 'c0', 'A node is away.')]));
    using user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    const running = user.run('campaign', 'rotate', idOf(0), '--reason', 'a test', '--yes');
    await expectAsked(0);
    const { exitCode, out, err } = await running;
    expect(exitCode).toBe(1);
    expect(err + out).toMatch(/Canaries: \S+ \(.+\)[^]*1 refused\.\n\S+ \(.+\) was not changed:\n.*A node is away/);
  });

  it('postpones a busy target, reports why and logs its turn once; drops a deleted target', async () => {
    app.refuse.set(idOf(0), new Refusal('conflict', 'change_in_progress', 'Another job.'));
    app.refuse.set(idOf(3), notFound('cluster'));
    const id = await app.start({ selector: { clusterIds: [0, 3].map(idOf) } });
    const waiting = await eventually(
      async () => (await members(id)).find(({ clusterId }) => clusterId === idOf(0)),
      (member) => member?.finding !== null,
    );
    expect(waiting).toMatchObject({ state: 'waiting', jobId: null, finding: { code: 'change_in_progress' } });
    expect(Date.parse(waiting?.notBefore ?? '')).toBe(app.clock.now() + MINUTE_MS);
    await expectAsked(0);
    for (let tries = 0; tries < 2; tries += 1) {
      app.refuse.set(idOf(0), new Refusal('conflict', 'change_in_progress', 'Another job.'));
      app.clock.advance(MINUTE_MS);
      await expectAsked(...Array.from({ length: tries + 2 }, () => 0));
    }
    app.clock.advance(MINUTE_MS);
    await app.end(0);
    const { progress } = await app.until(id, isState('done'));
    expect(progress.members).toMatchObject({ done: 1, dropped: 1 });
    expect((await eventsOf(id)).filter((kind) => kind === 'campaign.member-begun')).toHaveLength(2);
  });

  it('starts nothing during a freeze, and continues automatically afterwards (invariant 29)', async () => {
    await app.admin.post('/v1/freeze').send({ reason: 'A bad day' }).expect(200);
    const id = await app.start({ selector: { clusterIds: [idOf(0)] } });
    await app.tick('drive-campaigns');
    await app.tick('drive-campaigns');
    expect([indexes(), await eventsOf(id)]).toEqual([[], ['campaign.started']]);
    await app.admin.delete('/v1/freeze').set('If-Match', '*').expect(204);
    await app.end(0);
    await app.until(id, isState('done'));
  });

  it('shares the limit per arbiter with other campaigns and with automatic renewal (invariant 20)', async () => {
    const pace = { canaries: 5, perArbiter: 2, perCustomer: 5 };
    const [renewed] = await app.database.read.manager.findBy(Cluster, { id: idOf(2) });
    await app.database.write((tx) => insertRows(tx, Renewal, askedFor(renewed, app.clock.now())));
    await Promise.all([0, 1, 5].map((index) => app.start({ pace, selector: { clusterIds: [idOf(index)] } })));
    await app.tick('drive-campaigns');
    await app.tick('drive-campaigns');
    expect(indexes()).toHaveLength(1);
    await app.database.write((tx) => tx.manager.delete(Renewal, { id: idOf(2) }));
    await app.tick('drive-campaigns');
    await app.tick('drive-campaigns');
    expect(indexes()).toHaveLength(2);
  });

  it('does not reread old vote changes, however long it runs', async () => {
    const read = vi.spyOn(app.umpire.app.get(CampaignsStore, { strict: false }), 'voteChanges');
    await app.start();
    await expectAsked(0);
    app.clock.advance(DAY_MS);
    await app.tick('drive-campaigns');
    await app.tick('drive-campaigns');
    expect(read.mock.lastCall?.[3]).toBe(app.clock.now() - 2 * MINUTE_MS);
  });

  it('requests the job with the same id if the service died before requesting it (invariant 20)', async () => {
    app.refuse.set(idOf(0), new Error('the service dies'));
    const id = await app.start({ selector: { clusterIds: [idOf(0)] } });
    await eventually(
      () => members(id),
      ([member]) => member?.state === 'under-way',
    );
    const [before] = await members(id);
    await app.end(0);
    await app.until(id, isState('done'));
    expect(indexes()).toEqual([0, 0]);
    expect((await members(id))[0]?.jobId).toBe(before?.jobId);
  });

  it('leaves a job to the process that is planning it, until that process must be dead', async () => {
    vi.spyOn(app.database, 'isShared', 'get').mockReturnValue(true);
    app.refuse.set(idOf(0), new Error('another process plans it'));
    const id = await app.start({ selector: { clusterIds: [idOf(0)] } });
    await expectAsked(0);
    await app.tick('drive-campaigns');
    expect([indexes(), (await members(id))[0]?.state]).toEqual([[0], 'under-way']);
    app.clock.advance(10 * MINUTE_MS);
    await app.end(0);
    await app.until(id, isState('done'));
  });

  it('stops as soon as it is resumed if something failed while it was paused (invariant 20)', async () => {
    const id = await app.start({ selector: { clusterIds: [0, 3].map(idOf) } });
    await expectAsked(0);
    await app.admin.post(`/v1/campaigns/${id}/pause`).expect(200);
    await app.end(0, 'undone');
    await app.until(id, ({ progress }) => progress.members['failed'] === 1);
    await app.admin.post(`/v1/campaigns/${id}/resume`).expect(200);
    const { stoppedBecause } = await app.until(id, isState('stopped'));
    expect(stoppedBecause).toMatchObject({ code: 'vote_not_cast' });
    await expectAsked(0);
  });

  it('does not start a target that was chosen just before the pause', async () => {
    const campaigns = app.umpire.app.get(CampaignsStore, { strict: false });
    const id = await app.start({ selector: { clusterIds: [0, 3].map(idOf) } });
    await expectAsked(0);
    const campaign = await campaigns.find(app.database.read, EVERYTHING, id);
    const [, next] = await campaigns.members(app.database.read, id);
    await app.admin.post(`/v1/campaigns/${id}/pause`).expect(200);
    if (!campaign || !next) throw new Error('no campaign');
    await app.umpire.app.get(BeginMember, { strict: false }).run(campaign, next);
    expect(indexes()).toEqual([0]);
  });

  it('starts nothing while paused, and continues when resumed', async () => {
    const id = await app.start({ selector: { clusterIds: [0, 3].map(idOf) } });
    await expectAsked(0);
    await app.admin.post(`/v1/campaigns/${id}/pause`).expect(200);
    await app.end(0);
    await app.until(id, ({ progress }) => progress.members['done'] === 1);
    await expectAsked(0);
    await app.admin.post(`/v1/campaigns/${id}/resume`).expect(200);
    await app.end(3);
    await app.until(id, isState('done'));
    expect(await eventsOf(id)).toEqual(expect.arrayContaining(['campaign.paused', 'campaign.resumed']));
  });

  it('ends when it is aborted, and lets running jobs finish', async () => {
    const id = await app.start({ selector: { clusterIds: [0, 3].map(idOf) } });
    await expectAsked(0);
    await app.admin.post(`/v1/campaigns/${id}/abort`).expect(200);
    await app.end(0);
    await app.until(id, ({ progress }) => progress.members['done'] === 1);
    await expectAsked(0);
    const answer = await app.admin.post(`/v1/campaigns/${id}/resume`).expect(409);
    expect(answer.body).toMatchObject({ code: 'campaign_over' });
  });
});

describe('a request for a campaign', () => {
  const post = (body: object) =>
    app.admin.post('/v1/campaigns').send({ kind: 'rotation', reason: 'r', selector: { everything: true }, ...body });

  it.each([
    ['nothing selected', { selector: {} }, 400],
    ['a pace of zero', { pace: { canaries: 0 } }, 400],
    ['an unknown field', { wave: 3 }, 400],
    ['an unknown cluster', { selector: { clusterIds: ['019ab2c0-5a6e-7d3f-8a41-3c6f0d2b9e17'] } }, 404],
  ])('is rejected with %s', async (_, body, status) => {
    await post(body).expect(status);
  });

  it('gets 409 when no onboarded cluster is selected', async () => {
    const customerId = await app.customer('without clusters');
    const answer = await post({ selector: { customerId } }).expect(409);
    expect(answer.body).toMatchObject({ code: 'nothing_selected' });
  });

  it('with a customer’s token covers only that customer, who cannot see other campaigns', async () => {
    const [one = '', two = ''] = app.customerIds;
    const { agent } = await app.tokenFor({ scopes: ['read', 'operate'], customerId: two });
    const body = { kind: 'rotation', reason: 'r', selector: { everything: true } };
    const { id } = (await agent.post('/v1/campaigns').send(body).expect(202)).body as { id: string };
    expect((await members(id)).map(({ clusterId }) => app.clusterIds.indexOf(clusterId)).toSorted()).toEqual([3, 4]);
    const other = await app.tokenFor({ scopes: ['read', 'operate'], customerId: one });
    for (const path of ['', '/members']) await other.agent.get(`/v1/campaigns/${id}${path}`).expect(404);
    for (const order of ['pause', 'resume', 'abort'])
      await other.agent.post(`/v1/campaigns/${id}/${order}`).expect(404);
    expect((await other.agent.get('/v1/campaigns').expect(200)).body.items).toEqual([]);
    const foreign = { ...body, selector: { clusterIds: [idOf(0)] } };
    await agent.post('/v1/campaigns').send(foreign).expect(404);
  });
});
