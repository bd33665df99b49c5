import { describe, expect, it } from 'vitest';
import type { AnsweredEvent, Answers, ListedEvent, Timed, Transition } from './answers.ts';
import { ACME, END, LINE_BREAK, POWER_CUT, RESET, runOf, type Life } from './example.ts';
import type { RunRecord } from './record.ts';
import { scoreTableOf } from './score-table.ts';
import { errorsOf, isTrueRecord, scoresOf, type SiteScore } from './score.ts';

const iso = (seconds: number): string => new Date(seconds * 1_000).toISOString();
const timed = (from: number, to: number | null): Timed => ({ from: iso(from), to: to === null ? null : iso(to) });

const event = (kind: string, from: number, to: number | null, more: Partial<AnsweredEvent> = {}): AnsweredEvent => ({
  kind,
  ...timed(from, to),
  ...more,
});

const history = (states: Record<number, string>): Transition[] =>
  Object.entries({ 0: 'ok', ...states })
    .map(([at, to]) => ({ at: iso(Number(at)), to, presence: { ok: 'present', unknown: 'unknown' }[to] ?? 'absent' }))
    .toReversed();

const rowOf = (one: AnsweredEvent): ListedEvent => ({
  ...one,
  node: one.nodeName ?? null,
  savedByVote: one.savedByVote ? 'yes' : 'no',
});

const answersOf = (events: AnsweredEvent[], interruption: Timed, states: Record<number, string>): Answers => ({
  from: 0,
  to: END * 1_000,
  nodes: ['acme-1', 'acme-2'].map((name) => ({ name, address: `${name}.example` })),
  events,
  history: { events },
  voteHistory: history(states),
  outages: events.flatMap((one) => (one.nodeName ? { ...one, address: `${one.nodeName}.example` } : [])),
  availability: { incidentCount: 1, incidents: [{ ...interruption, presence: 'absent' }] },
  days: [null, Object.values(states).includes('lost') ? 'lost' : 'at-risk'],
  summaryReport: { summary: { interruptions: 1 }, tables: { events: events.map(rowOf) } },
  availabilityReport: {
    summary: { interruptions: 1 },
    tables: { interruptions: [{ ...interruption, worst: 'absent' }], events: events.map(rowOf) },
  },
});

const score = (run: RunRecord, answers: Answers): SiteScore[] => scoresOf({ ...run, answers: { [ACME]: answers } });

const errorsIn = (run: RunRecord, answers: Answers): string[] =>
  score(run, answers)
    .flatMap(({ accounts }) => accounts)
    .flatMap(({ source, mismatches }) => mismatches.map(({ error }) => `${error} in ${source}`));

const crashOf = (nodeName: string, from: number, to: number | null, more: Partial<AnsweredEvent> = {}): AnsweredEvent =>
  event('node_down', from, to, { nodeName, cause: 'crashed', savedByVote: false, ...more });

const reset = (from: number, to: number | null, more: Partial<AnsweredEvent> = {}): AnsweredEvent =>
  crashOf('acme-2', from, to, { savedByVote: true, ...more });

const OF_RESET = answersOf([reset(106, 131)], timed(106, 131), { 106: 'at-risk', 131: 'ok' });
const OF_LINE_BREAK = answersOf([event('no_vote', 110, 160)], timed(110, 160), { 110: 'at-risk', 160: 'ok' });

const ofPowerCut = (from: number, latest: number): Answers => {
  const bounds = { fromLatest: iso(latest) };
  const events = [
    event('no_quorum', from, 215, bounds),
    crashOf('acme-1', from, 200, bounds),
    crashOf('acme-2', from, 261, bounds),
    event('no_vote', 200, 215),
  ];
  return answersOf(events, timed(from, 261), { [from]: 'unknown', [latest]: 'lost', 215: 'at-risk', 261: 'ok' });
};
const OF_POWER_CUT = ofPowerCut(40, 190);

/** The errors of Umpire's own list. */
const errorsOfList = (run: RunRecord, ...events: AnsweredEvent[]): string[] =>
  errorsIn(run, { ...OF_RESET, events })
    .filter((error) => error.endsWith('cluster-events'))
    .map((error) => error.replace(/ .*/, ''));

const withTablesOfReport = (tables: Answers['availabilityReport']['tables']): Partial<Answers> => {
  const report = OF_RESET.availabilityReport;
  return { availabilityReport: { ...report, tables: { ...report.tables, ...tables } } };
};

const withoutVote = (life: Life): RunRecord => runOf(life, life, []);

describe('A record is true', () => {
  it.each([
    ['a reset', RESET, OF_RESET],
    ['a break of the line', LINE_BREAK, OF_LINE_BREAK],
    ['a power cut, with bounds that contain it', POWER_CUT, OF_POWER_CUT],
  ])('if every place has %s', (_, run, answers) => {
    expect(errorsIn(run, answers)).toEqual([]);
    expect(isTrueRecord(score(run, answers))).toBe(true);
  });

  it('with and without an event of less than 10 s', () => {
    const run = withoutVote({ 100: 'no vote', 109: 'whole' });
    expect([errorsOfList(run), errorsOfList(run, event('no_vote', 100, 109))]).toEqual([[], []]);
  });

  it('with and without a pause of less than 10 s', () => {
    const run = withoutVote({ 100: 'no vote', 130: 'whole', 135: 'no vote', 180: 'whole' });
    expect(errorsOfList(run, event('no_vote', 100, 180))).toEqual([]);
    expect(errorsOfList(run, event('no_vote', 100, 130), event('no_vote', 135, 180))).toEqual([]);
  });

  it('if it does not know a cause, or calls a time unchecked', () => {
    expect(errorsOfList(RESET, reset(100, 131, { cause: null }), event('unchecked', 300, 400))).toEqual([]);
  });

  it('only if Umpire was asked', () => {
    expect(isTrueRecord(scoresOf(RESET))).toBe(false);
  });
});

describe('The score of a record counts', () => {
  it.each([
    ['no event', ['missed'], []],
    ['only unchecked time', ['missed'], [event('unchecked', 100, 131)]],
    ['a late start', ['misdated'], [reset(111, 131)]],
    ['an early start', ['misdated'], [reset(89, 131)]],
    ['a late end', ['misdated'], [reset(100, 142)]],
    ['no end', ['misdated'], [reset(100, null)]],
    ['bounds that end before the truth', ['misdated'], [reset(92, 131, { fromLatest: iso(98) })]],
    ['bounds that begin after it', ['misdated'], [reset(102, 131, { fromLatest: iso(108) })]],
    ['the event twice', ['invented'], [reset(100, 131), reset(101, 131)]],
    ['the event in two parts', ['misdated', 'invented'], [reset(100, 115), reset(116, 131)]],
    ['a second event', ['invented'], [reset(100, 131), reset(500, 502)]],
    ['another kind too', ['invented'], [reset(100, 131), event('no_quorum', 100, 131)]],
    ['the other node', ['missed', 'invented'], [reset(100, 131, { nodeName: 'acme-1' })]],
    ['a false cause', ['invented'], [reset(100, 131, { cause: 'shut_down' })]],
    ['that the vote did not save the cluster', ['invented'], [reset(100, 131, { savedByVote: false })]],
  ])('for a reset, %s as %j', (_, errors, events) => {
    expect(errorsOfList(RESET, ...events)).toEqual(errors);
  });

  it('as invented that the vote saved a cluster that had stopped', () => {
    const events = (OF_POWER_CUT.events ?? []).map((one) => ({ ...one, savedByVote: one.nodeName === 'acme-2' }));
    expect(errorsOfList(POWER_CUT, ...events)).toEqual(['invented']);
  });

  it('as misdated wide bounds that no power cut excuses', () => {
    expect(errorsOfList(LINE_BREAK, event('no_vote', 60, 160, { fromLatest: iso(120) }))).toEqual(['misdated']);
  });

  it('one event for two that are far apart', () => {
    const run = withoutVote({ 100: 'no vote', 130: 'whole', 145: 'no vote', 180: 'whole' });
    expect(errorsOfList(run, event('no_vote', 100, 180))).toEqual(['misdated', 'missed']);
  });

  it.each<[string, Partial<Answers>]>([
    ['missed in umpire history', { history: {} }],
    ['missed in summary report', { summaryReport: { summary: { interruptions: 1 }, tables: {} } }],
    ['missed in vote-history', { voteHistory: history({ 100: 'unknown', 131: 'ok' }) }],
    ['misdated in vote-history', { voteHistory: history({ 100: 'unknown', 120: 'at-risk', 131: 'ok' }) }],
    ['invented in vote-history', { voteHistory: history({ 100: 'lost', 131: 'ok' }) }],
    ['missed in outages', { outages: [] }],
    [
      'missed in availability',
      { availability: { incidentCount: 1, incidents: [{ ...timed(100, 131), presence: 'unknown' }] } },
    ],
    ['missed in availability report', withTablesOfReport({ events: [] })],
    ['missed in availability report', withTablesOfReport({ interruptions: [] })],
    ['missed in days', { days: ['unknown'] }],
    ['invented in days', { days: ['lost'] }],
  ])('what is %s only there', (error, change) => {
    expect(errorsIn(RESET, { ...OF_RESET, ...change })).toEqual([error]);
  });

  it('a day that does not show a loss of quorum', () => {
    expect(errorsIn(POWER_CUT, { ...OF_POWER_CUT, days: ['at-risk'] })).toEqual(['missed in days']);
  });

  it('a start outside the bounds of a power cut, where bounds cannot be given', () => {
    const { outages } = ofPowerCut(20, 190);
    expect(errorsIn(POWER_CUT, { ...OF_POWER_CUT, outages })).toEqual(['misdated in outages', 'misdated in outages']);
  });

  it('a number of interruptions that is not the same everywhere', () => {
    const scores = score(RESET, { ...OF_RESET, availability: { ...OF_RESET.availability, incidentCount: 2 } });
    expect(errorsOf(scores)).toEqual({ missed: 0, invented: 0, misdated: 0, disagreeing: 1 });
    expect(isTrueRecord(scores)).toBe(false);
  });
});

describe('The table of a score', () => {
  it('has the truth beside the record, and the counts', () => {
    const events = [reset(100, 150)];
    const table = scoreTableOf(score(RESET, { ...OF_RESET, events, history: { events } }));
    expect(table).toMatch(
      /MISDATED\n +nodes: +node_down 00:01:40.0 to 00:02:11.0 .*\n +Umpire: node_down 00:01:40.0 to 00:02:30.0 .*\n +in: +cluster-events, umpire history\n/,
    );
    expect(table).toContain('missed events: 0, invented: 0, misdated: 2,');
  });
});
