import type { Finding } from '../../../kernel/finding.ts';
import { instant, type Instant } from '../../../kernel/time.ts';
import type { State } from '../../../votes/rules/vote-state.ts';

/** The audit events for what people do with an incident. */
export const ACTIONS = [
  'incident.taken',
  'incident.given-back',
  'incident.note-changed',
  'incident.ticket-changed',
  'incident.muted',
  'alert.guests-checked',
] as const;

/** Entries with the same time appear in this order, which puts a cause before its effect. */
export const ENTRY_KINDS = [
  'job.began',
  'event.began',
  'alert.began',
  'vote.changed',
  'incident.opened',
  ...ACTIONS,
  'event.ended',
  'alert.ended',
  'vote.ok',
  'job.ended',
  'incident.resolved',
  'message',
] as const;

export interface Entry {
  readonly at: Instant;
  readonly kind: (typeof ENTRY_KINDS)[number];
  readonly source: 'check' | 'journal' | 'umpire';
  readonly [detail: string]: unknown;
}

export const inOrder = (a: Entry, b: Entry): number =>
  a.at - b.at || ENTRY_KINDS.indexOf(a.kind) - ENTRY_KINDS.indexOf(b.kind);

/** The entries for the start of something and, if it has one, for its end. */
export const startAndEnd = (
  of: 'event' | 'alert' | 'job',
  from: Instant,
  to: Instant | null,
  details: Pick<Entry, 'source'> & Record<string, unknown>,
): Entry[] => [
  { ...details, at: from, kind: `${of}.began` },
  ...(to === null ? [] : [{ ...details, at: to, kind: `${of}.ended` } as const]),
];

/** The journals can show that its cause had ended before it was opened. */
export const incidentEntries = (openedAt: Instant, endedAt: Instant | null, resolution: string | null): Entry[] => {
  const opened: Entry = { at: openedAt, kind: 'incident.opened', source: 'umpire' };
  if (endedAt === null) return [opened];
  return [
    opened,
    { at: instant(Math.max(openedAt, endedAt)), kind: 'incident.resolved', source: 'umpire', resolution },
  ];
};

interface Transition {
  readonly at: Instant;
  readonly clusterId: string;
  readonly customerId: string;
  readonly to: State;
  readonly findings: readonly Finding[];
}

/**
 * What Umpire noticed on the nodes and at the arbiter. A finding is told once, when it appears.
 * @param recent oldest first. Those before the start count only if the vote was not ok again in between
 */
export const voteEntries = (recent: readonly Transition[], start: Instant): Entry[] => {
  const transitions = recent.slice(recent.findLastIndex(({ at, to }) => at < start && to === 'ok') + 1);
  return transitions.flatMap(({ at, clusterId, customerId, to, findings: all }, index): Entry[] => {
    const entry = { at, source: 'check', clusterId, customerId } as const;
    if (to === 'ok') return [{ ...entry, kind: 'vote.ok' }];
    const known = transitions.slice(0, index).findLast((one) => one.clusterId === clusterId)?.findings ?? [];
    const findings = all.filter(
      ({ severity, code, subject }) =>
        severity !== 'info' && !known.some((one) => one.code === code && one.subject === subject),
    );
    return findings.length === 0 ? [] : [{ ...entry, kind: 'vote.changed', findings }];
  });
};
