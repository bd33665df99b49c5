import { describe, expect, it } from 'vitest';
import type { Finding } from '../../../client/umpire.ts';
import { findingsText } from '../../../src/cli/terminal/terminal.ts';
import { onHosts, umpireCommand } from '../../../src/kernel/action.ts';

const finding = (fields: object): Finding => ({
  code: 'is_pve',
  severity: 'error',
  subject: '10.0.0.1',
  subjectName: null,
  message: '10.0.0.1 is wrong.',
  remedy: null,
  action: null,
  params: {},
  ...fields,
});
const RECONCILE = umpireCommand(['reconcile', 'Bakery Hansen/duo']);
const linesOf = (...findings: object[]): string[] => findingsText(findings.map(finding)).split('\n');

describe('findings at a terminal', () => {
  it('name the node, and say where to run the command', () => {
    expect(linesOf({ subjectName: 'pve-1', action: onHosts(['pve-1'], 'systemctl start pve-cluster') })).toEqual([
      'error: pve-1: 10.0.0.1 is wrong. [is_pve]',
      '  Run as root on pve-1: systemctl start pve-cluster',
    ]);
  });

  it('give advice once, even if different codes need it', () => {
    const advice = { remedy: 'Correct the registration.', action: RECONCILE };
    expect(linesOf(advice, { ...advice, code: 'not_pve' })).toEqual([
      'error: 10.0.0.1 is wrong. [is_pve]',
      'error: 10.0.0.1 is wrong. [not_pve]',
      '  What to do: Correct the registration.',
      "  Run: umpire reconcile 'Bakery Hansen/duo'",
    ]);
  });

  it('do not repeat what the message has said', () => {
    const message = `10.0.0.1 is away. Bring all nodes online first. Then run "${RECONCILE.command}".`;
    const remedy = 'Bring all nodes online. Run `umpire reconcile`. Never lower the expected votes.';
    expect(linesOf({ message, remedy, action: RECONCILE }).slice(1)).toEqual([
      '  What to do: Never lower the expected votes.',
    ]);
  });

  it.each([
    ['another command', 'See the journal with `journalctl -t qnetd`.'],
    ['a negation', 'Do not restart it.'],
  ])('keep a similar sentence with %s', (_, remedy) => {
    const message = '10.0.0.1 hangs. See the journal with "journalctl -u qnetd", and restart it.';
    expect(linesOf({ message, remedy }).slice(1)).toEqual([`  What to do: ${remedy}`]);
  });
});
