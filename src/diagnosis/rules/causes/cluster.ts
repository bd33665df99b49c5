import type { Causes } from './declaration.ts';

export const CLUSTER = {
  unknown_client: {
    gracePeriod: 'none',
    en: ({ subject }) => ({
      what: `${subject} has a client at qnetd that is not one of the known nodes.`,
      next: 'Find out who uses the address in the findings. Such a client can take the vote away.',
    }),
    de: ({ subject }) => ({
      what: `${subject} hat an qnetd einen Client, der keiner der bekannten Knoten ist.`,
      next: 'Finden Sie heraus, wer die Adresse in den Befunden nutzt. So ein Client kann die Stimme wegnehmen.',
    }),
    fr: ({ subject }) => ({
      what: `${subject} a sur qnetd un client qui n’est aucun des nœuds connus.`,
      next: 'Cherchez qui utilise l’adresse indiquée dans les constats. Un tel client peut prendre la voix.',
    }),
  },
  renumbered: {
    gracePeriod: 'none',
    traits: ['doneByHand'],
    en: ({ hosts, isPlural, detail }) => ({
      what: `${isPlural ? `Do ${hosts} have new addresses` : `Does ${hosts} have a new address`}? Umpire gets no answer at the old ${isPlural ? 'ones' : 'one'}, and the arbiter is called from ${detail}.`,
      next: 'If so, let Umpire catch up with the change. If not, somebody else has a certificate of the cluster, and can take the vote away: find out who is there.',
    }),
    de: ({ hosts, isPlural, detail }) => ({
      what: `${isPlural ? `Haben ${hosts} neue Adressen` : `Hat ${hosts} eine neue Adresse`}? Umpire erhält unter ${isPlural ? 'den' : 'der'} alten keine Antwort, und der Arbiter wird von ${detail} angesprochen.`,
      next: 'Wenn ja, lassen Sie Umpire die Änderung übernehmen. Wenn nicht, hat jemand anderes ein Zertifikat des Clusters und kann die Stimme wegnehmen: Finden Sie heraus, wer dort ist.',
    }),
    fr: ({ hosts, isPlural, detail }) => ({
      what: `${hosts} ${isPlural ? 'ont-ils de nouvelles adresses' : 'a-t-il une nouvelle adresse'} ? Umpire n’obtient aucune réponse ${isPlural ? 'aux anciennes' : 'à l’ancienne'}, et l’arbitre est appelé depuis ${detail}.`,
      next: 'Si oui, laissez Umpire prendre en compte le changement. Sinon, quelqu’un d’autre détient un certificat du cluster et peut prendre la voix : cherchez qui s’y trouve.',
    }),
  },
  cluster_changed: {
    gracePeriod: 'none',
    traits: ['causedByJobs'],
    en: ({ subject }) => ({
      what: `The nodes or the settings of ${subject} were changed without Umpire.`,
      next: 'Let Umpire catch up with the change.',
    }),
    de: ({ subject }) => ({
      what: `${subject} hat Knoten oder Einstellungen, die ohne Umpire geändert wurden.`,
      next: 'Lassen Sie Umpire die Änderung nachziehen.',
    }),
    fr: ({ subject }) => ({
      what: `${subject} a des nœuds ou des réglages qui ont été modifiés sans Umpire.`,
      next: 'Laissez Umpire prendre en compte la modification.',
    }),
  },
  too_few_votes: {
    gracePeriod: 'none',
    en: ({ subject }) => ({
      what: `${subject} has too few votes.`,
      next: 'Bring back whatever is quickest: a node or the arbiter. Only if all other nodes are switched off and stay off, run "umpire-alone" on the last one. If that command is missing, see /manual/how-to/run-alone.',
    }),
    de: ({ subject }) => ({
      what: `${subject} hat zu wenige Stimmen.`,
      next: 'Holen Sie zurück, was am schnellsten geht: einen Knoten oder den Arbiter. Nur wenn alle anderen Knoten ausgeschaltet sind und bleiben, führen Sie auf dem letzten "umpire-alone" aus. Fehlt dieser Befehl, siehe /manual/how-to/run-alone.',
    }),
    fr: ({ subject }) => ({
      what: `${subject} a trop peu de voix.`,
      next: 'Rétablissez ce qui est le plus rapide : un nœud ou l’arbitre. Seulement si tous les autres nœuds sont éteints et le restent, lancez "umpire-alone" sur le dernier. Si cette commande manque, voir /manual/how-to/run-alone.',
    }),
  },
  views_differ: {
    gracePeriod: 'interruption',
    traits: ['unexplained', 'passing', 'whileReconnecting'],
    en: ({ subject }) => ({
      what: `The nodes of ${subject} and the arbiter do not agree on its vote.`,
      next: 'Wait a minute, because the membership may just be changing. If this lasts, check the network between the nodes.',
    }),
    de: ({ subject }) => ({
      what: `${subject} und der Arbiter sind sich über die Stimme nicht einig.`,
      next: 'Warten Sie eine Minute, denn vielleicht ändern sich gerade die Mitglieder. Bleibt es so, prüfen Sie das Netz zwischen den Knoten.',
    }),
    fr: ({ subject }) => ({
      what: `${subject} et l’arbitre ne sont pas d’accord sur la voix.`,
      next: 'Attendez une minute, car les membres sont peut-être en train de changer. Si cela dure, vérifiez le réseau entre les nœuds.',
    }),
  },
  /** Findings are in English, and say first what was found, then what to do. */
  named_by_finding: {
    gracePeriod: 'interruption',
    traits: ['passing', 'whileReconnecting'],
    en: ({ subject, detail }) => {
      const [found = '', ...rest] = detail.split(/(?<=\.) (?=[A-Z])/);
      const what = `${subject} has a problem with its vote: ${found.replace(/\.$/, '')}.`;
      return { what, next: rest.join(' ') || 'Follow the advice of that finding.' };
    },
    de: ({ subject, detail }) => ({
      what: `${subject} hat ein Problem mit seiner Stimme.`,
      next: `Folgen Sie dem Befund „${detail}“.`,
    }),
    fr: ({ subject, detail }) => ({
      what: `${subject} a un problème avec sa voix.`,
      next: `Suivez le constat « ${detail} ».`,
    }),
  },
  reason_unknown: {
    gracePeriod: 'interruption',
    traits: ['unexplained'],
    en: ({ subject }) => ({
      what: `${subject} has a problem with its vote, and Umpire does not know why.`,
      next: 'Read the findings, which say what Umpire sees. Until this is over, do not restart any node.',
    }),
    de: ({ subject }) => ({
      what: `${subject} hat ein Problem mit seiner Stimme, und Umpire kennt den Grund nicht.`,
      next: 'Lesen Sie in den Befunden, was Umpire sieht. Starten Sie keinen Knoten neu, solange das anhält.',
    }),
    fr: ({ subject }) => ({
      what: `${subject} a un problème avec sa voix, et Umpire n’en connaît pas la raison.`,
      next: 'Lisez les constats, qui disent ce qu’Umpire voit. Tant que cela dure, ne redémarrez aucun nœud.',
    }),
  },
  frequent_breaks: {
    gracePeriod: 'none',
    en: ({ subject }) => ({
      what: `${subject} keeps having short outages.`,
      next: 'Its recent incidents name the host. Look in the journal there for what restarts it or its daemons.',
    }),
    de: ({ subject }) => ({
      what: `${subject} hat immer wieder kurze Ausfälle.`,
      next: 'Die letzten Vorfälle nennen den Host. Suchen Sie in dessen Journal, was ihn oder seine Dienste neu startet.',
    }),
    fr: ({ subject }) => ({
      what: `${subject} subit de brèves pannes à répétition.`,
      next: 'Ses derniers incidents nomment l’hôte. Cherchez dans son journal ce qui redémarre cet hôte ou ses services.',
    }),
  },
  node_output_excessive: {
    gracePeriod: 'none',
    en: ({ hosts, isPlural }) => ({
      what: `${hosts} ${isPlural ? 'print' : 'prints'} more than Umpire stores.`,
      next: 'Run "corosync-quorumtool -s" and "corosync-qdevice-tool -sv" there, and remove what adds to their output.',
    }),
    de: ({ hosts, isPlural }) => ({
      what: `${hosts} ${isPlural ? 'geben' : 'gibt'} mehr aus, als Umpire speichert.`,
      next: 'Führen Sie dort "corosync-quorumtool -s" und "corosync-qdevice-tool -sv" aus, und entfernen Sie, was deren Ausgabe aufbläht.',
    }),
    fr: ({ hosts, isPlural }) => ({
      what: `${hosts} ${isPlural ? 'produisent' : 'produit'} plus de texte qu’Umpire n’en conserve.`,
      next: 'Lancez-y "corosync-quorumtool -s" et "corosync-qdevice-tool -sv", et retirez ce qui gonfle leur sortie.',
    }),
  },
} satisfies Causes;
