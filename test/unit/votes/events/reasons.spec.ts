import { describe, expect, it } from 'vitest';
import { reasonsOf, type EventDraft, type VoteReason } from '../../../../src/votes/rules/events/event.ts';
import { withCorrectedReasons, withSeenReasons } from '../../../../src/votes/rules/events/reasons.ts';
import { seenEvent } from './accounts.ts';

/* All times are in seconds. */

/** The event after Umpire has seen a reason each second. */
const seeing = (event: EventDraft, code: VoteReason, from: number, to: number): EventDraft => {
  let events = [event];
  for (let at = from; at < to; at += 1) events = withSeenReasons(events, [code], at * 1000);
  return events[0] ?? expect.fail();
};
const reasonsAfter = (events: EventDraft[], recorded: EventDraft[], qnetdStartedAt?: number) =>
  withCorrectedReasons(events, recorded, qnetdStartedAt && qnetdStartedAt * 1000).map((one) => reasonsOf([one]));

describe('why a vote was missing', () => {
  const unchecked = seenEvent('unchecked', 100, null);

  it('passes from unchecked time to the event that the journals show there', () => {
    const recorded = [seeing(unchecked, 'site_offline', 130, 600)];
    expect(reasonsOf(recorded)).toEqual([]);
    expect(reasonsAfter([seenEvent('no_vote', 400, 600), seenEvent('no_vote', 700, 800)], recorded)).toEqual([
      ['site_offline'],
      [],
    ]);
  });

  it('is not that the site was offline, if it had no power', () => {
    const recorded = [seeing(unchecked, 'site_offline', 130, 600)];
    expect(reasonsAfter([seenEvent('no_quorum', 100, 600)], recorded)).toEqual([[]]);
  });

  it('explains a stop, also after that vote is outside the corrected time', () => {
    const [noVote, stop] = [seenEvent('no_vote', 100, 200), seenEvent('no_quorum', 150, 900)];
    const recorded = [seeing({ ...noVote, to: null }, 'arbiter_failed', 120, 200)];
    const [, first = stop] = withCorrectedReasons([noVote, stop], recorded, undefined);
    expect(reasonsAfter([stop], [{ ...first, source: 'journal' }])).toEqual([['arbiter_failed']]);
  });

  it.each([
    ['soon after the last corosync had stopped', 150, ['arbiter_failed']],
    ['minutes later', 400, []],
  ])('explains a stop if the failure of the arbiter was confirmed %s', (_, at, reasons) => {
    const recorded = [seeing(seenEvent('no_quorum', 100, null), 'arbiter_failed', at, at + 10)];
    const events = [seenEvent('no_vote', 100, 135), seenEvent('no_quorum', 100, 900)];
    expect(reasonsAfter(events, recorded)).toEqual([[], reasons]);
  });

  it.each([
    ['just before the vote returned', 590, ['arbiter_failed']],
    ['long before that', 300, []],
    ['afterwards', 700, []],
  ])('if its qnetd started %s', (_, startedAt, reasons) => {
    expect(reasonsAfter([seenEvent('no_vote', 100, 600)], [], startedAt)).toEqual([reasons]);
  });

  it('is stored less than a hundred times in a day', () => {
    expect(seeing(unchecked, 'site_offline', 100, 86_400).reasons?.length).toBeLessThan(100);
  });
});
