import { withChecks } from '../failed-checks.ts';
import type { Causes } from './declaration.ts';

export const SAFEGUARDS = {
  certificate_ends_soon: {
    gracePeriod: 'none',
    en: ({ subject }) => ({
      what: `${subject} has a certificate that expires soon and was not renewed.`,
      next: 'Replace it. If that fails, the job says why.',
    }),
    de: ({ subject }) => ({
      what: `${subject} hat ein Zertifikat, das bald abläuft und nicht erneuert wurde.`,
      next: 'Ersetzen Sie es. Schlägt das fehl, nennt der Auftrag den Grund.',
    }),
    fr: ({ subject }) => ({
      what: `${subject} a un certificat qui expire bientôt et n’a pas été renouvelé.`,
      next: 'Remplacez-le. En cas d’échec, la tâche en indique la raison.',
    }),
  },
  sbd_resets_nodes: {
    gracePeriod: 'none',
    en: ({ subject }) => ({
      what: `${subject} has an sbd timeout so short that sbd will reset its nodes.`,
      next: 'Let Umpire raise it. If sbd has already reset the nodes, off-board the cluster instead.',
    }),
    de: ({ subject }) => ({
      what: `${subject} hat ein so kurzes sbd-Timeout, dass sbd seine Knoten zurücksetzen wird.`,
      next: 'Lassen Sie Umpire es erhöhen. Hat sbd die Knoten schon zurückgesetzt, nehmen Sie dem Cluster stattdessen die Stimme.',
    }),
    fr: ({ subject }) => ({
      what: `${subject} a un délai sbd si court que sbd réinitialisera ses nœuds.`,
      next: 'Laissez Umpire l’augmenter. Si sbd a déjà réinitialisé les nœuds, retirez plutôt la voix du cluster.',
    }),
  },
  guests_frozen: {
    gracePeriod: 'planned',
    traits: ['addsSentence'],
    en: ({ hosts }) => ({
      what: `The guests of ${hosts} are in HA’s state "freeze".`,
      next: `Bring ${hosts} back into the cluster. If that takes too long, make sure that the power is off there, and only then let HA restart the guests elsewhere.`,
    }),
    de: ({ hosts }) => ({
      what: `Die Gäste von ${hosts} sind im HA-Zustand „freeze“.`,
      next: `Holen Sie ${hosts} in den Cluster zurück. Dauert das zu lange, stellen Sie sicher, dass dort der Strom aus ist, und lassen Sie HA erst dann die Gäste woanders starten.`,
    }),
    fr: ({ hosts }) => ({
      what: `Les invités de ${hosts} sont dans l’état « freeze » de la HA.`,
      next: `Ramenez ${hosts} dans le cluster. Si cela prend trop de temps, assurez-vous que l’alimentation y est coupée, et seulement ensuite laissez la HA redémarrer les invités ailleurs.`,
    }),
  },
  ha_disarmed: {
    gracePeriod: 'none',
    en: ({ subject }) => ({
      what: `${subject} has HA disarmed.`,
      next: 'Arm it, unless an administrator still needs it disarmed.',
    }),
    de: ({ subject }) => ({
      what: `${subject} läuft mit ausgesetztem HA.`,
      next: 'Aktivieren Sie HA wieder, sofern kein Administrator es noch ausgesetzt braucht.',
    }),
    fr: ({ subject }) => ({
      what: `${subject} a sa HA désarmée.`,
      next: 'Réarmez-la, sauf si un administrateur a encore besoin qu’elle soit désarmée.',
    }),
  },
  arbiter_failed_test: {
    gracePeriod: 'none',
    en: ({ subject }) => ({
      what: `${subject} has a qnetd that failed its test with a stand-in cluster.`,
      next: 'Fix the findings, then test it again.',
    }),
    de: ({ subject }) => ({
      what: `${subject} hat einen qnetd, der den Test mit einem Ersatz-Cluster nicht bestanden hat.`,
      next: 'Beheben Sie die Befunde, und testen Sie ihn dann erneut.',
    }),
    fr: ({ subject }) => ({
      what: `${subject} a un qnetd qui a échoué au test avec un cluster fictif.`,
      next: 'Corrigez les constats, puis testez-le de nouveau.',
    }),
  },
  standby_not_ready: {
    gracePeriod: 'none',
    en: ({ subject }) => ({
      what: `${subject} has a standby that could not take over.`,
      next: 'Fix the findings, then test the standby again.',
    }),
    de: ({ subject }) => ({
      what: `${subject} hat einen Standby, der nicht übernehmen könnte.`,
      next: 'Beheben Sie die Befunde, und testen Sie den Standby dann erneut.',
    }),
    fr: ({ subject }) => ({
      what: `${subject} a un hôte de secours qui ne pourrait pas prendre le relais.`,
      next: 'Corrigez les constats, puis testez de nouveau l’hôte de secours.',
    }),
  },
  not_conformant: {
    gracePeriod: 'unconfirmed',
    en: (values) => withChecks(`${values.subject} is no longer configured as it must be.`, values, 'en'),
    de: (values) => withChecks(`${values.subject} ist nicht mehr so konfiguriert wie nötig.`, values, 'de'),
    fr: (values) => withChecks(`${values.subject} n’est plus configuré comme il le faut.`, values, 'fr'),
  },
  versions_differ: {
    gracePeriod: 'patching',
    en: ({ subject }) => ({
      what: `${subject} has different versions of corosync-qdevice on its nodes.`,
      next: 'Upgrade the nodes with the older version, one after another.',
    }),
    de: ({ subject }) => ({
      what: `${subject} hat auf seinen Knoten verschiedene Versionen von corosync-qdevice.`,
      next: 'Aktualisieren Sie die Knoten mit der älteren Version, einen nach dem anderen.',
    }),
    fr: ({ subject }) => ({
      what: `${subject} a des versions différentes de corosync-qdevice sur ses nœuds.`,
      next: 'Mettez à jour les nœuds qui ont l’ancienne version, l’un après l’autre.',
    }),
  },
} satisfies Causes;
