import type { AuditKind } from '../../../audit/rules/event.ts';
import type { Instant } from '../../../kernel/time.ts';
import type { Body, ReportFrame, Table } from '../document.ts';
import { customerField, figuresOf, tableOf } from '../tables.ts';
import type { Words } from '../words/words.ts';
import { byTime, jobFields, jobFigures, lengthOf, type JobInReport } from './jobs.ts';

type Reason = keyof Words['changes']['whyLeftOut'];

/** The report has every audit event but these, and these too if a person did it. Its notes name them, with the reason. */
const LEFT_OUT: Readonly<Record<Reason, readonly AuditKind[]>> = {
  jobs: [
    ...(['job.requested', 'job.ended', 'job.taken-over', 'step.started', 'step.undo-started'] as const),
    ...(['rotation.asked', 'campaign.member-begun', 'campaign.phase-begun', 'proofs.started', 'proofs.ended'] as const),
  ],
  certificates: [
    ...(['certificate.reserved', 'certificate.issued', 'certificate.installed'] as const),
    ...(['certificate.superseded', 'certificate.discarded'] as const),
  ],
  refusals: ['request.refused', 'request.refusals-counted'],
  observations: [
    ...(['vote.changed', 'conformance.changed', 'host-key.seen', 'certificate.seen', 'certificate.expired'] as const),
    ...(['alert.opened', 'alert.updated', 'alert.resolved'] as const),
    ...(['incident.opened', 'incident.updated', 'incident.resolved'] as const),
  ],
};

export const LEFT_OUT_KINDS: readonly AuditKind[] = Object.values(LEFT_OUT).flat();

export interface ChangeInReport {
  readonly at: Instant;
  /** The kind of the audit event. */
  readonly kind: string;
  /** The name of what was changed. */
  readonly about: string;
  /** Each field with its old and its new value. */
  readonly values: string;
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
      ...jobFigures(jobs, words),
      figure('configuration', configuration.length),
      figure('people', new Set(configuration.flatMap(({ tokenId }) => tokenId ?? [])).size),
    ],
    chart: null,
    tables: [jobsTable(jobs, frame, words), configurationTable(configuration, frame, words)],
    notes: [...notes, ...(frame.customer ? [words.changes.ofProvider] : []), ...leftOutNotes(words)],
  };
};

/** Does not compile while a kind of event has no name. */
const namesOfKinds = ({ changeKinds }: Words): Readonly<Record<AuditKind, string>> => changeKinds;

const leftOutNotes = (words: Words): string[] =>
  Object.entries(LEFT_OUT).map(([reason, kinds]) => {
    const names = kinds.map((kind) => namesOfKinds(words)[kind]);
    return words.changes.leftOut(words.changes.whyLeftOut[reason as Reason], names.join(', '));
  });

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
    field('by', 'text', ({ by }) => by, { width: 18 }),
    field('address', 'text', ({ address }) => address, { width: 16 }),
    field('values', 'text', ({ values }) => values, { width: 60 }),
  ]);
};
