import type { Causes } from './declaration.ts';

/** What others have done to a cluster. */
export const CHANGES = {
  other_qnetd: {
    gracePeriod: 'interruption',
    traits: ['causedByJobs', 'doneByHand'],
    en: ({ subject, detail, alternative }) => ({
      what: `${subject} gets its vote from ${detail}, which is not its qnetd on record.`,
      next: `If that is intended, as after a change of provider, run "${alternative}". Otherwise take the cluster back.`,
    }),
    de: ({ subject, detail, alternative }) => ({
      what: `${subject} bekommt seine Stimme von ${detail}, und das ist nicht sein eingetragener qnetd.`,
      next: `Ist das gewollt, etwa nach einem Wechsel des Dienstleisters, führen Sie "${alternative}" aus. Holen Sie den Cluster sonst zurück.`,
    }),
    fr: ({ subject, detail, alternative }) => ({
      what: `${subject} reçoit sa voix de ${detail}, qui n’est pas son qnetd enregistré.`,
      next: `Si c’est voulu, par exemple après un changement de prestataire, lancez "${alternative}". Sinon, reprenez le cluster.`,
    }),
  },
  other_qnetd_silent: {
    gracePeriod: 'interruption',
    traits: ['causedByJobs', 'doneByHand'],
    en: ({ subject, detail, alternative }) => ({
      what: `${subject} gets no answer from ${detail}, which is not its qnetd on record.`,
      next: `If it is meant to use that qnetd, tell its operator, and run "${alternative}". Otherwise take the cluster back.`,
    }),
    de: ({ subject, detail, alternative }) => ({
      what: `${subject} bekommt keine Antwort von ${detail}, und das ist nicht sein eingetragener qnetd.`,
      next: `Soll er diesen qnetd nutzen, informieren Sie dessen Betreiber und führen Sie "${alternative}" aus. Holen Sie den Cluster sonst zurück.`,
    }),
    fr: ({ subject, detail, alternative }) => ({
      what: `${subject} n’obtient pas de réponse de ${detail}, qui n’est pas son qnetd enregistré.`,
      next: `S’il doit utiliser ce qnetd, prévenez son exploitant et lancez "${alternative}". Sinon, reprenez le cluster.`,
    }),
  },
  packages_changing: {
    gracePeriod: 'planned',
    traits: ['endsWhenConnected'],
    en: ({ hosts }) => ({
      what: `The quorum device is off on ${hosts}, where apt or dpkg is at work.`,
      next: 'Wait until that has ended, and restart no other node. If it lasts, check whether it waits for an answer.',
    }),
    de: ({ hosts }) => ({
      what: `Das Quorum-Device ist auf ${hosts} aus, wo apt oder dpkg gerade arbeitet.`,
      next: 'Warten Sie das Ende ab, und starten Sie keinen anderen Knoten neu. Dauert es an, prüfen Sie, ob es auf eine Antwort wartet.',
    }),
    fr: ({ hosts }) => ({
      what: `Le dispositif de quorum est arrêté sur ${hosts}, où apt ou dpkg est en cours.`,
      next: 'Attendez la fin, et ne redémarrez aucun autre nœud. Si cela dure, vérifiez s’il attend une réponse.',
    }),
  },
  device_not_installed: {
    gracePeriod: 'interruption',
    traits: ['causedByJobs', 'endsWhenConnected'],
    en: ({ hosts }) => ({
      what: `The package corosync-qdevice or its certificate is missing on ${hosts}.`,
      next: 'Let Umpire install it again.',
    }),
    de: ({ hosts }) => ({
      what: `Das Paket corosync-qdevice oder sein Zertifikat fehlt auf ${hosts}.`,
      next: 'Lassen Sie Umpire es wieder installieren.',
    }),
    fr: ({ hosts }) => ({
      what: `Le paquet corosync-qdevice ou son certificat manque sur ${hosts}.`,
      next: 'Laissez Umpire le réinstaller.',
    }),
  },
} satisfies Causes;
