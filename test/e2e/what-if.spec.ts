import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { User } from '../cli/user.ts';
import { DamagedCluster, type Counted } from './damaged-cluster.ts';
import { TOKEN } from './service.ts';
import { describeWorld, stepsOf } from './world.ts';

/** Damage that `what-if` has no option for. */
type Damage = { readonly stopDevice: number } | { readonly cutFromArbiter: number };

/** A failure that is predicted and then caused. `survives` is the figure that the cluster must have before it. */
type Failure = ({ readonly off: number } | { readonly split: readonly number[] } | { readonly arbiter: 'cut' }) & {
  readonly survives: number;
};

/** Starts from a healthy cluster; each step comes on top of those before it. */
type Story = readonly (Damage | Failure)[];

const CLUSTERS = ['duo', 'trio', 'quad'] as const;
type Stories = Readonly<Record<(typeof CLUSTERS)[number], readonly Story[]>>;

const STORIES: Stories = {
  duo: [
    [
      { off: 2, survives: 1 },
      { arbiter: 'cut', survives: 0 },
    ],
    [{ stopDevice: 1 }, { off: 2, survives: 0 }],
    [{ cutFromArbiter: 1 }, { split: [1], survives: 0 }, { off: 2, survives: 0 }],
  ],
  trio: [
    [{ stopDevice: 1 }, { off: 2, survives: 0 }, { off: 3, survives: 0 }],
    [
      { off: 3, survives: 2 },
      { off: 1, survives: 1 },
      { arbiter: 'cut', survives: 0 },
    ],
  ],
  quad: [
    [{ stopDevice: 1 }, { off: 4, survives: 1 }, { off: 3, survives: 0 }],
    [{ cutFromArbiter: 1 }, { split: [1, 2], survives: 1 }, { off: 4, survives: 0 }],
  ],
};

const MORE_STORIES: Stories = {
  duo: [
    [
      { off: 1, survives: 1 },
      { off: 2, survives: 0 },
    ],
    [{ stopDevice: 1 }, { off: 1, survives: 0 }, { arbiter: 'cut', survives: 0 }],
    [{ cutFromArbiter: 2 }, { off: 1, survives: 0 }],
    [{ stopDevice: 2 }, { arbiter: 'cut', survives: 0 }, { split: [1], survives: 0 }],
    [
      { split: [1], survives: 1 },
      { off: 1, survives: 0 },
    ],
    [{ stopDevice: 1 }, { cutFromArbiter: 2 }, { off: 1, survives: 0 }],
  ],
  trio: [
    [
      { split: [1], survives: 2 },
      // Node 3 loses the tie, and qnetd does not decide again for node 1.
      { off: 2, survives: 0 },
    ],
    [{ cutFromArbiter: 1 }, { split: [1, 2], survives: 0 }],
    [{ stopDevice: 3 }, { off: 3, survives: 0 }, { off: 1, survives: 1 }],
    [{ stopDevice: 1 }, { stopDevice: 2 }, { split: [3], survives: 0 }],
    [
      { arbiter: 'cut', survives: 2 },
      { split: [1], survives: 0 },
    ],
    [{ off: 1, survives: 2 }, { cutFromArbiter: 2 }, { off: 3, survives: 0 }],
  ],
  quad: [
    [
      { off: 1, survives: 2 },
      { off: 2, survives: 1 },
      { off: 3, survives: 0 },
    ],
    [
      { split: [1, 2], survives: 2 },
      { arbiter: 'cut', survives: 0 },
    ],
    [
      { off: 4, survives: 2 },
      { arbiter: 'cut', survives: 1 },
      { split: [1], survives: 0 },
    ],
    [{ stopDevice: 1 }, { cutFromArbiter: 3 }, { split: [1, 2], survives: 1 }],
    [{ off: 1, survives: 2 }, { stopDevice: 2 }, { split: [2, 3], survives: 0 }],
  ],
};

const WITHOUT_ARBITER: Readonly<Record<(typeof CLUSTERS)[number], Story>> = {
  duo: [{ off: 2, survives: 0 }],
  trio: [{ off: 1, survives: 0 }],
  quad: [{ off: 4, survives: 1 }],
};

/** Whether some partition is quorate, and on all of its nodes. */
const keepsQuorum = (nodes: readonly Counted[]): boolean => {
  const partition = nodes.find(({ quorate }) => quorate)?.partition;
  return partition !== undefined && nodes.every(({ nodeId, quorate }) => quorate || !partition.includes(nodeId));
};

const env = { UMPIRE_ARBITER_EVERY_SECONDS: '2', UMPIRE_NODES_EVERY_SECONDS: '5' };

describeWorld('A prediction and the failure that follows it (invariant 35)', { env }, (world) => {
  const ids = new Map<string, string>();
  let user: User;
  let compared = 0;

  beforeAll(async () => {
    const { inventory, client } = world();
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
    await inventory.prepareArbiter();
    await Promise.all(
      CLUSTERS.map(async (name) => {
        const id = await inventory.register(name);
        const job = await inventory.onboard(id, { acceptOddNodeRisk: true });
        expect(job.state, stepsOf(job)).toBe('done');
        ids.set(name, id);
      }),
    );
  }, 300_000);
  afterAll(() => {
    console.log(`${compared} predictions were compared with corosync-quorumtool`);
    user[Symbol.dispose]();
  });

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
      { timeout: 120_000, interval: 300 },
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
      compared += 1;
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

  const playSideBySide = (stories: Stories) =>
    Promise.all(
      CLUSTERS.map(async (name) => {
        const cluster = new DamagedCluster(world().lab, name);
        for (const story of stories[name]) {
          await play(cluster, story);
          await cluster.repair();
          await cluster.settled();
        }
      }),
    );

  it('agree for two, three and four nodes, healthy and damaged', { timeout: 900_000 }, async () => {
    await playSideBySide(STORIES);
  });

  it('agree in many more states', { tags: ['thorough'], timeout: 1_800_000 }, async () => {
    await playSideBySide(MORE_STORIES);
  });

  it('agree when the arbiter loses power, and after that', { timeout: 600_000 }, async () => {
    const { lab } = world();
    const clusters = CLUSTERS.map((name, index) => ({
      name,
      cluster: new DamagedCluster(lab, name),
      survives: index === 0 ? 1 : 2,
    }));
    const comparisons = await Promise.all(
      clusters.map(({ name, cluster, survives }) =>
        predict(cluster, `${name} without the arbiter`, survives, ['--down', 'arbiter']),
      ),
    );
    await lab.arbiter.powerOff();
    for (const { cluster } of clusters) cluster.noteArbiterOff();
    await Promise.all(comparisons.map((compare) => compare()));
    await Promise.all(clusters.map(({ name, cluster }) => play(cluster, WITHOUT_ARBITER[name])));
  });

  it('is unknown for a cluster that Umpire cannot read, unless a healthy one is asked for', async () => {
    await world().lab.partition(['controller'], ['duo-1']);
    await expect
      .poll(() => user.run('what-if', 'duo', '--down', 'duo-2'), { timeout: 90_000, interval: 1_000 })
      .toMatchObject({ exitCode: 3, out: expect.stringContaining('none of its nodes was read recently') });
    expect(await user.run('vote', 'duo')).toMatchObject({ exitCode: 3, out: expect.not.stringContaining('survives') });
    expect(await user.run('restart-safe', 'arbiter')).toMatchObject({
      exitCode: 3,
      out: expect.stringMatching(/^Unknown:/),
    });
    expect(await user.run('what-if', 'duo', '--down', 'duo-2', '--healthy')).toMatchObject({
      exitCode: 0,
      out: expect.stringMatching(/^If it were healthy: duo .* keeps quorum on duo-1\./),
    });
  });
});
