import type { ClusterCounts, ClusterWithVote, Field, FleetSummary, Guests, Vote, WhatIf } from './umpire.ts';

/* What is left of an answer that has grown old: the names, but no claim about the present. */

const UNKNOWN = {
  state: 'unknown' as const,
  since: null,
  findings: [],
  diagnosis: null,
  votes: { expected: null, total: null, quorum: null, qdevice: null },
  lossesSurvived: { withArbiter: null, withoutArbiter: null },
};

const UNKNOWN_GUESTS = {
  verdict: 'unknown' as const,
  headline: '',
  headlines: { en: '', de: '', fr: '' },
  counts: { total: 0, restarting: 0, protected: 0, unknown: 0, confirmed: 0 },
};

export const staleCluster = (cluster: ClusterWithVote): ClusterWithVote => ({
  ...cluster,
  vote: cluster.vote && { ...UNKNOWN, presence: 'unknown', alertSeverity: null, isAnnounced: false },
});

export const staleGuests = (answer: Guests): Guests => ({ ...answer, ...UNKNOWN_GUESTS, guests: [], warnings: [] });

export const staleVote = ({ nodes }: Vote): Vote => ({
  ...UNKNOWN,
  guests: UNKNOWN_GUESTS,
  nodes: nodes.map((node) => ({ ...node, online: null, qdevice: 'unknown' })),
  arbiter: { vote: 'unknown' },
  sources: [],
  lines: [],
  notReady: [],
});

export const staleWhatIf = (answer: WhatIf): WhatIf => ({
  ...answer,
  verdict: 'unknown',
  quorate: [],
  outcomes: [],
  reasons: [],
  lossesSurvived: UNKNOWN.lossesSurvived,
  guests: staleGuests(answer.guests),
});

export const staleSummary = (summary: FleetSummary): FleetSummary => ({
  ...summary,
  guestsDown: [],
  clusters: {
    ...summary.clusters,
    announced: 0,
    byState: { ok: 0, 'at-risk': 0, lost: 0, unknown: summary.clusters.onboarded },
  },
});

export const staleCounts = (counts: ClusterCounts['items']): ClusterCounts['items'] =>
  counts.slice(0, 1).map(({ customerId }) => ({
    customerId,
    state: 'unknown',
    clusters: counts.reduce((sum, { clusters }) => sum + clusters, 0),
  }));

export const staleField = (): Field => ({ arbiters: [] });
