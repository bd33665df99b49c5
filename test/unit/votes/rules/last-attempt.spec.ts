import { describe, expect, it } from 'vitest';
import { parseNodeReading } from '../../../../src/votes/store/raw-reading.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import { addressOf, readingOfNode, withNet, world, type Fault } from './worlds.ts';

/** The reason in a finding about the second node, if the question about its device's log ended with this code. */
const reasonIn = (code: string, fault: Fault, exitCode: number): unknown => {
  const sight = parseNodeReading({ tools: { rejected: { exitCode, stdout: '', stderr: '' } } }, addressOf(2));
  const evidence = fault(world({ nodeCount: 2 }));
  const nodes = evidence.nodes.map((view) => (view.address === addressOf(2) ? { ...sight, ...view } : view));
  const finding = voteState({ ...evidence, nodes }).findings.find((one) => one.code === code);
  return (finding ?? expect.fail(`${code} was not found`)).params['reason'];
};

describe('the last attempt of a device to connect', () => {
  it('explains why it is still connecting', () => {
    const connecting = withNet(2, { state: 'connecting', tlsActive: null });
    expect([0, 1, 2].map((exitCode) => reasonIn('device_not_connected', connecting, exitCode))).toEqual([
      'handshake_failed',
      undefined,
      'attempt_pending',
    ]);
  });

  it('explains why it does not answer only if it was refused', () => {
    const silent = readingOfNode(2, 'device', 'unreadable');
    const [refused, ...others] = [0, 1, 2].map((exitCode) => reasonIn('qdevice_unreadable', silent, exitCode));
    const unasked = reasonIn('qdevice_unreadable', silent, -1);
    expect(refused).toBe('handshake_failed');
    expect(others).toEqual([unasked, unasked]);
  });
});
