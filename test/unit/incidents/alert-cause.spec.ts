import { expect, it } from 'vitest';
import { assessAlert, UMPIRE, type MemberAlert, type Subject } from '../../../src/incidents/rules/alert-cause.ts';
import type { AlertRuleName } from '../../../src/alerts/rules/rule.ts';
import { diagnosisOf, type Diagnosis } from '../../../src/diagnosis/rules/diagnosis.ts';

const cluster = { id: 'c1', name: 'duo', customer: { id: 'k1', name: 'Acme' }, nodes: [] };

it('the alert of a split brain says by itself which node to stop', () => {
  const params = { keep: ['duo-1'], stop: ['duo-2'], command: 'systemctl poweroff --force' };
  const alert = {
    rule: 'split_brain',
    findings: [{ code: 'two_quorate_partitions', params }],
  } as unknown as MemberAlert;
  expect(diagnosisOf(assessAlert(alert, cluster, 'quorum:c1'), 'provider')).toMatchObject({
    what: 'Cluster duo has a split brain: stop duo-2 now.',
    next: expect.stringContaining('keep duo-1 running'),
    action: { hosts: ['duo-2'], command: params.command },
  });
});

const diagnosisByItself = (rule: AlertRuleName, subject: Subject): Diagnosis =>
  diagnosisOf(assessAlert({ rule, findings: [] } as unknown as MemberAlert, subject, 'key'), 'provider');

it.each(['disk_low', 'backup_failing', 'tls_ends_soon'] as const)(
  '%s does not claim that a vote is in danger',
  (rule) => {
    expect(diagnosisByItself(rule, UMPIRE).meaning).toMatch(/^The votes continue/);
  },
);

it.each(['vote_absent', 'next_failure_fatal', 'vote_unknown', 'vote_at_risk'] as const)(
  '%s names no cause by itself, because it has no evidence of one',
  (rule) => {
    expect(diagnosisByItself(rule, cluster).what).toBe(
      'Cluster duo has a problem with its vote, and Umpire does not know why.',
    );
  },
);

it.each([
  ['service_frozen', 'A job on cluster duo was stopped by "umpire freeze", and waits.'],
  ['job_frozen', 'A job on cluster duo has stopped halfway, and blocks other jobs.'],
])('a job that is frozen with %s says: %s', (code, what) => {
  const alert = { rule: 'job_frozen', subjectId: 'j1', findings: [{ code, params: {} }] } as unknown as MemberAlert;
  expect(diagnosisOf(assessAlert(alert, cluster, 'job:j1'), 'provider')).toMatchObject({
    what,
    action: { command: 'umpire retry Acme/duo' },
  });
});

it.each([
  ['qnetd_down', 'qnetd_stopped'],
  ['qnetd_hung', 'qnetd_hung'],
  ['arbiter_accepts_plaintext', 'arbiter_misconfigured'],
  ['output_not_understood', 'arbiter_unreadable'],
])('an alert about %s on an arbiter that is well again has the cause %s', (code, cause) => {
  const alert = { rule: 'arbiter_degraded', findings: [{ code, params: {} }] } as unknown as MemberAlert;
  const arbiter = { id: 'a1', name: 'fra-1', customer: null, nodes: [] };
  expect(diagnosisOf(assessAlert(alert, arbiter, 'arbiter:a1'), 'provider').cause).toBe(cause);
});
