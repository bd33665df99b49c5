import { expect, it } from 'vitest';
import type { AlertSeverity } from '../../../src/alerts/rules/rule.ts';
import type { CauseCode } from '../../../src/diagnosis/rules/cause.ts';
import { headlineOf, type HeadlineFacts } from '../../../src/reports/fleet/rules/headline.ts';
import type { State } from '../../../src/votes/rules/vote-state.ts';

const beside = (state: State, clusters = 2) => ({
  counts: [{ state: 'ok', clusters: 5 } as const, { state, clusters }],
});

const incident = (severity: AlertSeverity, code: CauseCode = 'node_down') => {
  const causes = [{ code, key: 'k', culprits: [], subject: '', isAboutArbiter: false, action: null }];
  return { incidents: [{ severity, assessment: { key: 'k', causes, meaning: 'unknown' } as const }] };
};

const ANNOUNCED = { ...beside('at-risk'), announced: 2 };

it.each<[string, Partial<HeadlineFacts>]>([
  ['no_clusters ok 0', { counts: [], needsAttention: false }],
  ['ok ok 7', { needsAttention: false }],
  ['other_trouble warning 7', {}],
  ['other_trouble error 7', incident('error')],
  ['votes_not_ok unknown 2', beside('unknown')],
  ['votes_not_ok warning 2', { ...beside('at-risk'), ...incident('error'), guestsDown: 3 }],
  ['votes_not_ok critical 2', { ...beside('at-risk'), ...incident('critical') }],
  ['votes_not_ok critical 1', { ...beside('lost'), announced: 1 }],
  ['guests_may_run_twice critical 0', { ...incident('critical', 'split_brain_unchecked'), guestsDown: 3 }],
  ['guests_down error 3', { guestsDown: 3 }],
  ['guests_down critical 3', { ...incident('critical'), guestsDown: 3 }],
  ['guests_down_and_maintenance error 3', { ...ANNOUNCED, guestsDown: 3 }],
  ['other_trouble_and_maintenance warning 2', ANNOUNCED],
  ['maintenance ok 2', { ...ANNOUNCED, needsAttention: false }],
])('the headline is %s', (expected, facts) => {
  const usual = { ...beside('ok'), announced: 0, guestsDown: 0, needsAttention: true, incidents: [] };
  const { kind, severity, count } = headlineOf({ ...usual, ...facts });
  expect(`${kind} ${severity} ${count}`).toBe(expected);
});
