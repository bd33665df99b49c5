import { CHECK_NAMES } from '../../../diagnosis/rules/words/checks.ts';
import type { ReportLanguage } from '../report-kind.ts';
import type { Words } from './catalogue.ts';

export type Changes<T> = { readonly [K in keyof T]?: T[K] extends string ? string : Changes<T[K]> };

/** Better words for labels that were released. Only PDF and mail use them, because programs find values by the labels. */
export const FOR_PEOPLE: Readonly<Record<ReportLanguage, Changes<Words>>> = {
  en: {
    jobKinds: { reconcile: 'Reconcile' },
    changeKinds: { 'freeze.set': 'Change freeze started', 'freeze.released': 'Change freeze ended' },
    causes: { guests_frozen: 'guests in HA’s state “freeze”' },
    columns: { incidents: 'Interruptions' },
    availability: { figures: { incidents: 'Interruptions', longest: 'Longest interruption' } },
    access: { firstAdminToken: 'first admin token' },
  },
  de: {
    checks: CHECK_NAMES.de,
    jobKinds: {
      offboard: 'Stimme entziehen',
      'sync-standby': 'Standby aktualisieren und prüfen',
      reconcile: 'Abgleichen',
    },
    changeKinds: {
      'cluster.offboarded': 'Stimme des Clusters entzogen',
      'freeze.set': 'Änderungssperre verhängt',
      'freeze.released': 'Änderungssperre aufgehoben',
    },
    causes: { guests_frozen: 'Gäste im HA-Zustand „freeze“' },
    columns: { incidents: 'Unterbrechungen' },
    availability: { figures: { incidents: 'Unterbrechungen', longest: 'Längste Unterbrechung' } },
    access: { firstAdminToken: 'erstes Admin-Token' },
  },
  fr: {
    checks: CHECK_NAMES.fr,
    jobStates: { frozen: 'gelé' },
    jobKinds: { onboard: 'Intégrer', offboard: 'Retirer la voix', reconcile: 'Réconcilier' },
    changeKinds: {
      'cluster.onboarded': 'Cluster intégré',
      'cluster.offboarded': 'Voix retirée au cluster',
      'freeze.set': 'Gel des changements déclaré',
      'freeze.released': 'Gel des changements levé',
    },
    causes: {
      no_device: 'aucun dispositif configuré',
      unexpected_device: 'dispositif inattendu',
      guests_frozen: 'invités dans l’état « freeze » de la HA',
      device_held: 'dispositif retenu par un transfert inachevé',
      device_not_configured: 'dispositif absent de la configuration',
      device_not_registered: 'dispositif non enregistré',
      device_not_alive: 'dispositif inactif',
      vote_not_cast: 'voix non exprimée',
      qdevice_unreadable: 'réponse du dispositif illisible',
      device_not_connected: 'dispositif non connecté',
      device_without_tls: 'dispositif sans TLS',
      device_differs: 'réglages différents du dispositif',
      client_vote_refused: 'voix refusée par l’arbitre',
    },
    kinds: { availability: { title: 'Disponibilité de la voix' } },
    columns: { incidents: 'Interruptions' },
    availability: { figures: { incidents: 'Interruptions', longest: 'Plus longue interruption' } },
    exposure: { figures: { unprotected: 'Deux nœuds, non intégré' } },
    rotations: { figures: { jobs: 'Tâches', done: 'Réussies', notDone: 'Non abouties', longest: 'Plus longue tâche' } },
    access: { figures: { jobs: 'Tâches demandées' }, firstAdminToken: 'premier jeton d’administration' },
    changes: { figures: { jobs: 'Tâches', done: 'Réussies', notDone: 'Non abouties' } },
  },
};
