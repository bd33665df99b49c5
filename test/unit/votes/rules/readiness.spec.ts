import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../../src/kernel/names.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import { answerWhatIf, type StartingPoint } from '../../../../src/votes/rules/what-if-answer.ts';
import { unreachable, withoutSshd, withSystemState, world, type Fault } from './worlds.ts';

const ask = (fault: Fault, down: number, nodeCount = 2, from: StartingPoint = 'now') => {
  const result = answerWhatIf(fault(world({ nodeCount })), from, { down: [down as NodeId] });
  return result.ok ? result.value : expect.fail('no answer');
};

describe('a node that still votes', () => {
  it.each([
    ['is shutting down', withSystemState(1, 'stopping'), 'loses-quorum'],
    ['has a systemd that does not answer', withSystemState(1, 'unknown'), 'unknown'],
    ['has stopped its sshd', withoutSshd(1), 'unknown'],
    ['is still starting', withSystemState(1, 'starting'), 'keeps-quorum'],
    ['is out of Umpire’s reach', unreachable(1), 'keeps-quorum'],
  ])('and %s counts only as far as that is safe (invariant 35)', (_, fault, verdict) => {
    expect(ask(fault, 2).verdict).toBe(verdict);
    expect(ask(fault, 1)).toMatchObject({ verdict: 'keeps-quorum', quorate: [2] });
    expect(ask(fault, 2, 4).verdict).toBe('keeps-quorum');
    expect(ask(fault, 2, 2, 'healthy').verdict).toBe('keeps-quorum');
  });

  it('is named in the answer while it shuts down', () => {
    expect(ask(withSystemState(1, 'stopping'), 2).reasons[0]?.text).toBe(
      'Shutting down, and so counted as down: node 1.',
    );
  });

  it.each(['starting', 'stopping', 'unknown'] as const)(
    'changes nothing that an alert sees while it is %s',
    (state) => {
      const healthy = world({ nodeCount: 2 });
      expect(voteState(withSystemState(1, state)(healthy))).toEqual(voteState(healthy));
    },
  );
});
