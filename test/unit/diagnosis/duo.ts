import type { ClusterFacts } from '../../../src/diagnosis/rules/cluster-facts.ts';

/** A cluster of Acme on which no job runs. */
export const DUO = {
  id: 'c1',
  name: 'duo',
  kind: 'corosync',
  customer: { id: 'k1', name: 'Acme' },
  arbiter: { id: 'a1', name: 'fra-1' },
  job: null,
  isUmpireCutOff: false,
} as const satisfies Partial<ClusterFacts>;
