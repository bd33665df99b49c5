import type { GuestVerdict } from '../../../guests/rules/protection.ts';
import type { Instant } from '../../../kernel/time.ts';
import type { ReportLanguage } from '../../../reports/rules/report-kind.ts';
import type { State } from '../../../votes/rules/vote-state.ts';

/** `split`: the vote is lost because the cluster has two votes, not because it has stopped. `updating`: a node has the reboot lock, and nothing else is wrong. */
export type QuorumState = State | 'split' | 'updating';
/** With a vote that is ok: `ok` if the guests are protected too, `guests-at-risk` if one is not, and otherwise `quorum-only`. */
export type ShownState = QuorumState | 'guests-at-risk' | 'quorum-only';

export interface ClusterStatus {
  readonly name: string;
  readonly state: QuorumState;
  readonly guests: GuestVerdict;
}

export interface Status {
  readonly customer: string;
  readonly at: Instant;
  readonly clusters: readonly ClusterStatus[];
}

const WORST_FIRST = ['split', 'lost', 'at-risk', 'guests-at-risk', 'unknown', 'updating', 'quorum-only', 'ok'] as const;

export const shownStateOf = ({ state, guests }: ClusterStatus): ShownState => {
  if (state !== 'ok' || guests === 'protected') return state;
  return guests === 'exposed' ? 'guests-at-risk' : 'quorum-only';
};

/** Without clusters nothing is known to be protected. */
export const worstOf = (states: readonly ShownState[]): ShownState =>
  WORST_FIRST.find((one) => states.includes(one)) ?? 'unknown';

/** Dark enough for white text. */
export const COLORS: Readonly<Record<ShownState, string>> = {
  ok: '#2a7350',
  'quorum-only': '#2a7350',
  'guests-at-risk': '#a35a00',
  'at-risk': '#a35a00',
  lost: '#c21f36',
  split: '#c21f36',
  unknown: '#666',
  updating: '#1f5f99',
};

interface StatusWords {
  readonly states: Readonly<Record<ShownState, string>>;
  readonly headlines: Readonly<Record<ShownState, string>>;
  readonly none: string;
  readonly gone: string;
  readonly asOf: string;
}

export const STATUS_WORDS: Readonly<Record<ReportLanguage, StatusWords>> = {
  en: {
    states: {
      ok: 'protected',
      'quorum-only': 'quorum protected',
      'guests-at-risk': 'guests at risk',
      'at-risk': 'at risk',
      lost: 'stopped',
      split: 'split',
      unknown: 'unknown',
      updating: 'being updated',
    },
    headlines: {
      ok: 'Every cluster would survive its next failure',
      'quorum-only': 'Every cluster would keep its quorum after its next failure',
      'guests-at-risk': 'Some guests are not protected against the failure of a server',
      'at-risk': 'A cluster is running, but needs attention',
      lost: 'A cluster has stopped',
      split: 'A cluster’s vote is split, and its data is in danger',
      unknown: 'The state of a cluster is not known',
      updating: 'Servers are being updated, one at a time',
    },
    none: 'No cluster is protected yet',
    gone: 'This link is no longer valid. Ask your provider for a new one.',
    asOf: 'As of',
  },
  fr: {
    states: {
      ok: 'protégé',
      'quorum-only': 'quorum protégé',
      'guests-at-risk': 'invités en danger',
      'at-risk': 'en danger',
      lost: 'arrêté',
      split: 'scindé',
      unknown: 'inconnu',
      updating: 'en mise à jour',
    },
    headlines: {
      ok: 'Chaque cluster survivrait à sa prochaine panne',
      'quorum-only': 'Chaque cluster garderait son quorum après sa prochaine panne',
      'guests-at-risk': 'Certains invités ne sont pas protégés contre la panne d’un serveur',
      'at-risk': 'Un cluster fonctionne, mais demande de l’attention',
      lost: 'Un cluster s’est arrêté',
      split: 'La voix d’un cluster est scindée, et ses données sont en danger',
      unknown: 'L’état d’un cluster est inconnu',
      updating: 'Des serveurs sont mis à jour, l’un après l’autre',
    },
    none: 'Aucun cluster n’est encore protégé',
    gone: 'Ce lien n’est plus valable. Demandez-en un nouveau à votre prestataire.',
    asOf: 'État au',
  },
  de: {
    states: {
      ok: 'geschützt',
      'quorum-only': 'Quorum geschützt',
      'guests-at-risk': 'Gäste gefährdet',
      'at-risk': 'gefährdet',
      lost: 'gestoppt',
      split: 'gespalten',
      unknown: 'unbekannt',
      updating: 'wird aktualisiert',
    },
    headlines: {
      ok: 'Jeder Cluster würde den nächsten Ausfall überstehen',
      'quorum-only': 'Jeder Cluster würde beim nächsten Ausfall sein Quorum behalten',
      'guests-at-risk': 'Einige Gäste sind nicht gegen den Ausfall eines Servers geschützt',
      'at-risk': 'Ein Cluster läuft, braucht aber Aufmerksamkeit',
      lost: 'Ein Cluster steht still',
      split: 'Die Stimme eines Clusters ist gespalten, seine Daten sind in Gefahr',
      unknown: 'Der Zustand eines Clusters ist unbekannt',
      updating: 'Server werden nacheinander aktualisiert',
    },
    none: 'Noch ist kein Cluster geschützt',
    gone: 'Dieser Link gilt nicht mehr. Bitten Sie Ihren Dienstleister um einen neuen.',
    asOf: 'Stand:',
  },
};
