import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../../../src/kernel/names.ts';
import { voteState } from '../../../../src/votes/rules/evaluate-vote.ts';
import type { Failure } from '../../../../src/votes/rules/prediction.ts';
import { answerWhatIf } from '../../../../src/votes/rules/what-if-answer.ts';
import { withReadOnlyDisk, world } from './worlds.ts';

const ids = (...numbers: number[]): NodeId[] => numbers as NodeId[];
const viewsOf = (nodeCount: number) => withReadOnlyDisk(1)(world({ nodeCount }));

describe('a node whose corosync cannot store its state (invariant 52)', () => {
  it.each([
    [2, 0, ['one_failure_from_loss', 'state_not_writable']],
    [4, 1, ['state_not_writable']],
  ])('puts the vote of %i nodes at risk, which then survive %i losses', (nodeCount, losses, codes) => {
    const { state, findings, lossesSurvived } = voteState(viewsOf(nodeCount));
    expect([state, lossesSurvived.withArbiter]).toEqual(['at-risk', losses]);
    expect(findings.map(({ code }) => code)).toEqual(codes);
  });

  it.each<[string, number, Failure, number[]]>([
    ['its peer fails', 2, { down: ids(2) }, []],
    ['it fails', 2, { down: ids(1) }, [2]],
    ['the arbiter fails, which changes no membership', 2, { isArbiterDown: true }, [1, 2]],
    ['it is cut off from its peer', 2, { sides: [ids(1), ids(2)] }, [2]],
    ['one of three others fails', 4, { down: ids(4) }, [2, 3]],
  ])('is predicted as corosync behaves if %s', (_, nodeCount, failure, quorate) => {
    expect(answerWhatIf(viewsOf(nodeCount), 'now', failure)).toMatchObject({ value: { quorate } });
  });
});
