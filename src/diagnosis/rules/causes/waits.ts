import type { Causes } from './declaration.ts';

const COMMAND = '"umpire start-device"';
const FLAG = '--other-nodes-are-off';

/** No action offers this, because it is harmful unless a person has checked (invariant 40). */
const END_WAIT = {
  en: (hosts: string) =>
    `Only if somebody has seen that the missing nodes are switched off, end the wait: run "umpire-alone" on ${hosts}, or add ${FLAG} to ${COMMAND}.`,
  de: (hosts: string) =>
    `Beenden Sie das Warten nur, wenn jemand gesehen hat, dass die fehlenden Knoten ausgeschaltet sind: mit "umpire-alone" auf ${hosts}, oder mit ${COMMAND} und ${FLAG}.`,
  fr: (hosts: string) =>
    `Ne mettez fin à l’attente que si quelqu’un a constaté que les nœuds manquants sont éteints : lancez "umpire-alone" sur ${hosts}, ou ajoutez ${FLAG} à ${COMMAND}.`,
};

export const WAITS = {
  waits_for_nodes: {
    gracePeriod: 'interruption',
    traits: ['beginsAtBoot', 'endsWhenConnected'],
    what: ({ hosts, isPlural, detail }) => ({
      en: `${hosts} ${isPlural ? 'have booted, and wait' : 'has booted, and waits'} up to ${detail} min more for the other nodes, which may have newer data.`,
      de: `${hosts} ${isPlural ? 'warten' : 'wartet'} nach dem Start noch bis zu ${detail} min auf die anderen Knoten, die neuere Daten haben können.`,
      fr: `Après le démarrage, ${hosts} ${isPlural ? 'attendent' : 'attend'} encore ${detail} min au plus les autres nœuds, dont les données peuvent être plus récentes.`,
    }),
    next: ({ hosts }) => ({
      en: `Switch the other nodes on, and check the network between the nodes. ${END_WAIT.en(hosts)}`,
      de: `Schalten Sie die anderen Knoten ein, und prüfen Sie das Netz zwischen den Knoten. ${END_WAIT.de(hosts)}`,
      fr: `Allumez les autres nœuds, et vérifiez le réseau entre les nœuds. ${END_WAIT.fr(hosts)}`,
    }),
  },
  waits_for_arbiter: {
    gracePeriod: 'interruption',
    traits: ['beginsAtBoot', 'endsWhenConnected'],
    what: ({ hosts, isPlural }) => ({
      en: `${hosts} ${isPlural ? 'have booted, and wait' : 'has booted, and waits'} until the arbiter has answered for 30 seconds, in case another node runs alone.`,
      de: `${hosts} ${isPlural ? 'warten' : 'wartet'} nach dem Start, bis der Arbiter 30 Sekunden lang geantwortet hat, falls ein anderer Knoten allein läuft.`,
      fr: `Après le démarrage, ${hosts} ${isPlural ? 'attendent' : 'attend'} que l’arbitre ait répondu pendant 30 secondes, au cas où un autre nœud fonctionnerait seul.`,
    }),
    next: ({ hosts }) => ({
      en: `If that takes longer, check the connection from the site to the arbiter. ${END_WAIT.en(hosts)}`,
      de: `Dauert das länger, prüfen Sie die Verbindung vom Standort zum Arbiter. ${END_WAIT.de(hosts)}`,
      fr: `Si cela dure, vérifiez la connexion entre le site et l’arbitre. ${END_WAIT.fr(hosts)}`,
    }),
  },
  waits_for_lone_node: {
    gracePeriod: 'interruption',
    traits: ['beginsAtBoot', 'endsWhenConnected'],
    what: ({ hosts }) => ({
      en: `The quorum device stays off on ${hosts} until the nodes have joined.`,
      de: `Das Quorum-Device bleibt auf ${hosts} aus, bis die Knoten wieder verbunden sind.`,
      fr: `Le dispositif de quorum reste arrêté sur ${hosts} jusqu’à ce que les nœuds se soient rejoints.`,
    }),
    next: ({ hosts }) => ({
      en: `Repair the network between the nodes. ${END_WAIT.en(hosts)}`,
      de: `Reparieren Sie das Netz zwischen den Knoten. ${END_WAIT.de(hosts)}`,
      fr: `Réparez le réseau entre les nœuds. ${END_WAIT.fr(hosts)}`,
    }),
  },
  lone_node_silent: {
    gracePeriod: 'none',
    traits: ['hostAway'],
    what: ({ hosts, isPlural }) => ({
      en: `${hosts} ${isPlural ? 'do not answer. One of them' : 'does not answer. It'} was running alone, and may still be.`,
      de: `${hosts} ${isPlural ? 'antworten nicht. Einer davon' : 'antwortet nicht. Der Knoten'} lief allein und läuft vielleicht noch.`,
      fr: `${hosts} ${isPlural ? 'ne répondent pas. L’un d’eux' : 'ne répond pas. Ce nœud'} fonctionnait seul, et fonctionne peut-être encore.`,
    }),
    next: ({ hosts, detail }) => ({
      en: `Have somebody on site look at ${hosts}. If a node runs there, repair the network between the nodes. ${END_WAIT.en(detail)}`,
      de: `Lassen Sie jemanden vor Ort nach ${hosts} sehen. Läuft dort ein Knoten, reparieren Sie das Netz zwischen den Knoten. ${END_WAIT.de(detail)}`,
      fr: `Faites vérifier ${hosts} sur place. Si un nœud y fonctionne, réparez le réseau entre les nœuds. ${END_WAIT.fr(detail)}`,
    }),
  },
  may_be_outdated: {
    gracePeriod: 'planned',
    traits: ['addsSentence'],
    what: ({ hosts }) => ({
      en: `The wait for the other nodes has ended without them, so the data on ${hosts} may be outdated.`,
      de: `Das Warten auf die anderen Knoten ist ohne sie zu Ende gegangen. Die Daten auf ${hosts} können also veraltet sein.`,
      fr: `L’attente des autres nœuds a pris fin sans eux : les données de ${hosts} peuvent donc être périmées.`,
    }),
    next: () => ({
      en: 'Check that the guests and their settings are up to date.',
      de: 'Prüfen Sie, ob die Gäste und ihre Einstellungen aktuell sind.',
      fr: 'Vérifiez que les invités et leurs réglages sont à jour.',
    }),
  },
} satisfies Causes;
