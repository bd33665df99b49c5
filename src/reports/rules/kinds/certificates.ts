import { DAY_MS, isWithin, type Instant } from '../../../kernel/time.ts';
import type { Body, Figure, ReportFrame, Table } from '../document.ts';
import { customerField, figuresOf, sortedByName, tableOf } from '../tables.ts';
import type { Words } from '../words/words.ts';

export interface CertificateInReport {
  /** The name of the cluster or arbiter. */
  readonly about: string;
  /** Empty for the MSP. */
  readonly customer: string;
  readonly host: string;
  readonly purpose: string;
  readonly name: string;
  readonly serial: string;
  readonly origin: string;
  readonly state: string;
  readonly key: string | null;
  readonly notBefore: Instant | null;
  readonly notAfter: Instant | null;
}

type Frame = Pick<ReportFrame, 'customer' | 'period' | 'madeAt'>;

const SOON_MS = 30 * DAY_MS;
const isInUse = ({ state }: CertificateInReport): boolean => state === 'installed';

export const certificatesBody = (certificates: readonly CertificateInReport[], frame: Frame, words: Words): Body => ({
  summary: summaryOf(certificates, frame, words),
  chart: null,
  tables: [inventoryOf(certificates, frame, words)],
  notes: words.certificates.notes,
});

const endOf = ({ notAfter }: CertificateInReport): number => notAfter ?? Number.MAX_SAFE_INTEGER;

const summaryOf = (
  certificates: readonly CertificateInReport[],
  { period, madeAt }: Frame,
  { certificates: { figures } }: Words,
): Figure[] => {
  const figure = figuresOf(figures);
  const count = (key: keyof typeof figures, counts: (certificate: CertificateInReport) => boolean): Figure =>
    figure(key, certificates.filter(counts).length);
  return [
    count('inUse', isInUse),
    count('endsWithin30Days', (one) => isInUse(one) && endOf(one) > madeAt && endOf(one) <= madeAt + SOON_MS),
    count('ended', (one) => isInUse(one) && endOf(one) <= madeAt),
    count('notOurs', ({ origin }) => origin !== 'ours'),
    count('revoked', (one) => one.state === 'revoked' && endOf(one) > madeAt),
    count('endedInPeriod', ({ notAfter }) => notAfter !== null && isWithin(notAfter, period)),
  ];
};

const inventoryOf = (certificates: readonly CertificateInReport[], frame: Frame, words: Words): Table => {
  const { inventory: title, inventoryAbout: about, empty } = words.certificates;
  const rows = sortedByName(certificates, (one) => [one.about, one.host]).sort((a, b) => endOf(a) - endOf(b));
  return tableOf({ key: 'certificates', title, about, empty }, rows, words, (field) => [
    field('about', 'text', (one) => one.about),
    ...customerField(frame, words),
    field('host', 'text', ({ host }) => host, { width: 15 }),
    field('purpose', 'word', ({ purpose }) => purpose, { names: words.purposes, width: 9 }),
    field('name', 'text', ({ name }) => name),
    field('serial', 'text', ({ serial }) => serial, { width: 22 }),
    field('origin', 'word', ({ origin }) => origin, { names: words.origins }),
    field('state', 'word', ({ state }) => state, { names: words.certificateStates, width: 10 }),
    field('key', 'text', ({ key }) => key, { width: 14 }),
    field('notBefore', 'time', ({ notBefore }) => notBefore),
    field('notAfter', 'time', ({ notAfter }) => notAfter),
    field('daysLeft', 'count', (one) => daysLeft(one, frame.madeAt), { width: 8 }),
  ]);
};

/** Whole days, rounded down: −1 for a certificate that expired today. */
const daysLeft = ({ notAfter }: CertificateInReport, now: Instant): number | null =>
  notAfter === null ? null : Math.floor((notAfter - now) / DAY_MS);
