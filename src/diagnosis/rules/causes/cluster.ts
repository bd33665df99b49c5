import type { Causes } from './declaration.ts';

/** The first sentence of a finding says what was found, and the others what to do. */
const partsOf = (message: string): { found: string; advice: string } => {
  const [found = '', ...rest] = message.split(/(?<=\.) (?=[A-Z])/);
  return { found: found.replace(/\.$/, ''), advice: rest.join(' ') };
};

export const CLUSTER = {
  unknown_client: {
    gracePeriod: 'none',
    what: ({ subject }) => ({
      en: `${subject} has a client at qnetd that is not one of the known nodes.`,
      de: `${subject} hat an qnetd einen Client, der keiner der bekannten Knoten ist.`,
      fr: `${subject} a sur qnetd un client qui n’est aucun des nœuds connus.`,
    }),
    next: () => ({
      en: 'Find out who uses the address in the findings. Such a client can take the vote away.',
      de: 'Finden Sie heraus, wer die Adresse in den Befunden nutzt. So ein Client kann die Stimme wegnehmen.',
      fr: 'Cherchez qui utilise l’adresse indiquée dans les constats. Un tel client peut prendre la voix.',
    }),
  },
  renumbered: {
    gracePeriod: 'none',
    traits: ['doneByHand'],
    what: ({ hosts, isPlural, detail }) => ({
      en: `${isPlural ? `Do ${hosts} have new addresses` : `Does ${hosts} have a new address`}? Umpire gets no answer at the old ${isPlural ? 'ones' : 'one'}, and the arbiter is called from ${detail}.`,
      de: `${isPlural ? `Haben ${hosts} neue Adressen` : `Hat ${hosts} eine neue Adresse`}? Umpire erhält unter ${isPlural ? 'den' : 'der'} alten keine Antwort, und der Arbiter wird von ${detail} angesprochen.`,
      fr: `${hosts} ${isPlural ? 'ont-ils de nouvelles adresses' : 'a-t-il une nouvelle adresse'} ? Umpire n’obtient aucune réponse ${isPlural ? 'aux anciennes' : 'à l’ancienne'}, et l’arbitre est appelé depuis ${detail}.`,
    }),
    next: () => ({
      en: 'If so, let Umpire catch up with the change. If not, somebody else has a certificate of the cluster, and can take the vote away: find out who is there.',
      de: 'Wenn ja, lassen Sie Umpire die Änderung übernehmen. Wenn nicht, hat jemand anderes ein Zertifikat des Clusters und kann die Stimme wegnehmen: Finden Sie heraus, wer dort ist.',
      fr: 'Si oui, laissez Umpire prendre en compte le changement. Sinon, quelqu’un d’autre détient un certificat du cluster et peut prendre la voix : cherchez qui s’y trouve.',
    }),
  },
  cluster_changed: {
    gracePeriod: 'none',
    traits: ['causedByJobs'],
    what: ({ subject }) => ({
      en: `The nodes or the settings of ${subject} were changed without Umpire.`,
      de: `${subject} hat Knoten oder Einstellungen, die ohne Umpire geändert wurden.`,
      fr: `${subject} a des nœuds ou des réglages qui ont été modifiés sans Umpire.`,
    }),
    next: () => ({
      en: 'Let Umpire catch up with the change.',
      de: 'Lassen Sie Umpire die Änderung nachziehen.',
      fr: 'Laissez Umpire prendre en compte la modification.',
    }),
  },
  too_few_votes: {
    gracePeriod: 'none',
    what: ({ subject }) => ({
      en: `${subject} has too few votes.`,
      de: `${subject} hat zu wenige Stimmen.`,
      fr: `${subject} a trop peu de voix.`,
    }),
    next: () => ({
      en: 'Bring back whatever is quickest: a node or the arbiter. Only if all other nodes are switched off and stay off, run "umpire-alone" on the last one. If that command is missing, see /manual/how-to/run-alone.',
      de: 'Holen Sie zurück, was am schnellsten geht: einen Knoten oder den Arbiter. Nur wenn alle anderen Knoten ausgeschaltet sind und bleiben, führen Sie auf dem letzten "umpire-alone" aus. Fehlt dieser Befehl, siehe /manual/how-to/run-alone.',
      fr: 'Rétablissez ce qui est le plus rapide : un nœud ou l’arbitre. Seulement si tous les autres nœuds sont éteints et le restent, lancez "umpire-alone" sur le dernier. Si cette commande manque, voir /manual/how-to/run-alone.',
    }),
  },
  views_differ: {
    gracePeriod: 'interruption',
    traits: ['unexplained', 'passing', 'whileReconnecting'],
    what: ({ subject }) => ({
      en: `The nodes of ${subject} and the arbiter do not agree on its vote.`,
      de: `${subject} und der Arbiter sind sich über die Stimme nicht einig.`,
      fr: `${subject} et l’arbitre ne sont pas d’accord sur la voix.`,
    }),
    next: () => ({
      en: 'Wait a minute, because the membership may just be changing. If this lasts, check the network between the nodes.',
      de: 'Warten Sie eine Minute, denn vielleicht ändern sich gerade die Mitglieder. Bleibt es so, prüfen Sie das Netz zwischen den Knoten.',
      fr: 'Attendez une minute, car les membres sont peut-être en train de changer. Si cela dure, vérifiez le réseau entre les nœuds.',
    }),
  },
  /** Findings are in English, and say first what was found, then what to do. */
  named_by_finding: {
    gracePeriod: 'interruption',
    traits: ['passing', 'whileReconnecting'],
    what: ({ subject, detail }) => ({
      en: `${subject} has a problem with its vote: ${partsOf(detail).found}.`,
      de: `${subject} hat ein Problem mit seiner Stimme.`,
      fr: `${subject} a un problème avec sa voix.`,
    }),
    next: ({ detail }) => ({
      en: partsOf(detail).advice || 'Follow the advice of that finding.',
      de: `Folgen Sie dem Befund „${detail}“.`,
      fr: `Suivez le constat « ${detail} ».`,
    }),
  },
  reason_unknown: {
    gracePeriod: 'interruption',
    traits: ['unexplained'],
    what: ({ subject }) => ({
      en: `${subject} has a problem with its vote, and Umpire does not know why.`,
      de: `${subject} hat ein Problem mit seiner Stimme, und Umpire kennt den Grund nicht.`,
      fr: `${subject} a un problème avec sa voix, et Umpire n’en connaît pas la raison.`,
    }),
    next: () => ({
      en: 'Read the findings, which say what Umpire sees. Until this is over, do not restart any node.',
      de: 'Lesen Sie in den Befunden, was Umpire sieht. Starten Sie keinen Knoten neu, solange das anhält.',
      fr: 'Lisez les constats, qui disent ce qu’Umpire voit. Tant que cela dure, ne redémarrez aucun nœud.',
    }),
  },
  frequent_breaks: {
    gracePeriod: 'none',
    what: ({ subject }) => ({
      en: `${subject} keeps having short outages.`,
      de: `${subject} hat immer wieder kurze Ausfälle.`,
      fr: `${subject} subit de brèves pannes à répétition.`,
    }),
    next: () => ({
      en: 'Its recent incidents name the host. Look in the journal there for what restarts it or its daemons.',
      de: 'Die letzten Vorfälle nennen den Host. Suchen Sie in dessen Journal, was ihn oder seine Dienste neu startet.',
      fr: 'Ses derniers incidents nomment l’hôte. Cherchez dans son journal ce qui redémarre cet hôte ou ses services.',
    }),
  },
  node_output_excessive: {
    gracePeriod: 'none',
    what: ({ hosts, isPlural }) => ({
      en: `${hosts} ${isPlural ? 'print' : 'prints'} more than Umpire stores.`,
      de: `${hosts} ${isPlural ? 'geben' : 'gibt'} mehr aus, als Umpire speichert.`,
      fr: `${hosts} ${isPlural ? 'produisent' : 'produit'} plus de texte qu’Umpire n’en conserve.`,
    }),
    next: () => ({
      en: 'Run "corosync-quorumtool -s" and "corosync-qdevice-tool -sv" there, and remove what adds to their output.',
      de: 'Führen Sie dort "corosync-quorumtool -s" und "corosync-qdevice-tool -sv" aus, und entfernen Sie, was deren Ausgabe aufbläht.',
      fr: 'Lancez-y "corosync-quorumtool -s" et "corosync-qdevice-tool -sv", et retirez ce qui gonfle leur sortie.',
    }),
  },
} satisfies Causes;
