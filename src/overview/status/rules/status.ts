import type { Instant } from '../../../kernel/time.ts';
import type { ReportLanguage } from '../../../reports/rules/report-kind.ts';
import type { State } from '../../../votes/rules/vote-state.ts';

/** `split`: the vote is lost because the cluster has two votes, not because it has stopped. */
export type ShownState = State | 'split';

export interface Status {
  readonly customer: string;
  readonly at: Instant;
  readonly clusters: readonly { readonly name: string; readonly state: ShownState }[];
}

/** The worst state of any cluster. Without clusters nothing is known to be protected. */
export const overallState = ({ clusters }: Status): ShownState =>
  (['split', 'lost', 'at-risk', 'unknown', 'ok'] as const).find((one) => clusters.some(({ state }) => state === one)) ??
  'unknown';

/** Dark enough for white text. */
export const COLORS: Readonly<Record<ShownState, string>> = {
  ok: '#2a7350',
  'at-risk': '#a35a00',
  lost: '#c21f36',
  split: '#c21f36',
  unknown: '#666',
};

interface StatusWords {
  readonly states: Readonly<Record<ShownState, string>>;
  readonly headlines: Readonly<Record<ShownState, string>>;
  readonly none: string;
  readonly asOf: string;
}

export const STATUS_WORDS: Readonly<Record<ReportLanguage, StatusWords>> = {
  en: {
    states: { ok: 'protected', 'at-risk': 'at risk', lost: 'stopped', split: 'split', unknown: 'unknown' },
    headlines: {
      ok: 'Every cluster would survive its next failure',
      'at-risk': 'A cluster is running, but needs attention',
      lost: 'A cluster has stopped',
      split: 'A cluster’s vote is split, and its data is in danger',
      unknown: 'The state of a cluster is not known',
    },
    none: 'No cluster is protected yet',
    asOf: 'As of',
  },
  fr: {
    states: { ok: 'protégé', 'at-risk': 'en danger', lost: 'arrêté', split: 'scindé', unknown: 'inconnu' },
    headlines: {
      ok: 'Chaque cluster survivrait à sa prochaine panne',
      'at-risk': 'Un cluster fonctionne, mais demande de l’attention',
      lost: 'Un cluster s’est arrêté',
      split: 'Le vote d’un cluster est scindé, et ses données sont en danger',
      unknown: 'L’état d’un cluster est inconnu',
    },
    none: 'Aucun cluster n’est encore protégé',
    asOf: 'État au',
  },
  de: {
    states: { ok: 'geschützt', 'at-risk': 'gefährdet', lost: 'gestoppt', split: 'gespalten', unknown: 'unbekannt' },
    headlines: {
      ok: 'Jeder Cluster würde den nächsten Ausfall überstehen',
      'at-risk': 'Ein Cluster läuft, braucht aber Aufmerksamkeit',
      lost: 'Ein Cluster steht still',
      split: 'Die Stimme eines Clusters ist gespalten, seine Daten sind in Gefahr',
      unknown: 'Der Zustand eines Clusters ist unbekannt',
    },
    none: 'Noch ist kein Cluster geschützt',
    asOf: 'Stand:',
  },
};
