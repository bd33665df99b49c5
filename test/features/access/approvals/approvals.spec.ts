import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Approval } from '../../../../src/access/approvals/approval.entity.ts';
import { RequestCampaign } from '../../../../src/campaigns/request-campaign.ts';
import { DAY_MS } from '../../../../src/kernel/time.ts';
import { Job } from '../../../../src/changes/engine/records/job.entity.ts';
import { SshFailure } from '../../../../src/platform/ssh/ssh-failure.ts';
import type { Agent, IssuedToken } from '../../app.ts';
import { startCampaignApp } from '../../campaigns/campaign-app.ts';
import { onEachDatabase } from '../../each-database.ts';
import { startJobsApp, type JobsApp } from '../../changes/jobs-app.ts';
import { addressOf, told } from '../../fake-cluster.ts';

interface ShownApproval {
  readonly id: string;
  readonly state: string;
  readonly kind: string;
  readonly subject: string;
  readonly digest: string;
  readonly customerId: string | null;
  readonly resultId: string | null;
  readonly plan: { steps: object[]; allowed: boolean };
  readonly askedBy: { tokenId: string };
  readonly decidedBy: { tokenId: string } | null;
  readonly finding: { code: string } | null;
}

const OPERATE = { scopes: ['operate'] };

onEachDatabase('an off-boarding that waits for a second person', (start) => {
  let app: JobsApp;
  let asker: IssuedToken;
  let second: IssuedToken;
  beforeEach(async () => {
    app = await startJobsApp({ start });
    await app.ended(await app.onboard());
    const etag = (await app.admin.get(`/v1/customers/${app.customerId}`)).headers['etag'] ?? '';
    const change = app.admin.patch(`/v1/customers/${app.customerId}`).set('If-Match', etag);
    await change.send({ requiresApproval: true }).expect(200);
    asker = await app.tokenFor(OPERATE);
    second = await app.tokenFor(OPERATE);
  });
  afterEach(() => app.close());

  const offboard = (agent: Agent = asker.agent, options?: object) =>
    agent.post('/v1/jobs').send({ kind: 'offboard', clusterId: app.clusterId, options });
  const asked = async (options?: object): Promise<ShownApproval> => {
    const answer = await offboard(asker.agent, options).expect(201);
    const approval = answer.body as ShownApproval;
    expect(answer.headers['location']).toBe(`/v1/approvals/${approval.id}`);
    return approval;
  };
  const approve = (id: string, agent: Agent = second.agent) => agent.post(`/v1/approvals/${id}/approve`);
  const shown = async (id: string) => (await app.admin.get(`/v1/approvals/${id}`).expect(200)).body as ShownApproval;
  const jobs = () => app.database.read.manager.countBy(Job, { kind: 'offboard' });
  const events = async (kind: string) =>
    ((await app.admin.get(`/v1/audit/events?kind=${kind}`).expect(200)).body as { items: object[] }).items;

  it('is planned and stored, but not started', async () => {
    const approval = await asked();
    expect(approval).toMatchObject({
      state: 'awaiting',
      kind: 'offboard',
      customerId: app.customerId,
      resultId: null,
      decidedBy: null,
      plan: { allowed: true },
      askedBy: { tokenId: asker.id },
    });
    expect(approval.plan.steps.length).toBeGreaterThan(3);
    expect(await jobs()).toBe(0);
    expect(await events('approval.asked')).toMatchObject([
      { data: { approvalId: approval.id, digest: approval.digest } },
    ]);
  });

  it('is stored once for a repeat, and again for another person', async () => {
    const { id } = await asked();
    expect((await asked()).id).toBe(id);
    expect((await offboard(second.agent).expect(201)).body.id).not.toBe(id);
  });

  it('starts on approval, on behalf of the requester, as a job with the approval’s id', async () => {
    const { id, digest } = await asked();
    const approved = (await approve(id).expect(200)).body as ShownApproval;
    expect(approved).toMatchObject({ state: 'approved', resultId: id, decidedBy: { tokenId: second.id } });
    expect(await app.ended(id)).toMatchObject({ state: 'done' });
    expect(await events('job.requested')).toContainEqual(
      expect.objectContaining({
        actor: expect.objectContaining({ tokenId: asker.id }) as object,
        data: expect.objectContaining({ jobId: id, jobKind: 'offboard' }) as object,
      }),
    );
    expect(await events('approval.approved')).toMatchObject([
      { actor: { tokenId: second.id }, data: { approvalId: id, digest } },
    ]);
    expect((await approve(id).expect(409)).body).toMatchObject({ code: 'approval_decided' });
  });

  it('cannot be approved by the requester, a token they created, or the token that created theirs', async () => {
    const admin = await app.tokenFor({ scopes: ['admin'] });
    const made = (
      await admin.agent
        .post('/v1/tokens')
        .send({ name: 'made', scopes: ['operate'] })
        .expect(201)
    ).body as {
      token: string;
    };
    const { id } = (await offboard(admin.agent).expect(201)).body as ShownApproval;
    for (const agent of [admin.agent, app.as(made.token), app.admin])
      expect((await approve(id, agent).expect(403)).body).toMatchObject({ code: 'same_person' });
    expect(await jobs()).toBe(0);
    expect(await shown(id)).toMatchObject({ state: 'awaiting' });
    await approve(id).expect(200);
  });

  it(
    'cannot be approved by one admin using a token they rotated, or a second token of their own',
    { tags: 'thorough' },
    async () => {
      const admin = await app.tokenFor({ scopes: ['admin'] });
      const secret = async (answer: Promise<{ body: unknown }>) => ((await answer).body as { token: string }).token;
      const { id } = (await offboard(admin.agent).expect(201)).body as ShownApproval;
      const rotated = await secret(admin.agent.post(`/v1/tokens/${second.id}/rotate`).send({}).expect(200));
      expect((await approve(id, app.as(rotated)).expect(403)).body).toMatchObject({ code: 'same_person' });
      const made = async () =>
        app.as(
          await secret(
            admin.agent
              .post('/v1/tokens')
              .send({ name: 'made', ...OPERATE })
              .expect(201),
          ),
        );
      const another = (await offboard(await made()).expect(201)).body as ShownApproval;
      expect((await approve(another.id, await made()).expect(403)).body).toMatchObject({ code: 'same_person' });
      expect(await jobs()).toBe(0);
      // Rotating your own token does not change your identity.
      const own = await app.tokenFor({ scopes: ['admin'] });
      const renewed = await secret(own.agent.post(`/v1/tokens/${own.id}/rotate`).send({}).expect(200));
      await approve(id, app.as(renewed)).expect(200);
    },
  );

  it('can be approved by the customer who owns the cluster', { tags: 'thorough' }, async () => {
    const { id } = await asked();
    const customers = await app.tokenFor({ ...OPERATE, customerId: app.customerId });
    expect((await approve(id, customers.agent).expect(200)).body).toMatchObject({ state: 'approved', resultId: id });
  });

  it('is refused without starting if the plan has changed', { tags: 'thorough' }, async () => {
    const { id } = await asked();
    await app.database.write((tx) => tx.manager.update(Approval, { id }, { digest: 'of another plan' }));
    expect((await approve(id).expect(409)).body).toMatchObject({ code: 'plan_changed' });
    expect(await shown(id)).toMatchObject({ state: 'refused', resultId: null, finding: { code: 'plan_changed' } });
    expect(await jobs()).toBe(0);
    expect(await events('approval.refused')).toMatchObject([{ data: { approvalId: id, note: 'plan_changed' } }]);
    await approve(id).expect(409);
  });

  it('is not offered once another job has changed the cluster, and is not recorded as approved', async () => {
    const { id } = await asked();
    const rotation = await app.admin.post('/v1/jobs').send({ kind: 'rotate', clusterId: app.clusterId }).expect(202);
    await app.ended(rotation.body.id);
    const { obstacle } = (await second.agent.get(`/v1/approvals/${id}`).expect(200)).body;
    expect(obstacle).toMatchObject({ code: 'plan_changed', message: expect.stringContaining('replaced the cert') });
    expect((await approve(id).expect(409)).body).toMatchObject({ code: 'plan_changed', detail: obstacle.message });
    expect([await events('approval.approved'), await jobs()]).toEqual([[], 0]);
    await approve((await asked()).id).expect(200);
  });

  it('says what differs from the plan that was shown (invariant 36)', async () => {
    const { id } = await asked({ disarmHa: true });
    const haManager = told(JSON.stringify({ timestamp: Number.MAX_SAFE_INTEGER }));
    app.hosts.printed.set(addressOf(1), { haManager, haNode: told('') });
    const { body } = await approve(id).expect(409);
    app.hosts.printed.clear();
    expect(body).toMatchObject({ code: 'plan_changed', detail: expect.stringContaining('New in it: step disarm-ha') });
    expect(await jobs()).toBe(0);
  });

  it('is refused if a gate now blocks it', { tags: 'thorough' }, async () => {
    const { id } = await asked();
    app.ssh.answer = ({ address }) => Promise.reject(new SshFailure('ssh_connect_timeout', address));
    await approve(id).expect(409);
    expect(await shown(id)).toMatchObject({ state: 'refused', resultId: null });
    expect(await jobs()).toBe(0);
  });

  it('expires after a day, or when the requester loses access', { tags: 'thorough' }, async () => {
    const late = await asked();
    app.clock.advance(DAY_MS);
    expect(await shown(late.id)).toMatchObject({ state: 'expired' });
    expect((await approve(late.id).expect(409)).body).toMatchObject({ code: 'approval_expired' });
    const { id } = await asked();
    await app.admin.delete(`/v1/tokens/${asker.id}`).set('If-Match', asker.etag).expect(204);
    expect((await approve(id).expect(409)).body).toMatchObject({ code: 'asker_gone' });
    const states = async (state: string) =>
      ((await app.admin.get(`/v1/approvals?state=${state}`).expect(200)).body as { items: ShownApproval[] }).items.map(
        (each) => each.id,
      );
    expect([await states('expired'), await states('awaiting')]).toEqual([[late.id], [id]]);
  });

  it('can be rejected with a reason by either person, and then cannot be approved', async () => {
    for (const agent of [second.agent, asker.agent]) {
      const { id } = await asked();
      const rejected = await agent.post(`/v1/approvals/${id}/reject`).send({ reason: 'not this week' }).expect(200);
      expect(rejected.body).toMatchObject({ state: 'rejected', reason: 'not this week' });
      await approve(id).expect(409);
    }
    expect(await jobs()).toBe(0);
  });

  it('resumes if the service died between the approval and the job', { tags: 'thorough' }, async () => {
    const { id } = await asked();
    await app.database.write((tx) => tx.manager.update(Approval, { id }, { state: 'approved' }));
    expect((await approve(id).expect(200)).body).toMatchObject({ state: 'approved', resultId: id });
    expect(await app.ended(id)).toMatchObject({ state: 'done' });
  });

  it('does not resume after the approval has expired', { tags: 'thorough' }, async () => {
    const { id } = await asked();
    await app.database.write((tx) => tx.manager.update(Approval, { id }, { state: 'approved' }));
    app.clock.advance(DAY_MS);
    expect((await approve(id).expect(409)).body).toMatchObject({ code: 'approval_expired' });
    expect(await jobs()).toBe(0);
  });

  it('fails at once if planning refuses it, without creating an approval', { tags: 'thorough' }, async () => {
    app.ssh.answer = ({ address }) => Promise.reject(new SshFailure('ssh_connect_timeout', address));
    await offboard().expect(409);
    expect(await app.database.read.manager.count(Approval)).toBe(0);
  });

  it('needs no approval for a dry run, for other jobs, or after approvals were waived', async () => {
    const dry = { kind: 'offboard', clusterId: app.clusterId, dryRun: true };
    await asker.agent.post('/v1/jobs').send(dry).expect(200);
    await asker.agent.post('/v1/jobs').send({ kind: 'verify', clusterId: app.clusterId }).expect(202);
    const customers = await app.tokenFor({ scopes: ['admin'], customerId: app.customerId });
    const waive = (agent: Agent) => agent.post(`/v1/customers/${app.customerId}/waive-approvals`);
    await waive(customers.agent).expect(403);
    const { id } = (await waive((await app.tokenFor({ scopes: ['admin'] })).agent).expect(201)).body as ShownApproval;
    await asked();
    await approve(id).expect(200);
    await offboard().expect(202);
  });
});

describe('a campaign that waits for a second person', () => {
  it(
    'is reported as started even if two approve at once or the service died before recording the start',
    { tags: 'thorough' },
    async () => {
      const app = await startCampaignApp();
      const work = app.umpire.app.get(RequestCampaign, { strict: false });
      const begin = work.begin.bind(work);
      const twice = vi.spyOn(work, 'begin').mockImplementation(async (...given) => {
        await begin(...given);
        await begin(...given);
      });
      const path = `/v1/customers/${app.customerIds[0]}`;
      await app.admin.patch(path).set('If-Match', '*').send({ requiresApproval: true }).expect(200);
      const asker = await app.tokenFor(OPERATE);
      const second = await app.tokenFor(OPERATE);
      const campaign = { kind: 'rotation', reason: 'new keys', selector: { everything: true } };
      const { id } = (await asker.agent.post('/v1/campaigns').send(campaign).expect(201)).body as ShownApproval;
      const approve = async () => (await second.agent.post(`/v1/approvals/${id}/approve`).expect(200)).body as object;
      expect(await approve()).toMatchObject({ state: 'approved', resultId: id, finding: null });
      expect(twice).toHaveBeenCalledOnce();
      await app.database.write((tx) => tx.manager.update(Approval, { id }, { resultId: null }));
      // By now the clusters have changed and the requester has lost access.
      await app.database.write((tx) => tx.manager.query(`UPDATE clusters SET state = 'registered' WHERE name = 'c1'`));
      await app.admin.delete(`/v1/tokens/${asker.id}`).set('If-Match', asker.etag).expect(204);
      expect(await approve()).toMatchObject({ state: 'approved', resultId: id, finding: null });
      await app.close();
    },
  );

  it('starts with exactly the clusters shown, and is refused if it would change others', async () => {
    const app = await startCampaignApp();
    const [customerId = ''] = app.customerIds;
    const path = `/v1/customers/${customerId}`;
    await app.admin.patch(path).set('If-Match', '*').send({ requiresApproval: true }).expect(200);
    const asker = await app.tokenFor(OPERATE);
    const second = await app.tokenFor(OPERATE);
    const campaign = { kind: 'rotation', reason: 'new keys', selector: { customerId } };
    const ask = async (body: object = campaign) =>
      ((await asker.agent.post('/v1/campaigns').send(body).expect(201)).body as ShownApproval).id;
    const changed = await ask({ ...campaign, reason: 'other keys' });
    const same = await ask();
    expect(app.asked).toEqual([]);
    await second.agent.post(`/v1/approvals/${same}/approve`).expect(200);
    expect(await app.campaign(same)).toMatchObject({ id: same, reason: 'new keys', state: 'running' });
    await app.admin.post(`/v1/campaigns/${same}/abort`).expect(200);
    await app.database.write((tx) => tx.manager.query(`UPDATE clusters SET state = 'registered' WHERE name = 'c1'`));
    const refused = await second.agent.post(`/v1/approvals/${changed}/approve`).expect(409);
    expect(refused.body).toMatchObject({ code: 'plan_changed' });
    await app.admin.get(`/v1/campaigns/${changed}`).expect(404);
    // Customers that do not require approvals need none.
    const free = { ...campaign, selector: { customerId: app.customerIds[1] } };
    await asker.agent.post('/v1/campaigns').send(free).expect(202);
    await app.close();
  });
});
