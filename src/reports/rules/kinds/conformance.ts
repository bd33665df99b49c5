import { clipped } from '../../../conformance/rules/check.ts';
import type { CheckOutcome } from '../../../conformance/rules/due.ts';
import type { ConformanceState, StoredCheck } from '../../../conformance/rules/judge.ts';
import { isWithin, type Instant, type Period } from '../../../kernel/time.ts';
import type { Body, Figure, ReportFrame, Table } from '../document.ts';
import { customerField, figuresOf, sortedByName, tableOf } from '../tables.ts';
import type { Words } from '../words/words.ts';

export interface CheckInReport extends Pick<StoredCheck, 'code' | 'since' | 'mend'> {
  readonly result: CheckOutcome;
  readonly host: string;
}

/** A cluster or an arbiter with its latest results. */
export interface SubjectInReport {
  readonly about: string;
  /** Empty for the MSP. */
  readonly customer: string;
  readonly kind: 'cluster' | 'arbiter';
  readonly state: ConformanceState;
  /** null before the first check, when the state is unknown and so never conformant (invariant 21). */
  readonly checkedAt: Instant | null;
  readonly checks: readonly CheckInReport[];
}

/** A time in which a rule was known to be broken. */
export interface DeviationInReport {
  readonly about: string;
  readonly customer: string;
  readonly from: Instant;
  /** null if it has not ended. */
  readonly to: Instant | null;
  /** The failed checks at the last update of the alert. */
  readonly codes: readonly string[];
}

export interface ConformanceData {
  readonly subjects: readonly SubjectInReport[];
  readonly deviations: readonly DeviationInReport[];
}

type Frame = Pick<ReportFrame, 'customer' | 'period' | 'language'>;

/** Longer instructions do not fit on a page; the API has all of them. */
const MAX_FIX_LENGTH = 400;

type Counts = Record<CheckOutcome, number>;

interface Tally {
  readonly all: Counts;
  readonly byRule: ReadonlyMap<string, Counts>;
  readonly bySubject: ReadonlyMap<SubjectInReport, Counts>;
  /** Results that are from the period. */
  readonly changed: number;
}

const noCounts = (): Counts => ({ met: 0, failed: 0, unknown: 0, due: 0 });

/** In one pass, because a large fleet has hundreds of thousands of checks. */
const tallyOf = (subjects: readonly SubjectInReport[], period: Period): Tally => {
  const tally = {
    all: noCounts(),
    byRule: new Map<string, Counts>(),
    bySubject: new Map<SubjectInReport, Counts>(),
    changed: 0,
  };
  for (const subject of subjects) {
    const own = tally.bySubject.getOrInsertComputed(subject, noCounts);
    for (const { code, result, since } of subject.checks) {
      for (const counts of [tally.all, own, tally.byRule.getOrInsertComputed(code, noCounts)]) counts[result] += 1;
      if (isWithin(since, period)) tally.changed += 1;
    }
  }
  return tally;
};

export const conformanceBody = ({ subjects, deviations }: ConformanceData, frame: Frame, words: Words): Body => {
  const tally = tallyOf(subjects, frame.period);
  return {
    summary: summaryOf({ subjects, deviations }, tally, words),
    chart: null,
    tables: [
      subjectsTable(tally, frame, words),
      notMetTable(subjects, frame, words),
      rulesTable(tally, words),
      deviationsTable(deviations, frame, words),
      // For all customers there would be hundreds of thousands; the table of rules counts them.
      ...(frame.customer === null ? [] : [checksTable(subjects, words)]),
    ],
    notes: words.conformance.notes,
  };
};

const summaryOf = ({ subjects, deviations }: ConformanceData, { all, changed }: Tally, words: Words): Figure[] => {
  const figure = figuresOf(words.conformance.figures);
  const inState = (state: ConformanceState): number => subjects.filter((one) => one.state === state).length;
  return [
    figure('subjects', subjects.length),
    figure('conformant', inState('conformant')),
    figure('notConformant', inState('not-conformant')),
    figure('unknown', inState('unknown')),
    figure('met', all.met),
    figure('failed', all.failed),
    figure('unseen', all.unknown),
    figure('due', all.due),
    figure('changed', changed),
    figure('deviations', deviations.length),
  ];
};

const subjectsTable = ({ bySubject }: Tally, frame: Frame, words: Words): Table => {
  const { subjects: title, subjectsAbout: about, noSubjects: empty } = words.conformance;
  const subjects = Array.from(bySubject, ([subject, counts]) => ({ ...subject, counts }));
  const rows = sortedByName(subjects, (one) => [one.kind, one.about]);
  return tableOf({ key: 'subjects', title, about, empty }, rows, words, (field) => [
    field('about', 'text', (one) => one.about),
    ...customerField(frame, words),
    field('kind', 'word', ({ kind }) => kind, { names: words.subjectKinds }),
    field('state', 'word', ({ state }) => state, { names: words.conformanceStates }),
    field('met', 'count', ({ counts }) => counts.met),
    field('failed', 'count', ({ counts }) => counts.failed),
    field('unknown', 'count', ({ counts }) => counts.unknown),
    field('checkedAt', 'time', ({ checkedAt }) => checkedAt),
    field('due', 'count', ({ counts }) => counts.due),
  ]);
};

type CheckOfSubject = CheckInReport & Pick<SubjectInReport, 'about' | 'customer'>;

const checksOf = (
  subjects: readonly SubjectInReport[],
  isListed: (check: CheckInReport) => boolean,
): CheckOfSubject[] =>
  sortedByName(
    subjects.flatMap(({ about, customer, checks }) =>
      checks.filter(isListed).map((check) => ({ ...check, about, customer })),
    ),
    ({ about, host, code }) => [about, host, code],
  );

const notMetTable = (subjects: readonly SubjectInReport[], frame: Frame, words: Words): Table => {
  const { notMet: title, notMetAbout: about, allMet: empty } = words.conformance;
  const rows = checksOf(subjects, ({ result }) => result !== 'met');
  return tableOf({ key: 'notMet', title, about, empty }, rows, words, (field) => [
    field('about', 'text', (one) => one.about),
    ...customerField(frame, words),
    field('host', 'text', ({ host }) => host, { width: 16 }),
    field('check', 'word', ({ code }) => code, { names: words.checks, width: 26 }),
    field('result', 'word', ({ result }) => result, { names: words.checkResults }),
    field('since', 'time', ({ since }) => since),
    field('mend', 'text', ({ mend }) => mend && clipped(mend, MAX_FIX_LENGTH), { width: 40 }),
  ]);
};

const rulesTable = ({ byRule }: Tally, words: Words): Table => {
  const { rules: title, rulesAbout: about, noSubjects: empty } = words.conformance;
  const rows = [...byRule].sort(([a], [b]) => (a < b ? -1 : 1));
  return tableOf({ key: 'rules', title, about, empty }, rows, words, (field) => [
    field('check', 'word', ([code]) => code, { names: words.checks, width: 50 }),
    field('met', 'count', ([, counts]) => counts.met),
    field('failed', 'count', ([, counts]) => counts.failed),
    field('unknown', 'count', ([, counts]) => counts.unknown),
    field('due', 'count', ([, counts]) => counts.due),
  ]);
};

const deviationsTable = (deviations: readonly DeviationInReport[], frame: Frame, words: Words): Table => {
  const { deviations: title, deviationsAbout: about, noDeviations: empty } = words.conformance;
  const rows = deviations.toSorted((a, b) => a.from - b.from);
  return tableOf({ key: 'deviations', title, about, empty }, rows, words, (field) => [
    field('about', 'text', (one) => one.about),
    ...customerField(frame, words),
    field('from', 'time', ({ from }) => from),
    field('to', 'time', ({ to }) => to),
    field('length', 'duration', ({ from, to }) => (to === null ? null : to - from)),
    field('causes', 'text', ({ codes }) => codes.map((code) => words.checks[code] ?? code).join(' · '), {
      width: 44,
    }),
  ]);
};

const checksTable = (subjects: readonly SubjectInReport[], words: Words): Table => {
  const { checks: title, checksAbout: about, noSubjects: empty } = words.conformance;
  const rows = checksOf(subjects, () => true);
  return tableOf({ key: 'checks', title, about, empty }, rows, words, (field) => [
    field('about', 'text', (one) => one.about),
    field('host', 'text', ({ host }) => host, { width: 16 }),
    field('check', 'word', ({ code }) => code, { names: words.checks, width: 40 }),
    field('result', 'word', ({ result }) => result, { names: words.checkResults }),
    field('since', 'time', ({ since }) => since),
  ]);
};
