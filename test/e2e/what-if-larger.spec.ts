import { it } from 'vitest';
import { inSlice } from '../runner/slice.ts';
import { OPTIONS, predictions, type Story } from './predictions.ts';
import { describeWorld } from './world.ts';

const OF_THREE: readonly Story[] = [
  [{ stopDevice: 1 }, { off: 2, survives: 0 }, { off: 3, survives: 0 }],
  [
    { off: 3, survives: 2 },
    { off: 1, survives: 1 },
    { arbiter: 'cut', survives: 0 },
  ],
  [
    { split: [1], survives: 2 },
    // Node 3 loses the tie, and qnetd does not decide again for node 1.
    { off: 2, survives: 0 },
  ],
  [{ cutFromArbiter: 1 }, { split: [1, 2], survives: 0 }],
  [{ stopDevice: 3 }, { off: 3, survives: 0 }, { off: 1, survives: 1 }],
  [{ stopDevice: 1 }, { stopDevice: 2 }, { split: [3], survives: 0 }],
];

const OF_FOUR: readonly Story[] = [
  [{ stopDevice: 1 }, { off: 4, survives: 1 }, { off: 3, survives: 0 }],
  [{ cutFromArbiter: 1 }, { split: [1, 2], survives: 1 }, { off: 4, survives: 0 }],
  [
    { split: [1, 2], survives: 2 },
    { arbiter: 'cut', survives: 0 },
  ],
  [{ stopDevice: 1 }, { cutFromArbiter: 3 }, { split: [1, 2], survives: 1 }],
  [{ off: 1, survives: 2 }, { stopDevice: 2 }, { split: [2, 3], survives: 0 }],
  [
    { off: 1, survives: 2 },
    { off: 2, survives: 1 },
    { off: 3, survives: 0 },
  ],
];

describeWorld(
  'A prediction for three or four nodes and the failure that follows it (invariant 35)',
  OPTIONS,
  (world) => {
    const { playAll, loseArbiter } = predictions(world);

    it('agree for healthy and damaged clusters', { timeout: 1_800_000 }, async () => {
      await Promise.all([playAll('trio', inSlice(OF_THREE)), playAll('quad', inSlice(OF_FOUR))]);
    });

    it('agree when the arbiter loses power, and after that', () =>
      loseArbiter([
        { name: 'trio', survives: 2, afterwards: [{ off: 1, survives: 0 }] },
        { name: 'quad', survives: 2, afterwards: [{ off: 4, survives: 1 }] },
      ]));
  },
);
