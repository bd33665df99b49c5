import type { Causes } from './declaration.ts';

/** What others have done to a cluster. */
export const CHANGES = {
  other_qnetd: {
    gracePeriod: 'interruption',
    traits: ['causedByJobs', 'doneByHand'],
    what: ({ subject, detail }) => ({
      en: `${subject} gets its vote from ${detail}, which is not its qnetd on record.`,
      de: `${subject} bekommt seine Stimme von ${detail}, und das ist nicht sein eingetragener qnetd.`,
      fr: `${subject} reçoit sa voix de ${detail}, qui n’est pas son qnetd enregistré.`,
    }),
    next: ({ alternative }) => ({
      en: `If that is intended, as after a change of provider, run "${alternative}". Otherwise take the cluster back.`,
      de: `Ist das gewollt, etwa nach einem Wechsel des Dienstleisters, führen Sie "${alternative}" aus. Holen Sie den Cluster sonst zurück.`,
      fr: `Si c’est voulu, par exemple après un changement de prestataire, lancez "${alternative}". Sinon, reprenez le cluster.`,
    }),
  },
  other_qnetd_silent: {
    gracePeriod: 'interruption',
    traits: ['causedByJobs', 'doneByHand'],
    what: ({ subject, detail }) => ({
      en: `${subject} gets no answer from ${detail}, which is not its qnetd on record.`,
      de: `${subject} bekommt keine Antwort von ${detail}, und das ist nicht sein eingetragener qnetd.`,
      fr: `${subject} n’obtient pas de réponse de ${detail}, qui n’est pas son qnetd enregistré.`,
    }),
    next: ({ alternative }) => ({
      en: `If it is meant to use that qnetd, tell its operator, and run "${alternative}". Otherwise take the cluster back.`,
      de: `Soll er diesen qnetd nutzen, informieren Sie dessen Betreiber und führen Sie "${alternative}" aus. Holen Sie den Cluster sonst zurück.`,
      fr: `S’il doit utiliser ce qnetd, prévenez son exploitant et lancez "${alternative}". Sinon, reprenez le cluster.`,
    }),
  },
  packages_changing: {
    gracePeriod: 'planned',
    traits: ['endsWhenConnected'],
    what: ({ hosts }) => ({
      en: `The quorum device is off on ${hosts}, where apt or dpkg is at work.`,
      de: `Das Quorum-Device ist auf ${hosts} aus, wo apt oder dpkg gerade arbeitet.`,
      fr: `Le dispositif de quorum est arrêté sur ${hosts}, où apt ou dpkg est en cours.`,
    }),
    next: () => ({
      en: 'Wait until that has ended, and restart no other node. If it lasts, check whether it waits for an answer.',
      de: 'Warten Sie das Ende ab, und starten Sie keinen anderen Knoten neu. Dauert es an, prüfen Sie, ob es auf eine Antwort wartet.',
      fr: 'Attendez la fin, et ne redémarrez aucun autre nœud. Si cela dure, vérifiez s’il attend une réponse.',
    }),
  },
  device_not_installed: {
    gracePeriod: 'interruption',
    traits: ['causedByJobs', 'endsWhenConnected'],
    what: ({ hosts }) => ({
      en: `The package corosync-qdevice or its certificate is missing on ${hosts}.`,
      de: `Das Paket corosync-qdevice oder sein Zertifikat fehlt auf ${hosts}.`,
      fr: `Le paquet corosync-qdevice ou son certificat manque sur ${hosts}.`,
    }),
    next: () => ({
      en: 'Let Umpire install it again.',
      de: 'Lassen Sie Umpire es wieder installieren.',
      fr: 'Laissez Umpire le réinstaller.',
    }),
  },
} satisfies Causes;
