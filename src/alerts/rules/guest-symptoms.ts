import type { State } from '../../guests/rules/next-state.ts';
import { REASONS } from '../../guests/rules/prediction/reasons.ts';
import { error, warning, type Finding } from '../../kernel/finding.ts';
import { instant, plus, SECOND_MS, earliestOf, type Instant } from '../../kernel/time.ts';
import type { AlertRuleName } from './rule.ts';
import type { RuleInForce } from './settings.ts';
import type { Symptom } from './symptom.ts';

/** Each has the name of its finding. */
export const GUEST_RULES: readonly AlertRuleName[] = ['guest_down', 'guest_unprotected'];

interface Case {
  readonly since: Instant;
  readonly finding: Finding;
}

const casesOf = (rule: AlertRuleName, { down, lapses }: Pick<State, 'down' | 'lapses'>): Case[] => {
  if (rule === 'guest_down')
    return down.map(({ title, node, since }) => ({ since, finding: error('guest_down', title, { node }) }));
  return lapses.open
    .filter((lapse) => !down.some(({ guestId }) => guestId === lapse.guestId))
    .map(({ title, since, reason: { code } }) => {
      const { why, fix } = REASONS[code];
      return { since, finding: warning('guest_unprotected', title, { why, fix }) };
    });
};

/**
 * Each guest waits for the rule's delay by itself. Otherwise several short installations in a row would add up to an alert.
 * @returns with the time at which the next guest has waited long enough
 */
export const guestSymptom = (
  { name: rule, afterSeconds }: RuleInForce,
  clusterName: string,
  state: Pick<State, 'down' | 'lapses'>,
  now: Instant,
): { readonly symptom: Symptom; readonly next: Instant | null } => {
  const dueAt = ({ since }: Case): Instant => plus(since, afterSeconds * SECOND_MS);
  const { due = [], waiting = [] } = Object.groupBy(casesOf(rule, state), (one) =>
    dueAt(one) <= now ? 'due' : 'waiting',
  );
  const what = rule === 'guest_down' ? 'that HA has not restarted' : 'that are no longer protected';
  return {
    symptom: {
      rule,
      verdict: due.length > 0 ? 'bad' : 'fine',
      since: instant(Math.min(now, ...due.map(({ since }) => since))),
      summary: `Cluster ${clusterName} has guests ${what}.`,
      findings: due.map(({ finding }) => finding),
      details: {},
    },
    next: earliestOf(waiting.map(dueAt)),
  };
};
