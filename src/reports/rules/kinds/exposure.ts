import type { GuestOutcome, ReasonCode } from '../../../guests/rules/prediction/reasons.ts';
import type { Tally } from '../../../guests/rules/protection.ts';
import type { Instant } from '../../../kernel/time.ts';
import { EXPOSURES, type ExposureVerdict } from '../../exposure/rules/exposure.ts';
import type { Figure, ReportFrame, Table, Body } from '../document.ts';
import { customerField, figuresOf, sortedByName, tableOf, clusterFields, type NamedCluster } from '../tables.ts';
import type { Words } from '../words/words.ts';

export interface GuestsInReport extends Tally, NamedCluster {
  readonly clusterId: string;
  readonly keepsQuorum: boolean | null;
  readonly notNeeded: readonly number[];
  /** The start of the oldest failure after which guests may still be down. */
  readonly followedSince: Instant | null;
}

type OfCluster = Pick<GuestsInReport, 'clusterId' | 'cluster' | 'customer'>;

interface NamedGuest {
  readonly id: number;
  /** Its own, or else such as `VM 100`. */
  readonly name: string;
}

/** Those that have not run since a node failed. */
export interface DownGuests extends OfCluster {
  readonly since: Instant;
  readonly guests: readonly NamedGuest[];
}

export interface UnprotectedGuest extends OfCluster, NamedGuest {
  readonly guest: string;
  readonly outcome: GuestOutcome;
  readonly reason: ReasonCode;
}

/** Its vote is fine, so its owner believes that it is protected. */
export const isOnlyGuestsIssue = ({ verdict, keepsQuorum }: GuestsInReport): boolean =>
  keepsQuorum === true && (verdict === 'exposed' || verdict === 'unknown');

/** The guests that are known not to be protected. */
export const unprotectedCountOf = (clusters: readonly Tally[]): number =>
  clusters.reduce((sum, { counts }) => sum + counts.total - counts.protected - counts.unknown, 0);

export const confirmedCountOf = (clusters: readonly Tally[]): number =>
  clusters.reduce((sum, { counts }) => sum + (counts.confirmed ?? 0), 0);

export const guestFigures = (clusters: readonly GuestsInReport[], words: Words): Figure[] => {
  const figure = figuresOf(words.guests.figures);
  const exposed = clusters.filter(isOnlyGuestsIssue).filter(({ verdict }) => verdict === 'exposed');
  return [figure('guestsExposed', exposed.length), figure('guestsConfirmed', confirmedCountOf(clusters))];
};

const guestTables = (
  clusters: readonly GuestsInReport[],
  unprotected: readonly UnprotectedGuest[],
  frame: Pick<ReportFrame, 'customer'>,
  words: Words,
): Table[] => {
  const says = words.guests;
  const namesOf = ({ customer, cluster }: OfCluster): string[] => [customer, cluster];
  const listed = sortedByName(clusters.filter(isOnlyGuestsIssue), namesOf);
  const ofClusters = tableOf({ key: 'guestClusters', ...says.clusters }, listed, words, (field) => [
    ...clusterFields(frame, words),
    field('state', 'word', ({ verdict }) => verdict, { names: says.verdicts, width: 26 }),
    field('guests', 'count', ({ counts }) => counts.total),
    field('protectedGuests', 'count', ({ counts }) => counts.protected),
  ]);
  const ofGuests = tableOf({ key: 'guests', ...says.guests }, sortedByName(unprotected, namesOf), words, (field) => [
    field('cluster', 'text', ({ cluster }) => cluster, { width: 14 }),
    ...customerField(frame, words),
    field('guest', 'text', ({ guest }) => guest, { width: 18 }),
    field('state', 'word', ({ outcome }) => outcome, { names: says.outcomes, width: 18 }),
    field('cause', 'text', ({ reason }) => says.reasons[reason].why, { width: 34 }),
    field('advice', 'text', ({ reason }) => says.reasons[reason].fix, { width: 34 }),
  ]);
  return unprotected.length === 0 ? [ofClusters] : [ofClusters, ofGuests];
};

export interface ExposedInReport extends ExposureVerdict, NamedCluster {
  readonly clusterId: string;
  readonly arbiter: string;
  readonly since: Instant | null;
}

interface ExposureData {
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
        ...clusterFields(frame, words),
        ...(frame.customer === null ? [field('arbiter', 'text', ({ arbiter }) => arbiter, { width: 14 })] : []),
        field('state', 'word', ({ exposure }) => exposure, { names: says.figures, width: 26 }),
        field('since', 'time', ({ since }) => since),
        field('advice', 'text', ({ fix, nodes }) => says.fixes[fix](nodes.join(', ')), { width: 50 }),
      ]),
      ...guestTables(guests, unprotected, frame, words),
    ],
    notes: says.notes,
  };
};
