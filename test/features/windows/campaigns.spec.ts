import { afterEach, describe, expect, it, vi } from 'vitest';
import { HOUR_MS } from '../../../src/kernel/time.ts';
import { CampaignsStore } from '../../../src/campaigns/campaigns.store.ts';
import { DecideMove } from '../../../src/campaigns/decide-move.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { created, eventually } from '../changes/jobs-app.ts';
import { addressOf, ARBITER_ADDRESS, told } from '../fake-cluster.ts';
import { part, startRestrictedApp, type ShownFinding } from './restricted-app.ts';

const app = forEachTest(startRestrictedApp);
afterEach(() => void vi.restoreAllMocks());

const NEEDED = {
  code: 'window_needed',
  severity: 'error',
  action: { command: "umpire window --customer 'The customer'" },
};
const MOVE = { kind: 'move', reason: 'a test', selector: { everything: true } };

const driven = async (id: string) => {
  await app.tick('drive-campaigns');
  return (await app.admin.get(`/v1/campaigns/${id}`).expect(200)).body as {
    state: string;
    waitsFor: ShownFinding | null;
  };
};

describe('with a restricted cluster,', () => {
  it('a failover begins without a window, and only the move of that cluster waits for one', async () => {
    const path = `/v1/arbiters/${app.arbiterId}/rebuild`;
    const rebuild = { voteAddress: '192.0.2.9' };
    const { body: plan } = await app.admin
      .post(path)
      .send({ ...rebuild, dryRun: true })
      .expect(200);
    expect(plan.allowed).toBe(true);
    expect(plan.findings.at(-1)).toMatchObject({ ...NEEDED, severity: 'warning', params: { minutes: 32 } });
    const { campaignId: id } = (await app.admin.post(path).send(rebuild).expect(202)).body;
    const waiting = await eventually(
      () => driven(id),
      ({ waitsFor }) => waitsFor !== null,
    );
    expect(waiting).toMatchObject({
      state: 'running',
      waitsFor: NEEDED,
      progress: { members: { done: 1, waiting: 1 } },
    });
    expect(app.hosts.changes).toEqual([]);
    // Otherwise no standby would be updated or tested until somebody signs.
    expect(await part(app, CampaignsStore).beingRebuilt(app.database.read)).toEqual([]);

    // A fake device always names the same host.
    app.hosts.before('finish-device.sh', ({ address }) => {
      const { stdout } = app.hosts.cluster.viewOf(app.hosts.cluster.node(address)).device;
      app.hosts.printed.set(address, { device: told(stdout.replace(ARBITER_ADDRESS, '192.0.2.9')) });
    });
    await app.openWindow(60);
    await eventually(
      () => driven(id),
      ({ state }) => state === 'done',
    );
    expect(app.hosts.cluster.node(addressOf(1)).config).toContain('host: 192.0.2.9');
    expect(app.refusals()).toEqual([]);
  });

  it('a campaign asks for the window first, waits while none is open, and continues by itself', async () => {
    const { body } = await app.admin
      .post('/v1/campaigns')
      .send({ ...MOVE, dryRun: true })
      .expect(200);
    expect(body).toMatchObject({ waves: [{}], findings: [NEEDED] });
    await app.admin.post('/v1/campaigns').send(MOVE).expect(409);

    await app.openWindow(60);
    app.hosts.cluster.node(addressOf(2)).runsDevice = false;
    // The window is over by the time the cluster has its turn.
    const decide = part(app, DecideMove);
    vi.spyOn(decide, 'run').mockImplementationOnce(
      () => (app.clock.advance(HOUR_MS), Promise.resolve({ kind: 'wait' })),
    );
    const id = await created(app.admin, '/v1/campaigns', MOVE, 202);
    await eventually(
      () => driven(id),
      ({ waitsFor }) => waitsFor !== null,
    );
    app.hosts.calls.length = 0;
    app.clock.advance(HOUR_MS);
    expect(await driven(id)).toMatchObject({ state: 'running', waitsFor: NEEDED });
    expect(app.hosts.calls.map(({ script }) => script)).not.toContain('gather-node.sh');

    await app.openWindow(60);
    await eventually(
      () => driven(id),
      ({ state }) => state === 'done',
    );
    expect(app.hosts.cluster.node(addressOf(2)).runsDevice).toBe(true);
    expect(app.refusals()).toEqual([]);
  });
});
