import type { Instant } from '../../../kernel/time.ts';
import type { Figure, ReportFrame } from '../document.ts';
import { customerField, fieldsOf, figuresOf, type Field } from '../tables.ts';
import type { Words } from '../words/words.ts';

/** What several kinds of report say about a job. */
export interface JobInReport {
  readonly at: Instant;
  readonly kind: string;
  /** The name of the cluster or arbiter. */
  readonly about: string;
  readonly customer: string;
  readonly state: string;
  readonly askedBy: string;
  /** Where the request came from; null if the service itself started the job. */
  readonly address: string | null;
  /** null if no approval was needed. */
  readonly approvedBy: string | null;
  readonly startedAt: Instant | null;
  readonly endedAt: Instant | null;
  /** The code of the finding that says why the job did not succeed. */
  readonly finding: string | null;
}

export const isDone = ({ state }: JobInReport): boolean => state === 'done';
const isUnderWay = ({ state }: JobInReport): boolean => state === 'queued' || state === 'running';

export const lengthOf = ({ startedAt, endedAt }: JobInReport): number | null =>
  startedAt === null || endedAt === null ? null : Math.max(0, endedAt - startedAt);

/** The last three add up to the first. */
export const jobFigures = (jobs: readonly JobInReport[], words: Words): Figure[] => {
  const figure = figuresOf(words.changes.figures);
  const done = jobs.filter(isDone).length;
  const underWay = jobs.filter(isUnderWay).length;
  return [
    figure('jobs', jobs.length),
    figure('done', done),
    figure('notDone', jobs.length - done - underWay),
    figure('underWay', underWay),
  ];
};

/** The fields with which every table of jobs begins. */
export const jobFields = (frame: Pick<ReportFrame, 'customer'>, words: Words): Field<JobInReport>[] => {
  const field = fieldsOf<JobInReport>(words);
  return [
    field('at', 'time', ({ at }) => at),
    field('kind', 'word', ({ kind }) => kind, { names: words.jobKinds, width: 18 }),
    field('about', 'text', ({ about }) => about),
    ...customerField(frame, words),
  ];
};

export const byTime = (a: { readonly at: Instant }, b: { readonly at: Instant }): number => a.at - b.at;
