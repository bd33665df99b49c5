import { beforeAll, expect, it } from 'vitest';
import { campaignOnce } from './campaign.ts';
import type { Client } from './client.ts';
import { voteGaps } from './vote-gaps.ts';
import { describeWorld, stepsOf, treesOf, watched } from './world.ts';

const NAMES = Array.from({ length: 10 }, (_, index) => `k${index + 1}`);
/** All clusters belong to one customer here. */
const PACE = { perArbiter: 3, perCustomer: 3 };
const CAMPAIGN_MS = 240_000;
/** Comes before Debian's tools in a script's PATH. */
const FALSE_CERTUTIL = '/usr/local/bin/certutil';

interface CampaignView {
  readonly id: string;
  readonly state: string;
  readonly stoppedBecause: { code: string } | null;
  readonly progress: { members: Readonly<Record<string, number>>; wave: number | null };
}
interface MemberView {
  readonly clusterId: string;
  readonly wave: number;
  readonly state: string;
  readonly jobId: string | null;
}

const start = (client: Client, selector: object): Promise<CampaignView> =>
  client.post('/v1/campaigns', { kind: 'rotation', reason: 'a test', selector, pace: PACE });

const once = (client: Client, id: string, isSo: (campaign: CampaignView) => boolean): Promise<CampaignView> =>
  campaignOnce(client, id, isSo, CAMPAIGN_MS);
/** No new job starts, and the running ones have ended. */
const isOver = ({ state, progress }: CampaignView): boolean =>
  state !== 'running' && progress.members['under-way'] === 0;

const membersOf = async (client: Client, id: string): Promise<readonly MemberView[]> =>
  (await client.get<{ items: MemberView[] }>(`/v1/campaigns/${id}/members?limit=100`)).items;
const serialsOf = async (client: Client): Promise<ReadonlyMap<string, string>> => {
  const { items } = await client.get<{ items: { nodeId: string; serial: string; purpose: string }[] }>(
    '/v1/certificates?limit=500&state=installed',
  );
  return new Map(items.filter(({ purpose }) => purpose === 'client').map(({ nodeId, serial }) => [nodeId, serial]));
};

describeWorld('A campaign', {}, (world) => {
  const ids = new Map<string, string>();
  const idsOf = (names: readonly string[]) => names.map((name) => ids.get(name) ?? '');
  const nodesOf = (name: string) =>
    world()
      .lab.cluster(name)
      .nodes.map((node) => node.name);

  beforeAll(async () => {
    const { inventory } = world();
    const prepared = await inventory.prepareArbiter();
    expect(prepared.state, stepsOf(prepared)).toBe('done');
    for (const name of NAMES) {
      const id = await inventory.register(name);
      ids.set(name, id);
      const job = await inventory.onboard(id);
      expect(job.state, stepsOf(job)).toBe('done');
    }
  });

  it('rotates ten clusters in waves, and no node is without its vote for a moment (invariants 1, 20)', async () => {
    const { client } = world();
    const before = await serialsOf(client);
    const { result, record } = await watched(world(), NAMES, async () => {
      const { id } = await start(client, { everything: true });
      return once(client, id, isOver);
    });
    expect(result).toMatchObject({ state: 'done', progress: { members: { done: 10, failed: 0, refused: 0 } } });
    for (const name of NAMES) expect(voteGaps(record, nodesOf(name)).gapsMs, name).toEqual([]);
    const after = await serialsOf(client);
    expect(after.size).toBe(20);
    expect([...after].filter(([nodeId, serial]) => before.get(nodeId) === serial)).toEqual([]);
    const waves = (await membersOf(client, result.id)).map(({ wave }) => wave).toSorted();
    expect(waves).toEqual([0, 1, 1, 2, 2, 2, 2, 3, 3, 3]);
  });

  it('resumes after the service is killed midway (invariants 8, 20)', async () => {
    const { client, service } = world();
    const { result } = await watched(world(), NAMES, async () => {
      const { id } = await start(client, { clusterIds: idsOf(NAMES.slice(0, 5)) });
      await once(client, id, ({ progress }) => (progress.members['done'] ?? 0) >= 1);
      await service.restart();
      return once(client, id, isOver);
    });
    expect(result).toMatchObject({ state: 'done', progress: { members: { done: 5, failed: 0 } } });
  });

  it('stops at a broken cluster in its second wave: nothing further starts, and no node is inquorate (invariants 1, 20)', async () => {
    const { client, lab } = world();
    const chosen = NAMES.slice(0, 6);
    const [canary, good, poisoned, ...others] = chosen;
    const [, node] = lab.cluster(poisoned ?? '').nodes;
    await node?.run(`printf '#!/bin/sh\\nexit 1\\n' >${FALSE_CERTUTIL} && chmod +x ${FALSE_CERTUTIL}`);
    const trees = await treesOf(world(), poisoned ?? '');
    const { result } = await watched(world(), NAMES, async () => {
      const { id } = await start(client, { clusterIds: idsOf(chosen) });
      return once(client, id, isOver);
    });
    expect(result.state).toBe('stopped');
    expect(result.stoppedBecause).not.toBeNull();
    const members = await membersOf(client, result.id);
    const stateOf = (name = '') => members.find(({ clusterId }) => clusterId === ids.get(name))?.state;
    expect([canary, good, poisoned].map(stateOf)).toEqual(['done', 'done', 'failed']);
    expect(others.map(stateOf)).toEqual(others.map(() => 'waiting'));
    expect(await treesOf(world(), poisoned ?? '')).toEqual(trees);
    await node?.run(`rm ${FALSE_CERTUTIL}`);
    await client.post(`/v1/campaigns/${result.id}/resume`);
    const { result: resumed } = await watched(world(), NAMES, () => once(client, result.id, isOver));
    expect(resumed).toMatchObject({ state: 'done', progress: { members: { done: 6, failed: 0 } } });
  });
});
