import { afterAll, afterEach, beforeAll, expect } from 'vitest';
import { Lab, labObstacle } from '../lab/lab.ts';
import { QuorumWatch } from '../lab/quorum-watch.ts';

/* Vitest loads this before every end-to-end suite: a test fails if a node loses its quorum without the test's doing (invariant 1). */

const watch = new QuorumWatch();

const expectQuorumKept = async (): Promise<void> => {
  // A test may have added or removed a cluster.
  const { clusters } = await Lab.attach();
  expect(await watch.check(clusters), 'no test has caused this (see test/lab/disturbances.ts)').toEqual([]);
};

if (labObstacle() === null) {
  beforeAll(expectQuorumKept);
  afterEach(expectQuorumKept);
  afterAll(expectQuorumKept);
}
