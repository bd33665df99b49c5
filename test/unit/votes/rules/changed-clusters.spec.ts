import { describe, expect, it } from 'vitest';
import type { QnetdCluster } from '../../../../src/corosync/tools/qnetd-tool.ts';
import { freshUntil, limitsOf } from '../../../../src/votes/rules/cadence.ts';
import { changedClusters } from '../../../../src/votes/rules/changed-clusters.ts';
import { anyError } from '../../any-finding.ts';
import {
  faults,
  NOW,
  staleArbiter,
  staleNode,
  withClient,
  withClusters,
  withStatus,
  world,
  type Fault,
} from './worlds.ts';

const named = (name: string) => (cluster: QnetdCluster) => ({ ...cluster, name });
/** Three clusters on one qnetd: c1, neighbour and other. */
const three = withClusters((clusters) => [...clusters, ...clusters.slice(0, 1).map(named('other'))]);
const parseReading = (...list: readonly Fault[]) => {
  const { arbiter } = faults(three, ...list)(world({ nodeCount: 2 }));
  if (!arbiter) throw new Error('no arbiter here');
  return arbiter;
};
const status = withStatus({});

describe('the changed clusters of an arbiter', () => {
  it('are none if the reading is the same', () => {
    expect(changedClusters(parseReading(status), parseReading(status))).toEqual(new Set());
  });

  it('are all for the first reading', () => {
    expect(changedClusters(null, parseReading(status))).toBe('all');
  });

  it('include only the cluster whose client changed', () => {
    expect(
      changedClusters(
        parseReading(status),
        parseReading(withClient(1, { vote: { sent: 'nack', stands: 'nack' } }), status),
      ),
    ).toEqual(new Set(['c1']));
  });

  it('include only the cluster that appeared or disappeared', () => {
    const gone = withClusters((clusters) => clusters.filter(({ name }) => name !== 'other'));
    expect(changedClusters(parseReading(status), parseReading(gone, status))).toEqual(new Set(['other']));
    expect(changedClusters(parseReading(gone, status), parseReading(status))).toEqual(new Set(['other']));
  });

  it('include a name that differs only in case', () => {
    const twin = withClusters((clusters) => [...clusters, ...clusters.slice(0, 1).map(named('OTHER'))]);
    expect(changedClusters(parseReading(status), parseReading(twin, status))).toEqual(new Set(['other']));
  });

  it('are all if qnetd goes down, accepts plaintext or contradicts itself', () => {
    const finding = anyError('qnetd_down', 'arbiter', 'Down.');
    const down = { ...parseReading(status), status: { kind: 'down', finding } as const };
    expect(changedClusters(parseReading(status), down)).toBe('all');
    expect(changedClusters(parseReading(status), parseReading(withStatus({ tls: 'supported' })))).toBe('all');
    expect(changedClusters(parseReading(status), parseReading(withStatus({ connectedClusters: 9 })))).toBe('all');
  });
});

describe('how long views stay fresh', () => {
  it.each([
    [5_000, 30_000],
    [10_000, 40_000],
    [300_000, 750_000],
  ])('an arbiter that is read every %i ms: %i ms', (arbiterEveryMs, limit) => {
    expect(limitsOf({ arbiterEveryMs, nodesEveryMs: 60_000 }).arbiterFreshMs).toBe(limit);
  });

  it('nodes that are read every minute: two and a half minutes', () => {
    expect(limitsOf({ arbiterEveryMs: 5_000, nodesEveryMs: 60_000 }).nodeFreshMs).toBe(150_000);
  });

  it('until the first fresh view expires; null if none is fresh', () => {
    const healthy = world({ nodeCount: 2 });
    const end = freshUntil(healthy);
    expect(end).toBe(NOW + healthy.limits.arbiterFreshMs + 1);
    expect(freshUntil(staleArbiter(healthy))).toBe(NOW + healthy.limits.nodeFreshMs + 1);
    expect(freshUntil(faults(staleArbiter, staleNode(1), staleNode(2))(healthy))).toBeNull();
  });
});
