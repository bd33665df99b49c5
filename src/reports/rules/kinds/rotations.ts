import type { Instant } from '../../../kernel/time.ts';
import type { Body, ReportFrame, Table } from '../document.ts';
import { figuresOf, tableOf } from '../tables.ts';
import type { Words } from '../words/words.ts';
import { byTime, isDone, jobFields, jobFigures, lengthOf, type JobInReport } from './jobs.ts';

export interface RotationInReport extends JobInReport {
  /** Why the service started the rotation; null if a user requested it. */
  readonly reason: string | null;
}

export interface IssuedInReport {
  readonly at: Instant;
  readonly about: string;
  readonly host: string;
  readonly purpose: string;
  readonly serial: string;
  readonly state: string;
  readonly notAfter: Instant | null;
}

export interface RotationsData {
  readonly jobs: readonly RotationInReport[];
  readonly issued: readonly IssuedInReport[];
}

export const ROTATING_KINDS: readonly string[] = ['rotate', 'revoke', 'trust-ca', 'distrust-ca'];

type Frame = Pick<ReportFrame, 'customer'>;

export const rotationsBody = ({ jobs, issued }: RotationsData, frame: Frame, words: Words): Body => {
  const { figures, notes } = words.rotations;
  const figure = figuresOf(figures);
  const longest = jobs.reduce((most, job) => Math.max(most, lengthOf(job) ?? 0), 0);
  return {
    summary: [
      ...jobFigures(jobs, words),
      figure('revocations', jobs.filter((job) => job.kind === 'revoke' && isDone(job)).length),
      figure('issued', issued.length),
      figure('longest', longest === 0 ? null : longest, 'duration'),
    ],
    chart: null,
    tables: [jobsTable(jobs, frame, words), issuedTable(issued, words)],
    notes,
  };
};

const jobsTable = (jobs: readonly RotationInReport[], frame: Frame, words: Words): Table => {
  const { jobs: title, jobsAbout: about, noJobs: empty, asked } = words.rotations;
  return tableOf({ key: 'rotations', title, about, empty }, jobs.toSorted(byTime), words, (field) => [
    ...jobFields(frame, words),
    field('state', 'word', ({ state }) => state, { names: words.jobStates }),
    field('reason', 'word', ({ reason }) => reason ?? 'asked', {
      names: { ...words.rotationReasons, asked },
      width: 24,
    }),
    field('askedBy', 'text', ({ askedBy }) => askedBy),
    field('length', 'duration', lengthOf),
    field('finding', 'text', ({ finding }) => finding),
  ]);
};

const issuedTable = (issued: readonly IssuedInReport[], words: Words): Table => {
  const { certificates: title, certificatesAbout: about, noCertificates: empty } = words.rotations;
  return tableOf({ key: 'issued', title, about, empty }, issued.toSorted(byTime), words, (field) => [
    field('at', 'time', ({ at }) => at),
    field('about', 'text', (one) => one.about),
    field('host', 'text', ({ host }) => host),
    field('purpose', 'word', ({ purpose }) => purpose, { names: words.purposes }),
    field('serial', 'text', ({ serial }) => serial, { width: 26 }),
    field('state', 'word', ({ state }) => state, { names: words.certificateStates }),
    field('notAfter', 'time', ({ notAfter }) => notAfter),
  ]);
};
