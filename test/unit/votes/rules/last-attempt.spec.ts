import { describe, expect, it } from 'vitest';
import { parseNodeReading } from '../../../../src/votes/store/raw-reading.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import { addressOf, readingOfNode, withNet, world, type Fault } from './worlds.ts';

const REFUSED = 'closed\ntstclnt: read from socket failed: SSL_ERROR_REVOKED_CERT_ALERT\n';

/** The reason in a finding about the second node, if the question about its device's log ended with this code. */
const reasonIn = (code: string, fault: Fault, exitCode: number, trial = ''): unknown => {
  const tools = {
    rejected: { exitCode, stdout: '', stderr: '' },
    handshake: { exitCode: 0, stdout: trial, stderr: '' },
  };
  const reading = parseNodeReading({ tools }, addressOf(2));
  const evidence = fault(world({ nodeCount: 2 }));
  const nodes = evidence.nodes.map((view) => (view.address === addressOf(2) ? { ...reading, ...view } : view));
  const finding = voteState({ ...evidence, nodes }).findings.find((one) => one.code === code);
  return (finding ?? expect.fail(`${code} was not found`)).params['reason'];
};

describe('the last attempt of a device to connect', () => {
  const connecting = withNet(2, { state: 'connecting', tlsActive: null });

  it('explains why it is still connecting', () => {
    expect([0, 1, 2, 3].map((exitCode) => reasonIn('device_not_connected', connecting, exitCode))).toEqual([
      'connection_lost',
      'connect_failed',
      'attempt_pending',
      'connection_lost',
    ]);
  });

  it.each([
    [REFUSED, 'handshake_failed'],
    ['closed\ntstclnt: authentication of server cert failed: SEC_ERROR_UNKNOWN_ISSUER\n', 'handshake_failed'],
    ['closed\ntstclnt: read from socket failed: PR_CONNECT_RESET_ERROR\n', 'connection_lost'],
    ['failed\nqnetd did not answer PREINIT\n', 'connection_lost'],
    ['accepted\n', 'connection_lost'],
  ])('is blamed on a certificate only if a test confirms that: %j', (trial, reason) => {
    expect(reasonIn('device_not_connected', connecting, 0, trial)).toBe(reason);
  });

  it('explains why it does not answer only if it was refused', () => {
    const silent = readingOfNode(2, 'device', 'unreadable');
    const unasked = reasonIn('qdevice_unreadable', silent, -1);
    expect(reasonIn('qdevice_unreadable', silent, 0, REFUSED)).toBe('handshake_failed');
    for (const exitCode of [0, 1, 2, 3]) expect(reasonIn('qdevice_unreadable', silent, exitCode)).toBe(unasked);
  });
});
