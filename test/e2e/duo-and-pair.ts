import { expect } from 'vitest';
import { command } from '../lab/command.ts';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';
import { campaignDone, untilVoted } from './arbiter-life.ts';
import { watched, type World } from './world.ts';

/** The clusters of the failover suite. */
export const CLUSTERS = ['duo', 'pair'];
export const SOON = { timeout: 150_000, interval: 500 };

export const nodesOf = (lab: Lab): LabHost[] => CLUSTERS.flatMap((name) => lab.cluster(name).nodes);

/** Does what a host's announcement does when it takes an address: its neighbours forget the old hardware address. */
export const announceAddresses = async (lab: Lab): Promise<void> => {
  const flush = ['ip', 'neigh', 'flush', 'all'];
  await command(lab.network.inController(flush));
  for (const node of nodesOf(lab)) await node.run(flush);
};

/** Splits both clusters: one node of each has to end up quorate, and never both. */
export const expectSplitDecided = async (lab: Lab): Promise<void> => {
  const sampler = lab.sampler(CLUSTERS);
  await sampler.start();
  for (const name of CLUSTERS) await lab.partition([`${name}-1`], [`${name}-2`]);
  const isQuorateAlone = async (node: LabHost): Promise<boolean> =>
    /Nodes: +1\n[^]*Quorate: +Yes/.test((await node.run('corosync-quorumtool -s', { allowFailure: true })).stdout);
  await expect.poll(() => Promise.all(nodesOf(lab).map(isQuorateAlone)), SOON).toEqual([true, false, true, false]);
  await expect.poll(async () => (await sampler.record()).inquorate().length, SOON).toBeGreaterThanOrEqual(2);
  const record = await sampler.stop();
  await lab.heal();
  await untilVoted(nodesOf(lab));
  for (const name of CLUSTERS) {
    const quorums = record.samples(`${name}-2`).map(({ quorum }) => quorum);
    const alone = quorums.filter((quorum) => quorum !== null && quorum.totalVotes - quorum.deviceVotes === 1);
    expect(alone.map((quorum) => (quorum?.quorate ? 'q' : '-')).join('')).toMatch(/^-+$/);
  }
};

export const moveAll = async (world: World, clusterIds: readonly string[], body: object): Promise<void> => {
  const { client } = world;
  for (const id of clusterIds) await expect.poll(() => client.vote(id), SOON).toMatchObject({ votes: { qdevice: 1 } });
  const { record } = await watched(world, CLUSTERS, async () => {
    const { id } = await client.post<{ id: string }>('/v1/campaigns', { kind: 'move', reason: 'a test', ...body });
    await campaignDone(client, id);
  });
  expect(record.withoutDeviceVote()).toEqual([]);
};
