import type { Instant } from '../../../kernel/time.ts';
import { EXPOSURES, type ExposureVerdict } from '../../exposure/rules/exposure.ts';
import type { Body, ReportFrame } from '../document.ts';
import { customerField, figuresOf, tableOf } from '../tables.ts';
import type { Words } from '../words/words.ts';
import { guestFigures, guestTables, type GuestsInReport, type UnprotectedGuest } from './guests.ts';

export interface ExposedInReport extends ExposureVerdict {
  readonly clusterId: string;
  readonly cluster: string;
  readonly customer: string;
  readonly arbiter: string;
  readonly since: Instant | null;
}

const adviceOf = ({ fix, nodes }: Pick<ExposureVerdict, 'fix' | 'nodes'>, words: Words): string =>
  words.exposure.fixes[fix](nodes.join(', '));

export interface ExposureData {
  readonly clusters: readonly ExposedInReport[];
  readonly guests: readonly GuestsInReport[];
  readonly unprotected: readonly UnprotectedGuest[];
}

export const exposureBody = (
  { clusters, guests, unprotected }: ExposureData,
  frame: Pick<ReportFrame, 'customer'>,
  words: Words,
): Body => {
  const says = words.exposure;
  const figure = figuresOf(says.figures);
  const head = { key: 'clusters', title: says.clusters, about: says.clustersAbout, empty: says.none };
  return {
    summary: [
      ...EXPOSURES.map((one) => figure(one, clusters.filter(({ exposure }) => exposure === one).length)),
      ...guestFigures(guests, words),
    ],
    chart: null,
    tables: [
      tableOf(head, clusters, words, (field) => [
        field('cluster', 'text', ({ cluster }) => cluster),
        ...customerField(frame, words),
        ...(frame.customer === null ? [field('arbiter', 'text', ({ arbiter }) => arbiter, { width: 14 })] : []),
        field('state', 'word', ({ exposure }) => exposure, { names: says.figures, width: 26 }),
        field('since', 'time', ({ since }) => since),
        field('advice', 'text', (cluster) => adviceOf(cluster, words), { width: 50 }),
      ]),
      ...guestTables(guests, unprotected, frame, words),
    ],
    notes: says.notes,
  };
};
