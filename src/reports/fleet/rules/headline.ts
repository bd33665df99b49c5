import type { AlertSeverity } from '../../../alerts/rules/rule.ts';
import { narrowTo, type Assessment } from '../../../diagnosis/rules/cause.ts';
import type { State } from '../../../votes/rules/vote-state.ts';

/** The first that applies. */
export const HEADLINES = [
  'no_clusters',
  'votes_not_ok',
  'guests_may_run_twice',
  'guests_down',
  'guests_down_and_maintenance',
  'other_trouble_and_maintenance',
  'maintenance',
  'other_trouble',
  'ok',
] as const;

export interface Headline {
  readonly kind: (typeof HEADLINES)[number];
  readonly severity: 'ok' | 'unknown' | Exclude<AlertSeverity, 'info'>;
  readonly count: number;
}

export interface HeadlineFacts {
  readonly counts: readonly { readonly state: State; readonly clusters: number }[];
  readonly announced: number;
  readonly guestsDown: number;
  readonly needsAttention: boolean;
  /** At least those that last and are serious, or about guests that may run twice. */
  readonly incidents: readonly { readonly severity: AlertSeverity; readonly assessment: Assessment }[];
}

const mayRunTwice = (assessment: Assessment): boolean =>
  narrowTo(assessment.key, assessment)?.causes[0]?.code === 'split_brain_unchecked';

/** The one thing to say first about the fleet. */
export const headlineOf = ({ counts, announced, guestsDown, needsAttention, incidents }: HeadlineFacts): Headline => {
  const inState = (...states: State[]): number =>
    counts.reduce((sum, { state, clusters }) => sum + (states.includes(state) ? clusters : 0), 0);
  const unwell = inState('at-risk', 'lost', 'unknown');
  const worst = (['critical', 'error'] as const).find((one) => incidents.some(({ severity }) => severity === one));
  const severity = needsAttention ? (worst ?? 'warning') : 'ok';
  if (unwell + inState('ok') === 0) return { kind: 'no_clusters', severity, count: 0 };
  if (unwell > announced) {
    const isCritical = inState('lost') > 0 || worst === 'critical';
    const ofVotes = isCritical ? 'critical' : inState('at-risk') > 0 ? 'warning' : 'unknown';
    return { kind: 'votes_not_ok', severity: ofVotes, count: unwell - announced };
  }
  if (incidents.some(({ assessment }) => mayRunTwice(assessment)))
    return { kind: 'guests_may_run_twice', severity, count: 0 };
  if (guestsDown > 0) {
    const kind = announced > 0 ? 'guests_down_and_maintenance' : 'guests_down';
    return { kind, severity: worst ?? 'error', count: guestsDown };
  }
  if (announced > 0)
    return { kind: needsAttention ? 'other_trouble_and_maintenance' : 'maintenance', severity, count: announced };
  return { kind: needsAttention ? 'other_trouble' : 'ok', severity, count: inState('ok') };
};
