import { describe, expect, it } from 'vitest';
import { assessArbiter } from '../../../src/diagnosis/rules/arbiter-causes.ts';
import type { FindingCode } from '../../../src/kernel/findings/catalogue.ts';

const assessed = (code: FindingCode, givesNoVotes = false) =>
  assessArbiter({
    id: 'A',
    name: 'north',
    login: null,
    givesNoVotes,
    isVoteMissing: false,
    isUmpireCutOff: false,
    qnetds: [
      {
        unit: 'corosync-qnetd.service',
        findings: [{ code, severity: 'error', subject: 'north', message: '', params: {} }],
      },
    ],
  });

describe('an arbiter', () => {
  it.each([
    'ssh_turned_away',
    'ssh_protocol_error',
    'sudo_refused',
    'host_key_unconfirmed',
    'qnetd_unreadable',
  ] as const)('that cannot be read because of %s is not called misconfigured, and its votes are unknown', (code) =>
    expect(assessed(code)).toMatchObject({ causes: [{ code: 'arbiter_unreadable' }], meaning: 'votes_unknown' }),
  );

  it('that refuses SSH connections is running, and needs its sshd started', () => {
    expect(assessed('ssh_connection_refused')).toMatchObject({
      causes: [{ code: 'ssh_refused', action: { command: 'systemctl start ssh', hosts: ['north'] } }],
      meaning: 'votes_unknown',
    });
  });

  it.each([
    ['host_key_mismatch', 'host_key_changed'],
    ['ssh_authentication_failed', 'login_refused'],
  ] as const)('with %s is to be rebuilt only if no cluster has its vote (invariant 40)', (code, otherwise) => {
    const action = { command: 'umpire rebuild north --old-host-is-off' };
    expect(assessed(code, true)).toMatchObject({ causes: [{ code: 'arbiter_replaced', action }] });
    expect(assessed(code)).toMatchObject({ causes: [{ code: otherwise }] });
  });

  it('whose qnetd accepts clients without TLS is misconfigured, and still serves', () => {
    expect(assessed('arbiter_accepts_plaintext')).toMatchObject({
      causes: [{ code: 'arbiter_misconfigured' }],
      meaning: 'no_effect_yet',
    });
  });
});
