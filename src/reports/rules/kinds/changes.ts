import type { Instant } from '../../../kernel/time.ts';
import type { Body, ReportFrame, Table } from '../document.ts';
import { customerField, figuresOf, tableOf } from '../tables.ts';
import { EN_VOCABULARY } from '../words/en-vocabulary.ts';
import type { Words } from '../words/words.ts';
import { byTime, jobFields, jobFigures, lengthOf, type JobInReport } from './jobs.ts';

/** The audit events that count as configuration changes are those with a name in the catalogue. */
export const CHANGE_KINDS: readonly string[] = Object.keys(EN_VOCABULARY.changeKinds);

export interface ChangeInReport {
  readonly at: Instant;
  /** The kind of the audit event. */
  readonly kind: string;
  /** The name of what was changed. */
  readonly about: string;
  readonly customer: string;
  readonly by: string;
  /** null if the service itself made the change. */
  readonly tokenId: string | null;
  readonly address: string | null;
}

export interface ChangesData {
  readonly jobs: readonly JobInReport[];
  readonly configuration: readonly ChangeInReport[];
}

type Frame = Pick<ReportFrame, 'customer'>;

export const changesBody = ({ jobs, configuration }: ChangesData, frame: Frame, words: Words): Body => {
  const { figures, notes } = words.changes;
  const figure = figuresOf(figures);
  return {
    summary: [
      ...jobFigures(jobs, figures),
      figure('configuration', configuration.length),
      figure('people', new Set(configuration.flatMap(({ tokenId }) => tokenId ?? [])).size),
    ],
    chart: null,
    tables: [jobsTable(jobs, frame, words), configurationTable(configuration, frame, words)],
    notes,
  };
};

const jobsTable = (jobs: readonly JobInReport[], frame: Frame, words: Words): Table => {
  const { jobs: title, jobsAbout: about, noJobs: empty } = words.changes;
  return tableOf({ key: 'jobs', title, about, empty }, jobs.toSorted(byTime), words, (field) => [
    ...jobFields(frame, words),
    field('askedBy', 'text', ({ askedBy }) => askedBy),
    field('state', 'word', ({ state }) => state, { names: words.jobStates }),
    field('endedAt', 'time', ({ endedAt }) => endedAt),
    field('length', 'duration', lengthOf),
    field('finding', 'text', ({ finding }) => finding),
  ]);
};

const configurationTable = (changes: readonly ChangeInReport[], frame: Frame, words: Words): Table => {
  const { configuration: title, configurationAbout: about, noConfiguration: empty } = words.changes;
  return tableOf({ key: 'configuration', title, about, empty }, changes.toSorted(byTime), words, (field) => [
    field('at', 'time', ({ at }) => at),
    field('what', 'word', ({ kind }) => kind, { names: words.changeKinds, width: 22 }),
    field('about', 'text', (change) => change.about, { width: 26 }),
    ...customerField(frame, words),
    field('by', 'text', ({ by }) => by),
    field('address', 'text', ({ address }) => address),
  ]);
};
