import { expect, it } from 'vitest';
import { isWhole, statusOf } from '../../../../src/votes/rules/events/cursor.ts';
import type { ClusterViews } from '../../../../src/votes/rules/views.ts';
import { NOW, readingOfNode, world } from '../rules/worlds.ts';

const isFirstNodeWhole = ({ nodes: [view] }: ClusterViews): boolean | null => {
  const uptime = { bootId: 'a', uptimeMs: 1_000, from: NOW, to: NOW };
  const status = view && 'quorum' in view ? statusOf(uptime, view) : null;
  return status && isWhole(status, 2);
};

it('a node with a killed device is not whole, although corosync still counts its vote', () => {
  const healthy = world({ nodeCount: 2 });
  expect(isFirstNodeWhole(healthy)).toBe(true);
  expect(isFirstNodeWhole(readingOfNode(1, 'device', 'down')(healthy))).toBe(false);
});
