export const FR_AVAILABILITY = {
  clusters: 'Clusters',
  clustersAbout:
    'La disponibilité est la part du temps pendant laquelle la voix était présente sans aucun autre problème. Elle peut donc être inférieure à la part où un cluster a fonctionné. Le temps inconnu compte comme non présent. « Hors maintenance » exclut la maintenance planifiée avant le début de la panne.',
  interruptions: 'Interruptions',
  interruptionsAbout: 'Périodes continues sans protection complète.',
  noClusters: 'Il n’y a de données sur aucun cluster.',
  allPresent: 'La voix a toujours été présente.',
  noInterruptions: 'Aucune interruption n’a été consignée.',
  running: 'Fonctionnement des clusters',
  runningAbout:
    'Un cluster fonctionne tant qu’un de ses nœuds a le quorum. Le temps inconnu ne compte ni comme fonctionnement ni comme arrêt.',
  events: 'Événements',
  eventsAbout:
    'Ce qui s’est passé pendant les interruptions. Un début inexact se situe entre les deux premières heures indiquées, et la durée compte à partir de la seconde.',
  noEvents: 'Aucun événement n’a été consigné.',
  eventKinds: {
    no_quorum: 'cluster arrêté',
    node_down: 'nœud absent',
    no_vote: 'voix manquante',
    unchecked: 'quorum inconnu',
    split_brain: 'split-brain',
  },
  voteReasons: {
    arbiter_failed: 'arbitre en panne',
    site_offline: 'site hors ligne',
    device_stopped: 'dispositif arrêté',
  },
  downCauses: {
    crashed: 'coupure, plantage ou réinitialisation',
    shut_down: 'éteint',
    corosync_stopped: 'corosync arrêté',
    cut_off: 'isolé',
  },
  eventsCapped: 'Seuls les 20 000 événements les plus graves sont listés. Les chiffres les comprennent tous.',
  provisional: (clusters: string) =>
    `Les serveurs de ${clusters} n’ont pas encore tous répondu. Les chiffres peuvent donc encore changer.`,
  others: (shown: string) => `${shown} de plus`,
  unaccounted: 'Clusters sans données',
  unaccountedAbout:
    'Ces clusters avaient une voix pendant la période, mais son historique a été supprimé, parce qu’il était trop ancien ou que le client a été effacé. Ils ne figurent dans aucun autre chiffre.',
  allAccounted: 'Aucun. Le rapport couvre tous les clusters qui avaient une voix pendant la période.',
  chart: 'Disponibilité dans le temps',
  chartAbout: (clusters: string) =>
    `Les voix de ${clusters}, par jour ou par semaine. Même la plus petite part est tracée d’un trait fin.`,
  clusterCount: (count: number, shown: string) => (count === 1 ? 'un cluster' : `${shown} clusters`),
  columns: {
    ranShare: 'Fonctionnement confirmé',
    stops: 'Arrêts',
    stopped: 'À l’arrêt',
    unchecked: 'Quorum inconnu',
    removedAt: 'Voix retirée',
    provisional: 'Provisoire',
    node: 'Nœud',
    cause: 'Cause',
    reason: 'Pourquoi la voix manquait',
    fromLatest: 'Début au plus tard',
    savedByVote: 'Sauvé par la voix',
  },
  figures: {
    clusters: 'Clusters',
    present: 'Présent, au total',
    longest: 'Plus longue interruption',
    unaccounted: 'Clusters sans données',
    measuredSince: 'Mesuré depuis le',
  },
  noReports: 'aucune observation',
  notes: [
    'Présent : chaque nœud compte la voix et l’arbitre la confirme. Dégradé : la voix compte, mais le cluster a un autre problème. Absent : la voix ne compte pas, ou aucune partition n’a le quorum. Inconnu : il n’y avait aucune observation fiable.',
    'Les pourcentages sont arrondis vers le bas.',
    'Chaque cluster est mesuré à partir de son premier contrôle après l’intégration. Le temps entre le retrait de sa voix et une nouvelle intégration ne compte pas, ni celui qui suit sa suppression.',
  ],
  capped:
    'Toutes les interruptions ne sont pas listées : au plus les 500 dernières d’un cluster, et les 50 000 plus graves au total.',
  partial:
    'Les données de certains clusters s’arrêtent quelques secondes avant la fin de la période, parce que leur état était en cours d’évaluation.',
} as const;
