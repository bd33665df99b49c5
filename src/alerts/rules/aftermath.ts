import type { AlertChange } from './judge.ts';
import { ruleIs, type AlertRuleName } from './rule.ts';
import { withCodes, type Symptom } from './symptom.ts';

interface Decided {
  readonly rule: { readonly name: AlertRuleName };
  readonly change: AlertChange;
}

/** Faults that do not end when the arbiter returns. */
const OTHER_FAULTS = ['node_offline', 'corosync_down', 'qdevice_down', 'memberships_differ'] as const;

/** `views_disagree`: the arbiter lists the nodes again, but they have not been read since. */
const isVoteReturning = ({ rule, verdict, findings }: Symptom): boolean =>
  rule === 'vote_absent' &&
  (verdict === 'fine' || withCodes(findings, ['views_disagree']).length > 0) &&
  withCodes(findings, OTHER_FAULTS).length === 0;

/** Opens no lesser alert while a missing vote returns. If its problem lasts, it opens when `vote_absent` is resolved. */
export const withoutAftermath = <Decision extends Decided>(
  decisions: readonly Decision[],
  open: readonly { readonly rule: AlertRuleName }[],
  symptoms: readonly Symptom[],
): readonly Decision[] => {
  const wasOpen = open.some(({ rule }) => rule === 'vote_absent');
  const isResolved = decisions.some(({ rule, change }) => rule.name === 'vote_absent' && change.kind === 'resolve');
  if (!wasOpen || isResolved || !symptoms.some(isVoteReturning)) return decisions;
  return decisions.filter(({ rule, change }) => change.kind !== 'open' || !ruleIs(rule.name, 'aftermath'));
};
