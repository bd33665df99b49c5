import { expect, it } from 'vitest';
import { assessAlert, type Member } from '../../../../src/alerts/incidents/rules/alert-cause.ts';
import { diagnosisOf } from '../../../../src/diagnosis/rules/diagnosis.ts';

it('the alert of a split brain says by itself which node to stop', () => {
  const params = { keep: ['duo-1'], stop: ['duo-2'], command: 'systemctl poweroff --force' };
  const alert = { rule: 'split_brain', findings: [{ code: 'two_quorate_partitions', params }] } as unknown as Member;
  const cluster = { id: 'c1', name: 'duo', customer: { id: 'k1', name: 'Acme' }, nodes: [] };
  expect(diagnosisOf(assessAlert(alert, cluster, 'quorum:c1'), 'provider')).toMatchObject({
    what: 'Cluster duo has a split brain: stop duo-2 now.',
    next: expect.stringContaining('keep duo-1 running'),
    action: { hosts: ['duo-2'], command: params.command },
  });
});
