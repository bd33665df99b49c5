export const FR_OUTLOOK = {
  exposure: {
    clusters: 'Clusters',
    clustersAbout: 'Les plus urgents d’abord, et parmi eux les moins coûteux à corriger.',
    none: 'Aucun. Chaque cluster garderait son quorum après la panne de n’importe quel nœud, comme après celle de son arbitre.',
    figures: {
      stopped: 'Déjà arrêté',
      exposed: 'Une panne de plus l’arrête',
      unknown: 'État inconnu',
      unprotected: 'Deux nœuds, non intégré',
    },
    fixes: {
      'start-qnetd': () => 'Démarrer qnetd sur l’arbitre. Cela profite à tous ses clusters.',
      'start-qdevice': (nodes: string) => `Démarrer corosync-qdevice sur ${nodes}.`,
      'start-corosync': (nodes: string) => `Démarrer corosync sur ${nodes}.`,
      reconcile: () => 'Réconcilier le cluster, pour que la voix lui corresponde de nouveau.',
      onboard: () => 'Intégrer le cluster. Cela ne demande ni interruption ni matériel.',
      'restore-monitoring': () => 'Vérifier qu’Umpire peut joindre l’arbitre et les nœuds.',
      'repair-connection': () => 'Vérifier l’arbitre, ainsi que la liaison et les pare-feu jusqu’au cluster.',
      inspect: () => 'Suivre les constats sur la page du cluster.',
      'bring-node-back': (nodes: string) => `Remettre ${nodes} en marche.`,
      'move-arbiter': () => 'Utiliser un arbitre qui ne tourne pas sur ce cluster.',
    },
    notes: [
      'Il s’agit de l’état au moment où le rapport a été établi, quelle que soit sa période.',
      'Un cluster qui n’est pas intégré peut tenir une voix d’un autre outil. Umpire ne surveille pas cette voix.',
    ],
  },
} as const;
