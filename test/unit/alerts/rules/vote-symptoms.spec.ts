import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SymptomVerdict } from '../../../../src/alerts/rules/symptom.ts';
import { voteSymptoms, type JudgedVote } from '../../../../src/alerts/rules/vote-symptoms.ts';
import { VOTE_FINDING_CODES } from '../../../../src/votes/rules/vote-finding.ts';
import { anyError, anyInfo } from '../../any-finding.ts';
import { at } from './alert-world.ts';

const found = (...codes: string[]) => codes.map((code) => anyError(code, 'duo', 'A message.'));

const vote = (change: Partial<JudgedVote> = {}): JudgedVote => ({
  clusterName: 'duo',
  state: 'ok',
  since: at(0),
  presence: 'present',
  findings: [],
  arbiterVote: 'ack',
  lossesWithArbiter: 1,
  lossesWithoutArbiter: 0,
  judgedAt: at(7),
  ...change,
});

/** `rule: verdict` of each rule that is not fine. */
const notFine = (judged: JudgedVote): Record<string, SymptomVerdict> =>
  Object.fromEntries(
    voteSymptoms(judged).flatMap(({ rule, verdict }) => (verdict === 'fine' ? [] : [[rule, verdict]])),
  );

describe('symptoms of a vote', () => {
  it.each<[string, Partial<JudgedVote>, Record<string, SymptomVerdict>]>([
    ['all is well', {}, {}],
    [
      'lost: nothing of what was open is better for it',
      { state: 'lost', presence: 'absent', findings: found('quorum_lost') },
      { vote_lost: 'bad', vote_absent: 'unclear', next_failure_fatal: 'unclear', vote_at_risk: 'unclear' },
    ],
    [
      'unknown: the verdicts are unclear (invariant 21)',
      { state: 'unknown', presence: 'unknown', findings: found('no_fresh_node_view') },
      {
        split_brain: 'unclear',
        split_brain_unchecked: 'unclear',
        two_qnetds: 'unclear',
        device_held: 'unclear',
        vote_lost: 'unclear',
        vote_absent: 'unclear',
        next_failure_fatal: 'unclear',
        vote_at_risk: 'unclear',
        vote_unknown: 'bad',
        imposter: 'unclear',
        membership_differs: 'unclear',
      },
    ],
    [
      'a split brain: the cluster has not stopped, and its qnetds may still differ',
      { state: 'lost', presence: 'absent', findings: found('two_quorate_partitions') },
      {
        split_brain: 'bad',
        split_brain_unchecked: 'bad',
        two_qnetds: 'unclear',
        vote_absent: 'unclear',
        next_failure_fatal: 'unclear',
        vote_at_risk: 'unclear',
      },
    ],
    [
      'a split brain is only suspected: nothing opens, and nothing is resolved',
      { state: 'at-risk', presence: 'degraded', findings: found('split_brain_suspected') },
      { split_brain: 'unclear', split_brain_unchecked: 'unclear', two_qnetds: 'unclear', vote_at_risk: 'bad' },
    ],
    [
      'a node is silent, and may be the other side of a split brain',
      { state: 'at-risk', presence: 'degraded', findings: found('node_unreachable', 'node_offline') },
      {
        split_brain: 'unclear',
        split_brain_unchecked: 'unclear',
        two_qnetds: 'unclear',
        device_held: 'unclear',
        vote_at_risk: 'bad',
      },
    ],
    [
      'the vote refused',
      { state: 'at-risk', presence: 'absent', findings: found('one_failure_from_loss', 'client_vote_refused') },
      { vote_absent: 'bad', next_failure_fatal: 'unclear', vote_at_risk: 'bad' },
    ],
    [
      'qnetd stopped, and the nodes not polled again yet',
      { state: 'at-risk', presence: 'degraded', findings: found('qnetd_down') },
      { vote_absent: 'bad', next_failure_fatal: 'unclear', vote_at_risk: 'bad', imposter: 'unclear' },
    ],
    [
      'one of two nodes powered off',
      { state: 'at-risk', presence: 'degraded', findings: found('one_failure_from_loss', 'node_offline') },
      { next_failure_fatal: 'bad', vote_at_risk: 'bad' },
    ],
    [
      'one of four nodes powered off',
      { state: 'at-risk', presence: 'degraded', findings: found('node_offline') },
      { vote_at_risk: 'bad' },
    ],
    [
      'a faulty node and the arbiter not read: unauthorised clients cannot be ruled out',
      { state: 'at-risk', presence: 'degraded', findings: found('node_offline', 'arbiter_view_stale') },
      { vote_at_risk: 'bad', imposter: 'unclear' },
    ],
    [
      'only the arbiter not read: the state is unknown, and no open alert is resolved',
      { state: 'unknown', presence: 'unknown', findings: found('arbiter_view_stale') },
      {
        split_brain: 'unclear',
        split_brain_unchecked: 'unclear',
        two_qnetds: 'unclear',
        device_held: 'unclear',
        vote_lost: 'unclear',
        vote_absent: 'unclear',
        next_failure_fatal: 'unclear',
        vote_at_risk: 'unclear',
        vote_unknown: 'bad',
        imposter: 'unclear',
        membership_differs: 'unclear',
      },
    ],
    [
      'a client that is not a registered node',
      { state: 'at-risk', presence: 'degraded', findings: found('unexpected_client') },
      { vote_at_risk: 'bad', imposter: 'bad' },
    ],
    [
      'a node added without Umpire',
      { state: 'at-risk', presence: 'degraded', findings: found('unexpected_member') },
      { vote_at_risk: 'bad', membership_differs: 'bad' },
    ],
  ])('%s', (_, change, expected) => {
    expect(notFine(vote(change))).toEqual(expected);
  });

  it('begin with the state, or with the check that made the finding', () => {
    const judged = vote({ state: 'at-risk', presence: 'absent', findings: found('unexpected_client') });
    const since = Object.fromEntries(voteSymptoms(judged).map((symptom) => [symptom.rule, symptom.since]));
    expect(since).toMatchObject({ vote_at_risk: at(0), vote_absent: at(7), vote_unknown: at(7), imposter: at(7) });
  });

  it('include only the findings that matter for the rule', () => {
    const judged = vote({
      state: 'at-risk',
      findings: found('node_offline', 'client_duplicated', 'unexpected_member'),
    });
    const codes = Object.fromEntries(
      voteSymptoms(judged).map(({ rule, findings }) => [rule, findings.map(({ code }) => code)]),
    );
    expect(codes['vote_at_risk']).toHaveLength(3);
    expect(codes['imposter']).toEqual(['client_duplicated']);
    expect(codes['membership_differs']).toEqual(['unexpected_member']);
  });

  it('say whether at least the quorum is known', () => {
    const summaryWith = (change: Partial<JudgedVote>) =>
      voteSymptoms(vote({ state: 'unknown', presence: 'unknown', ...change })).find(
        ({ rule }) => rule === 'vote_unknown',
      )?.summary;
    expect(summaryWith({ findings: found('arbiter_view_stale'), lossesWithArbiter: null })).toContain('is quorate');
    expect(summaryWith({ findings: found('no_fresh_node_view'), lossesWithArbiter: null })).toBe(
      'Umpire cannot tell whether cluster duo has its vote.',
    );
  });

  it.each([
    [0, 0, 'The next node failure can stop it.'],
    [1, 1, 'It can survive 1 more node failure.'],
    [2, 1, 'It can survive 2 more node failures, or 1 if the arbiter fails too.'],
  ])(
    'say what it survives now: %i losses, and %i without the arbiter',
    (lossesWithArbiter, lossesWithoutArbiter, text) => {
      const symptoms = voteSymptoms(vote({ state: 'at-risk', lossesWithArbiter, lossesWithoutArbiter }));
      expect(symptoms.find(({ rule }) => rule === 'vote_at_risk')?.summary).toBe(`Cluster duo is at risk. ${text}`);
    },
  );

  it('do not call the next failure harmless while it is unknown what the cluster survives', () => {
    const unsure = vote({ state: 'at-risk', presence: 'degraded', lossesWithArbiter: null });
    expect(notFine(unsure)).toMatchObject({ next_failure_fatal: 'unclear' });
  });

  it('include the data that a ticket needs', () => {
    expect(voteSymptoms(vote())[0]?.details).toEqual({
      vote: { state: 'ok', presence: 'present', arbiter: 'ack', lossesSurvived: { withArbiter: 1, withoutArbiter: 0 } },
    });
    expect(
      voteSymptoms(vote({ lossesWithArbiter: null })).find(({ rule }) => rule === 'vote_at_risk')?.summary,
    ).toContain('It is unknown how many');
  });
});

describe('for any state and findings', () => {
  const judged: fc.Arbitrary<JudgedVote> = fc
    .record({
      state: fc.constantFrom('ok' as const, 'at-risk' as const, 'lost' as const, 'unknown' as const),
      presence: fc.constantFrom('present' as const, 'degraded' as const, 'absent' as const, 'unknown' as const),
      codes: fc.subarray([...VOTE_FINDING_CODES]),
    })
    .map(({ state, presence, codes }) => vote({ state, presence, findings: found(...codes) }));

  it('a bad state always gives a bad verdict, and a good one only with findings', async () => {
    await fc.assert(
      fc.property(judged, (one) => {
        const isBad = voteSymptoms(one).some(({ verdict }) => verdict === 'bad');
        if (one.state !== 'ok') expect(isBad).toBe(true);
        else
          expect(isBad).toBe(
            voteSymptoms(one).some(({ findings, verdict }) => verdict === 'bad' && findings.length > 0),
          );
      }),
    );
  });

  it('an unknown state gives no good verdict (invariant 21)', async () => {
    await fc.assert(
      fc.property(judged, (one) => {
        const verdicts = voteSymptoms({ ...one, state: 'unknown' }).map(({ verdict }) => verdict);
        expect(verdicts).not.toContain('fine');
      }),
    );
  });

  it('informational findings alone give no bad verdict', () => {
    expect(notFine(vote({ findings: [anyInfo('quorum_in_transition', 'duo', 'A message.')] }))).toEqual({});
  });
});

describe('an unknown client', () => {
  it.each([
    'unexpected_client',
    'client_duplicated',
    'client_not_verified',
    'client_from_elsewhere',
    'client_appears_twice',
  ])('is reported at once for %s, unless the finding is only informational', (code) => {
    expect(notFine(vote({ state: 'at-risk', findings: found(code) }))).toMatchObject({ imposter: 'bad' });
    expect(notFine(vote({ findings: [anyInfo(code, 'duo', 'A message.')] }))).toEqual({});
  });
});
