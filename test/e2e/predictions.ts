import { afterAll, beforeAll, expect, vi } from 'vitest';
import { User } from '../cli/user.ts';
import { DamagedCluster, type Counted } from './damaged-cluster.ts';
import { stepsOf, type World } from './world.ts';

/** Damage that `what-if` has no option for. */
type Damage = { readonly stopDevice: number } | { readonly cutFromArbiter: number };

/** A failure that is predicted and then caused. `survives` is the figure that the cluster must have before it. */
type Failure = ({ readonly off: number } | { readonly split: readonly number[] } | { readonly arbiter: 'cut' }) & {
  readonly survives: number;
};

/** Starts from a healthy cluster; each step comes on top of those before it. */
export type Story = readonly (Damage | Failure)[];

export const OPTIONS = { env: { UMPIRE_NODES_EVERY_SECONDS: '5' } };

/** Whether some partition is quorate, and on all of its nodes. */
const keepsQuorum = (nodes: readonly Counted[]): boolean => {
  const partition = nodes.find(({ quorate }) => quorate)?.partition;
  return partition !== undefined && nodes.every(({ nodeId, quorate }) => quorate || !partition.includes(nodeId));
};

/** Onboards the lab's clusters before the tests, which compare `umpire what-if` with what corosync then does. */
export const predictions = (world: () => World) => {
  const ids = new Map<string, string>();
  let user: User;

  beforeAll(async () => {
    const { inventory, client, lab } = world();
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token });
    await inventory.prepareArbiter();
    await Promise.all(
      lab.clusters.map(async ({ name }) => {
        const id = await inventory.register(name);
        const job = await inventory.onboard(id, { acceptOddNodeRisk: true });
        expect(job.state, stepsOf(job)).toBe('done');
        ids.set(name, id);
      }),
    );
  });
  afterAll(() => user[Symbol.dispose]());

  /** Waits until Umpire has read the settled cluster. It does not wait for any particular answer. */
  const figureOnceRead = async (cluster: DamagedCluster): Promise<number | null> => {
    await cluster.settled();
    const settledAt = Date.now();
    return vi.waitFor(
      async () => {
        const { sources, lossesSurvived } = await world().client.vote(ids.get(cluster.name) ?? '');
        expect(sources.filter(({ source }) => source === 'node')).toHaveLength(cluster.running.length);
        expect(sources.filter(({ at }) => Date.parse(at) < settledAt + 1_000)).toEqual([]);
        return lossesSurvived.withArbiter;
      },
      { timeout: 120_000, interval: 1_000 },
    );
  };

  /** @returns the comparison, to be called after the failure */
  const predict = async (cluster: DamagedCluster, told: string, survives: number, question: readonly string[]) => {
    expect.soft(await figureOnceRead(cluster), `the figure of ${told}`).toBe(survives);
    const { exitCode, out } = await user.run('what-if', cluster.name, ...question, '--json');
    const { outcomes } = JSON.parse(out) as { outcomes: Counted[] };
    return async (): Promise<boolean> => {
      const actual = await cluster.settled();
      expect
        .soft({ exitCode, outcomes }, `the prediction of ${told}`)
        .toEqual({ exitCode: keepsQuorum(actual) ? 0 : 1, outcomes: actual });
      return keepsQuorum(actual);
    };
  };

  const fail = async (cluster: DamagedCluster, failure: Failure, told: string): Promise<void> => {
    const names = (nodes: readonly number[]): string => cluster.namesOf(nodes).join();
    const ask = (...question: string[]) => predict(cluster, told, failure.survives, question);
    if ('off' in failure) {
      const compare = await ask('--down', names([failure.off]));
      await cluster.powerOff(failure.off);
      const hasSurvived = await compare();
      expect.soft(hasSurvived || failure.survives === 0, `the promise of ${told}`).toBe(true);
    } else if ('split' in failure) {
      const others = cluster.running.filter((id) => !failure.split.includes(id));
      const compare = await ask('--split', `${names(failure.split)}/${names(others)}`);
      await cluster.split(failure.split);
      await compare();
    } else {
      const compare = await ask('--down', 'arbiter');
      await cluster.cutFromArbiter();
      await compare();
    }
  };

  const play = async (cluster: DamagedCluster, story: Story): Promise<void> => {
    for (const [index, step] of story.entries()) {
      if ('survives' in step) await fail(cluster, step, `${cluster.name} ${JSON.stringify(story.slice(0, index + 1))}`);
      else if ('stopDevice' in step) await cluster.stopDevice(step.stopDevice);
      else await cluster.cutFromArbiter([step.cutFromArbiter]);
    }
  };

  /** Repairs the cluster after each story. */
  const playAll = async (name: string, stories: readonly Story[]): Promise<void> => {
    const cluster = new DamagedCluster(world().lab, name);
    for (const story of stories) {
      await play(cluster, story);
      await cluster.repair();
      await cluster.settled();
    }
  };

  /** Switches the arbiter off for good. `survives` is the figure of each cluster before that. */
  const loseArbiter = async (ends: readonly { name: string; survives: number; afterwards: Story }[]): Promise<void> => {
    const { lab } = world();
    const clusters = ends.map((end) => ({ ...end, cluster: new DamagedCluster(lab, end.name) }));
    const comparisons = await Promise.all(
      clusters.map(({ name, cluster, survives }) =>
        predict(cluster, `${name} without the arbiter`, survives, ['--down', 'arbiter']),
      ),
    );
    await lab.arbiter.powerOff();
    for (const { cluster } of clusters) cluster.noteArbiterOff();
    await Promise.all(comparisons.map((compare) => compare()));
    await Promise.all(clusters.map(({ cluster, afterwards }) => play(cluster, afterwards)));
  };

  return { playAll, loseArbiter, umpire: (...words: string[]) => user.run(...words) };
};
