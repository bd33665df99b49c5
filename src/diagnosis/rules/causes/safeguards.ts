import { withChecks, cureOf } from '../failed-checks.ts';
import type { Causes } from './declaration.ts';

export const SAFEGUARDS = {
  certificate_ends_soon: {
    gracePeriod: 'none',
    what: ({ subject }) => ({
      en: `${subject} has a certificate that expires soon and was not renewed.`,
      de: `${subject} hat ein Zertifikat, das bald abläuft und nicht erneuert wurde.`,
      fr: `${subject} a un certificat qui expire bientôt et n’a pas été renouvelé.`,
    }),
    next: () => ({
      en: 'Replace it. If that fails, the job says why.',
      de: 'Ersetzen Sie es. Schlägt das fehl, nennt der Auftrag den Grund.',
      fr: 'Remplacez-le. En cas d’échec, la tâche en indique la raison.',
    }),
  },
  sbd_resets_nodes: {
    gracePeriod: 'none',
    what: ({ subject }) => ({
      en: `${subject} has an sbd timeout so short that sbd will reset its nodes.`,
      de: `${subject} hat ein so kurzes sbd-Timeout, dass sbd seine Knoten zurücksetzen wird.`,
      fr: `${subject} a un délai sbd si court que sbd réinitialisera ses nœuds.`,
    }),
    next: () => ({
      en: 'Let Umpire raise it. If sbd has already reset the nodes, off-board the cluster instead.',
      de: 'Lassen Sie Umpire es erhöhen. Hat sbd die Knoten schon zurückgesetzt, nehmen Sie dem Cluster stattdessen die Stimme.',
      fr: 'Laissez Umpire l’augmenter. Si sbd a déjà réinitialisé les nœuds, retirez plutôt la voix du cluster.',
    }),
  },
  guests_frozen: {
    gracePeriod: 'planned',
    traits: ['addsSentence'],
    what: ({ hosts }) => ({
      en: `The guests of ${hosts} are in HA’s state "freeze".`,
      de: `Die Gäste von ${hosts} sind im HA-Zustand „freeze“.`,
      fr: `Les invités de ${hosts} sont dans l’état « freeze » de la HA.`,
    }),
    next: ({ hosts }) => ({
      en: `Bring ${hosts} back into the cluster. If that takes too long, make sure that the power is off there, and only then let HA restart the guests elsewhere.`,
      de: `Holen Sie ${hosts} in den Cluster zurück. Dauert das zu lange, stellen Sie sicher, dass dort der Strom aus ist, und lassen Sie HA erst dann die Gäste woanders starten.`,
      fr: `Ramenez ${hosts} dans le cluster. Si cela prend trop de temps, assurez-vous que l’alimentation y est coupée, et seulement ensuite laissez la HA redémarrer les invités ailleurs.`,
    }),
  },
  ha_disarmed: {
    gracePeriod: 'none',
    what: ({ subject }) => ({
      en: `${subject} has HA disarmed.`,
      de: `${subject} läuft mit ausgesetztem HA.`,
      fr: `${subject} a sa HA désarmée.`,
    }),
    next: () => ({
      en: 'Arm it, unless an administrator still needs it disarmed.',
      de: 'Aktivieren Sie HA wieder, sofern kein Administrator es noch ausgesetzt braucht.',
      fr: 'Réarmez-la, sauf si un administrateur a encore besoin qu’elle soit désarmée.',
    }),
  },
  arbiter_failed_test: {
    gracePeriod: 'none',
    what: ({ subject }) => ({
      en: `${subject} has a qnetd that failed its test with a stand-in cluster.`,
      de: `${subject} hat einen qnetd, der den Test mit einem Ersatz-Cluster nicht bestanden hat.`,
      fr: `${subject} a un qnetd qui a échoué au test avec un cluster fictif.`,
    }),
    next: () => ({
      en: 'Fix the findings, then test it again.',
      de: 'Beheben Sie die Befunde, und testen Sie ihn dann erneut.',
      fr: 'Corrigez les constats, puis testez-le de nouveau.',
    }),
  },
  standby_not_ready: {
    gracePeriod: 'none',
    what: ({ subject }) => ({
      en: `${subject} has a standby that could not take over.`,
      de: `${subject} hat einen Standby, der nicht übernehmen könnte.`,
      fr: `${subject} a un hôte de secours qui ne pourrait pas prendre le relais.`,
    }),
    next: () => ({
      en: 'Fix the findings, then test the standby again.',
      de: 'Beheben Sie die Befunde, und testen Sie den Standby dann erneut.',
      fr: 'Corrigez les constats, puis testez de nouveau l’hôte de secours.',
    }),
  },
  not_conformant: {
    gracePeriod: 'unconfirmed',
    what: ({ subject, detail }) => ({
      en: withChecks(`${subject} is no longer configured as it must be.`, detail, 'en'),
      de: withChecks(`${subject} ist nicht mehr so konfiguriert wie nötig.`, detail, 'de'),
      fr: withChecks(`${subject} n’est plus configuré comme il le faut.`, detail, 'fr'),
    }),
    next: ({ detail }) => cureOf(detail),
  },
  versions_differ: {
    gracePeriod: 'patching',
    what: ({ subject }) => ({
      en: `${subject} has different versions of corosync-qdevice on its nodes.`,
      de: `${subject} hat auf seinen Knoten verschiedene Versionen von corosync-qdevice.`,
      fr: `${subject} a des versions différentes de corosync-qdevice sur ses nœuds.`,
    }),
    next: () => ({
      en: 'Upgrade the nodes with the older version, one after another.',
      de: 'Aktualisieren Sie die Knoten mit der älteren Version, einen nach dem anderen.',
      fr: 'Mettez à jour les nœuds qui ont l’ancienne version, l’un après l’autre.',
    }),
  },
} satisfies Causes;
