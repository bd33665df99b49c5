export const FR_SUMMARY = {
  ran: (count: number, shown: string) =>
    `${count === 1 ? 'Votre cluster a' : `Les ${shown} clusters ont`} fonctionné sans arrêt.`,
  noStopSeen: (length: string) => `Nous n’avons constaté aucun arrêt, mais n’avons rien pu vérifier pendant ${length}.`,
  hadStopped: (time: string) => `Votre cluster s’est arrêté${time}.`,
  someStopped: (count: number, shown: string, all: string, length: string) =>
    `${shown} ${count === 1 ? `cluster sur ${all} s’est arrêté` : `clusters sur ${all} se sont arrêtés`}, pendant ${length} au total.`,
  notMeasured: 'Rien n’a été mesuré pendant cette période.',
  safe: 'Aujourd’hui, vos systèmes survivraient à la panne d’un serveur.',
  keepsQuorum: 'Aujourd’hui, les serveurs restants garderaient leur majorité si l’un d’eux tombait en panne.',
  guestsUnknown: 'Nous ne pouvons pas confirmer que tous vos systèmes redémarreraient.',
  guestsExposed: (count: number, shown: string, all: string) =>
    `Aujourd’hui, ${shown} ${count === 1 ? `système sur ${all} n’est pas protégé` : `systèmes sur ${all} ne sont pas protégés`} contre la panne d’un serveur.`,
  guestsDown: (count: number, shown: string, day: string) =>
    `${count === 1 ? 'Un système est' : `${shown} systèmes sont`} à l’arrêt depuis le ${day}.`,
  guestsConfirmed: (count: number, shown: string) =>
    `Pour ${count === 1 ? 'l’un' : shown} d’entre eux, nous nous fions à la confirmation d’une personne.`,
  hadSplit:
    'Pendant un temps, les mêmes systèmes ont pu tourner sur les deux serveurs, ce qui peut endommager des données.',
  exposed: (count: number, shown: string) =>
    `Aujourd’hui, ${count === 1 ? 'un cluster ne survivrait' : `${shown} clusters ne survivraient`} pas à la prochaine panne.`,
  stopped: 'Un cluster est actuellement à l’arrêt.',
  unknown: 'Nous ne pouvons pas confirmer votre protection pour le moment.',
  noClusters: 'Aucun cluster n’est protégé pour le moment.',
  figures: {
    interruptions: 'Interruptions',
    shortBreaks: 'Résolus sans alarme',
    exposed: 'À traiter aujourd’hui',
    guestsDown: 'Systèmes à l’arrêt',
  },
  shownFigures: {
    ranShare: 'Fonctionnement confirmé',
    shareOutsideMaintenance: 'Voix bien en place',
    stopped: 'À l’arrêt',
    unchecked: 'Inconnu',
    interruptions: 'Interruptions',
  },
  days: { good: 'sans défaut', middling: 'protection réduite', bad: 'arrêt', nothing: 'contrôle incomplet' },
  seriousFault: 'panne grave',
  quoted: (name: string) => `« ${name} »`,
  past: 'Ce qui s’est passé',
  noInterruptions: 'Rien. La protection par la voix n’a jamais été interrompue.',
  about: (subject: string, text: string) => `${subject} : ${text}`,
  once: (length: string) => ` pendant ${length}`,
  often: (count: number, shown: string, length: string) =>
    ` ${count === 2 ? 'deux' : shown} fois, pendant ${length} au total`,
  range: (least: string, most: string) => `${least} à ${most}`,
  between: (earliest: string, latest: string) => `entre ${earliest} et ${latest}`,
  nodeDown: {
    crashed: (node: string, time: string) => `${node} a été en panne${time}.`,
    shut_down: (node: string, time: string) => `${node} a été éteint${time}.`,
    corosync_stopped: (node: string, time: string) => `${node} a été hors du cluster${time}.`,
    cut_off: (node: string, time: string) => `${node} a été isolé du cluster${time}.`,
    unknown: (node: string, time: string) => `${node} a été indisponible${time}.`,
  },
  nodesDown: {
    crashed: (nodes: string) => `${nodes} ont subi une coupure de courant ou un plantage.`,
    shut_down: (nodes: string) => `${nodes} ont été éteints.`,
    corosync_stopped: (nodes: string) => `${nodes} ont été hors du cluster.`,
    cut_off: (nodes: string) => `${nodes} ont été coupés du réseau.`,
    unknown: (nodes: string) => `${nodes} ont été indisponibles.`,
  },
  servers: (shown: string) => `${shown} serveurs`,
  moreServers: 'Il y a eu d’autres indisponibilités de serveurs.',
  noVote: (time: string) => `La voix de l’arbitre a manqué sur au moins un serveur${time}.`,
  noVoteEither: 'Le serveur restant n’a pas obtenu la voix de l’arbitre.',
  voteReasons: {
    arbiter_failed: 'Notre arbitre est tombé en panne.',
    site_offline: 'Votre site était hors ligne.',
    device_stopped: 'Sur un serveur, le programme qui demande la voix était arrêté.',
  },
  arbiterPaused: 'Notre arbitre était hors service.',
  split: (time: string) =>
    `Des serveurs ont travaillé séparément${time} ; les mêmes systèmes ont donc pu tourner sur les deux.`,
  clusterStopped: (time: string) => `Le cluster s’est arrêté${time}.`,
  stoppedOn: (day: string, time: string) => ` le ${day}${time}`,
  ranOtherwise: (length: string) => `Il a aussi fonctionné ${length} sans protection complète.`,
  reduced: (time: string) => `Un défaut a affaibli la protection${time}.`,
  protectionUnchecked: (time: string) => `Nous n’avons pas pu confirmer la protection${time}.`,
  keptRunning: 'Le cluster a continué de fonctionner.',
  unchecked: (length: string) => `Pendant ${length}, nous ignorons si le cluster a fonctionné.`,
  maintenance: 'Il s’agissait d’une maintenance annoncée.',
  updated: (count: number, nodes: string) => `${nodes} ${count === 1 ? 'a' : 'ont'} été mis à jour comme prévu.`,
  partlyMaintenance: (length: string) => `Dont maintenance annoncée : ${length}.`,
  beganEarlier: 'Seule la partie située dans cette période est comptée.',
  notOver: 'Ce n’était pas terminé à la fin de la période.',
  times: (shown: string) => `${shown} au total`,
  others: (shown: string) => `${shown} de plus`,
  otherKinds: {
    split: (length: string) => `Des serveurs ont travaillé séparément, sur ${length} au total.`,
    stopped: (length: string) => `Le cluster s’est arrêté, pendant ${length} au total.`,
    server: (length: string) => `Un serveur a été indisponible, pendant ${length} au total.`,
    vote: (length: string) => `La voix de l’arbitre a manqué sur au moins un serveur, pendant ${length} au total.`,
    reduced: (length: string) => `Un défaut a affaibli la protection, pendant ${length} au total.`,
    unchecked: (length: string) => `Nous n’avons pas pu confirmer la protection, pendant ${length} au total.`,
    maintenance: (length: string) => `Maintenance annoncée, pendant ${length} au total.`,
  },
  otherReasons: {
    arbiter_failed: (shown: string) => `Dans ${shown} de ces cas, notre arbitre était en panne.`,
    site_offline: (shown: string) => `Dans ${shown} de ces cas, votre site était hors ligne.`,
  },
  vote: 'Ce que la voix a fait pour vous',
  saves: (count: number, shown: string) =>
    `La voix de l’arbitre a maintenu un cluster en marche ${count === 1 ? 'une' : shown} fois pendant l’absence d’un serveur.`,
  restarted: (shown: string, all: string) =>
    `Systèmes de nouveau en marche sur un autre serveur : ${shown} sur ${all}.`,
  savedUpdates:
    'La voix de l’arbitre a maintenu un cluster en marche pendant qu’un serveur redémarrait pour sa mise à jour.',
  notNeeded: 'Aucun serveur n’a manqué, la voix n’a donc pas été nécessaire. Elle était prête en permanence.',
  removedOn: (day: string) => `La voix a été retirée le ${day}. Le temps sans elle n’est pas compté.`,
  removedFrom: (shown: string) => `La voix a été retirée à ${shown} clusters. Le temps sans elle n’est pas compté.`,
  noSaves: 'Nous n’avons relevé aucun cas où elle a maintenu un cluster en marche.',
  next: 'Ce qu’il reste à faire',
  nothingToDo: 'Rien.',
  startAgain: (names: string) => `Nous devons corriger la cause et redémarrer ${names}.`,
  cures: {
    automate: (names: string) => `Il faut mettre en place un redémarrage automatique pour ${names}.`,
    repair: (names: string) => `Il faut réparer le redémarrage automatique pour ${names}.`,
    allow: (names: string) => `Il faut modifier la règle qui écarte ${names} de l’autre serveur.`,
    copy: (names: string) =>
      `Pour ${names}, il faut une copie à jour des disques sur l’autre serveur, ou un stockage partagé.`,
    equip: (names: string) =>
      `Pour ${names}, il faut ajouter un périphérique, un fichier ou un réglage sur l’autre serveur.`,
    test: (names: string) => `Nous devons tester le redémarrage pour ${names}.`,
  },
  tasks: {
    checkData: 'Nous devons vérifier les données des systèmes qui ont pu tourner sur les deux serveurs.',
    guests: 'Certains systèmes doivent être préparés à redémarrer sur un autre serveur.',
    guestsUnknown: 'Nous devons vérifier si tous les systèmes redémarreraient.',
    repair: 'Nous devons rétablir la protection.',
    server: 'Un serveur doit être remis en marche.',
    connection: 'La liaison doit être vérifiée.',
    removed: 'La voix a été retirée et ne le protège plus.',
    setUp: 'La protection n’est pas encore en place.',
  },
  more: (shown: string) => `Et ${shown} de plus.`,
  background: 'De quoi il s’agit',
  explanation:
    'Vos serveurs travaillent en groupe, appelé cluster, et font tourner vos systèmes. Si l’un tombe en panne, les autres ne continuent que s’ils ont la majorité. Une machine hors de vos locaux, l’arbitre, leur donne la voix décisive.',
  provider: (name: string | null) =>
    name === null
      ? 'Nous fournissons cette voix et la contrôlons jour et nuit.'
      : `${name} fournit cette voix et la contrôle jour et nuit.`,
  protection:
    'Une interruption est un temps sans la pleine protection de la voix, même si le cluster a fonctionné. La maintenance annoncée ne réduit pas « Voix bien en place ».',
  added: 'Les durées de tous les clusters sont additionnées.',
  measuredSince: (day: string) => `Mesuré depuis la mise en place de la voix, le ${day}.`,
  timeZone: (zone: string) => `Fuseau horaire : ${zone}.`,
} as const;
