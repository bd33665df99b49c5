export const FR_OUTLOOK = {
  exposure: {
    clusters: 'Clusters',
    clustersAbout: 'Les plus urgents d’abord, et parmi eux les moins coûteux à corriger.',
    none: 'Aucun. Chaque cluster survivrait à la panne de n’importe quel nœud, comme à celle de son arbitre.',
    figures: {
      stopped: 'Déjà arrêté',
      exposed: 'Une panne de plus l’arrête',
      unknown: 'État inconnu',
      unprotected: 'Deux nœuds, pas en service',
    },
    fixes: {
      'start-qnetd': () => 'Démarrer qnetd sur l’arbitre. Cela profite à tous ses clusters.',
      'start-qdevice': (nodes: string) => `Démarrer corosync-qdevice sur ${nodes}.`,
      'start-corosync': (nodes: string) => `Démarrer corosync sur ${nodes}.`,
      reconcile: () => 'Adapter le vote au cluster modifié.',
      onboard: () => 'Mettre le vote en service. Cela ne demande ni interruption ni matériel.',
      'restore-monitoring': () => 'Vérifier qu’Umpire peut joindre l’arbitre et les nœuds.',
      'repair-connection': () => 'Vérifier l’arbitre, ainsi que la liaison et les pare-feu jusqu’au cluster.',
      inspect: () => 'Suivre les constats sur la page du cluster.',
      'bring-node-back': (nodes: string) => `Remettre ${nodes} en marche.`,
      'move-arbiter': () => 'Utiliser un arbitre qui ne tourne pas sur ce cluster.',
    },
    notes: [
      'Il s’agit de l’état au moment où le rapport a été établi, quelle que soit sa période.',
      'Un cluster qui n’est pas en service peut tenir un vote d’un autre outil. Umpire ne surveille pas ce vote.',
    ],
  },
  summary: {
    safe: 'Vos systèmes survivraient à la panne d’un serveur.',
    exposed: (count: number, shown: string) =>
      `${count === 1 ? 'Un cluster ne survivrait' : `${shown} clusters ne survivraient`} pas à la prochaine panne.`,
    stopped: 'Un cluster s’est arrêté.',
    unknown: 'Nous ne pouvons pas confirmer votre protection pour le moment.',
    noClusters: 'Aucun cluster n’est protégé pour le moment.',
    past: 'Ce qui s’est passé',
    share: (share: string) => `La protection a été complète ${share} du temps.`,
    measuredSince: (day: string) => `Elle est mesurée depuis sa mise en place, le ${day}.`,
    notMeasured: 'Rien n’a été mesuré pendant cette période.',
    noIncidents: 'Il n’y a eu aucune interruption.',
    noneSeen: 'Nous n’avons constaté aucune interruption.',
    unchecked: (length: string) =>
      `Pendant ${length}, nous n’avons pas pu vérifier la protection. Ce temps ne compte donc pas comme complet.`,
    incidents: (count: number, shown: string, day: string, length: string) =>
      count === 1
        ? `Elle a été interrompue une fois, le ${day}, pendant ${length}.`
        : `Elle a été interrompue ${shown} fois. La plus longue interruption a commencé le ${day} et a duré ${length}.`,
    hadStopped: 'Un cluster s’est arrêté pendant ce temps.',
    breaks: 'Ce qui s’est résolu seul',
    breakKinds: {
      connection: 'Liaison perdue',
      server: 'Serveur absent',
      service: 'Service redémarré',
      arbiter: 'Arbitre absent',
      unchecked: 'Contrôle impossible',
    },
    breaksOfKind: (kind: string, count: number, shown: string, longest: string) =>
      count === 1 ? `${kind} : une fois, pendant ${longest}.` : `${kind} : ${shown} fois, jusqu’à ${longest}.`,
    mostBreaks: (customers: string) => `Le plus souvent : ${customers}.`,
    next: 'Ce qu’il reste à faire',
    nothingToDo: 'Rien.',
    tasks: {
      repair: 'Nous devons rétablir la protection.',
      server: 'Un serveur doit être remis en marche.',
      connection: 'La liaison doit être vérifiée.',
      setUp: 'La protection n’est pas encore en place.',
    },
    advice: (cluster: string, advice: string) => `${cluster} : ${advice}`,
    more: (shown: string) => `Et ${shown} de plus.`,
    background: 'De quoi il s’agit',
    explanation:
      'Vos serveurs travaillent en groupe, appelé cluster. Si l’un tombe en panne, les autres ne continuent que s’ils ont la majorité. Une machine hors de vos locaux, l’arbitre, leur donne la voix décisive. Nous fournissons ce vote et le contrôlons jour et nuit.',
    figures: { shortBreaks: 'Résolus sans alarme', exposed: 'À traiter aujourd’hui' },
  },
} as const;
