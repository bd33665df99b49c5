export const DE_SUMMARY = {
  ran: (count: number, shown: string) =>
    `${count === 1 ? 'Ihr Cluster lief' : `Alle ${shown} Cluster liefen`} ohne Stillstand.`,
  noStopSeen: (length: string) => `Wir haben keinen Stillstand festgestellt, konnten aber ${length} lang nicht prüfen.`,
  hadStopped: (time: string) => `Ihr Cluster stand${time} still.`,
  someStopped: (count: number, shown: string, all: string, length: string) =>
    `${shown} von ${all} Clustern ${count === 1 ? 'stand' : 'standen'} still, insgesamt ${length}.`,
  notMeasured: 'In diesem Zeitraum wurde nichts gemessen.',
  safe: 'Heute würden Ihre Systeme den Ausfall eines Servers überstehen.',
  keepsQuorum: 'Heute würden die übrigen Server beim Ausfall eines Servers ihre Mehrheit behalten.',
  guestsUnknown: 'Wir können nicht bestätigen, dass alle Ihre Systeme neu starten würden.',
  guestsExposed: (count: number, shown: string, all: string) =>
    `Heute ${count === 1 ? 'ist' : 'sind'} ${shown} von ${all} Systemen nicht gegen den Ausfall eines Servers geschützt.`,
  guestsDown: (count: number, shown: string, day: string) =>
    `${count === 1 ? 'Ein System läuft' : `${shown} Systeme laufen`} seit dem ${day} nicht mehr.`,
  guestsConfirmed: (count: number, shown: string) =>
    `Bei ${count === 1 ? 'einem' : shown} davon verlassen wir uns auf die Bestätigung einer Person.`,
  hadSplit: 'Zeitweise liefen dieselben Systeme vielleicht auf beiden Servern, was Daten beschädigen kann.',
  exposed: (count: number, shown: string) =>
    `Heute ${count === 1 ? 'würde ein' : `würden ${shown}`} Cluster den nächsten Ausfall nicht überstehen.`,
  stopped: 'Ein Cluster steht zurzeit still.',
  unknown: 'Wir können Ihren Schutz im Moment nicht bestätigen.',
  noClusters: 'Im Moment ist kein Cluster geschützt.',
  figures: {
    interruptions: 'Unterbrechungen',
    shortBreaks: 'Ohne Alarm beendet',
    exposed: 'Heute zu bearbeiten',
    guestsDown: 'Ausgefallene Systeme',
  },
  shownFigures: {
    ranShare: 'Nachweislich gelaufen',
    shareOutsideMaintenance: 'Stimme voll wirksam',
    stopped: 'Stillstand',
    unchecked: 'Nicht bekannt',
    interruptions: 'Unterbrechungen',
  },
  days: { good: 'ohne Störung', middling: 'weniger Schutz', bad: 'Stillstand', nothing: 'nicht ganz geprüft' },
  seriousFault: 'schwere Störung',
  quoted: (name: string) => `„${name}“`,
  past: 'Was geschehen ist',
  noInterruptions: 'Nichts. Der Schutz durch die Stimme war nie unterbrochen.',
  about: (subject: string, text: string) => `${subject}: ${text}`,
  once: (length: string) => ` für ${length}`,
  often: (count: number, shown: string, length: string) =>
    ` ${count === 2 ? 'zweimal' : `${shown}-mal`} für insgesamt ${length}`,
  range: (least: string, most: string) => `${least} bis ${most}`,
  between: (earliest: string, latest: string) => `zwischen ${earliest} und ${latest}`,
  nodeDown: {
    crashed: (node: string, time: string) => `${node} fiel${time} aus.`,
    shut_down: (node: string, time: string) => `${node} wurde${time} heruntergefahren.`,
    corosync_stopped: (node: string, time: string) => `${node} war${time} nicht im Cluster.`,
    cut_off: (node: string, time: string) => `${node} war${time} vom Cluster abgeschnitten.`,
    unknown: (node: string, time: string) => `${node} war${time} nicht verfügbar.`,
  },
  nodesDown: {
    crashed: (nodes: string) => `${nodes} hatten keinen Strom oder stürzten ab.`,
    shut_down: (nodes: string) => `${nodes} wurden heruntergefahren.`,
    corosync_stopped: (nodes: string) => `${nodes} waren nicht im Cluster.`,
    cut_off: (nodes: string) => `${nodes} waren vom Netzwerk abgeschnitten.`,
    unknown: (nodes: string) => `${nodes} waren nicht verfügbar.`,
  },
  servers: (shown: string) => `${shown} Server`,
  moreServers: 'Es gab weitere Ausfallzeiten von Servern.',
  noVote: (time: string) => `Die Stimme des Arbiters fehlte${time} auf mindestens einem Server.`,
  noVoteEither: 'Der verbleibende Server bekam die Stimme des Arbiters nicht.',
  voteReasons: {
    arbiter_failed: 'Unser Arbiter fiel aus.',
    site_offline: 'Ihr Standort war offline.',
    device_stopped: 'Auf einem Server lief das Programm nicht, das die Stimme anfordert.',
  },
  arbiterPaused: 'Unser Arbiter war außer Betrieb.',
  split: (time: string) =>
    `Server arbeiteten${time} getrennt voneinander, sodass dieselben Systeme vielleicht auf beiden liefen.`,
  clusterStopped: (time: string) => `Der Cluster stand${time} still.`,
  stoppedOn: (day: string, time: string) => ` am ${day}${time}`,
  ranOtherwise: (length: string) => `Außerdem lief er für ${length} ohne vollen Schutz.`,
  reduced: (time: string) => `Eine Störung schwächte${time} den Schutz.`,
  protectionUnchecked: (time: string) => `Wir konnten den Schutz${time} nicht bestätigen.`,
  keptRunning: 'Der Cluster lief weiter.',
  unchecked: (length: string) => `Für ${length} wissen wir nicht, ob der Cluster lief.`,
  maintenance: 'Das war eine angekündigte Wartung.',
  updated: (count: number, nodes: string) => `${nodes} ${count === 1 ? 'wurde' : 'wurden'} planmäßig aktualisiert.`,
  partlyMaintenance: (length: string) => `Davon angekündigte Wartung: ${length}.`,
  beganEarlier: 'Gezählt ist nur der Teil in diesem Zeitraum.',
  notOver: 'Das dauerte am Ende des Zeitraums noch an.',
  times: (shown: string) => `${shown} insgesamt`,
  others: (shown: string) => `${shown} weitere`,
  otherKinds: {
    split: (length: string) => `Server arbeiteten getrennt voneinander, in insgesamt ${length}.`,
    stopped: (length: string) => `Der Cluster stand still, insgesamt ${length}.`,
    server: (length: string) => `Ein Server war nicht verfügbar, insgesamt ${length}.`,
    vote: (length: string) => `Die Stimme des Arbiters fehlte auf mindestens einem Server, insgesamt ${length}.`,
    reduced: (length: string) => `Eine Störung schwächte den Schutz, insgesamt ${length}.`,
    unchecked: (length: string) => `Wir konnten den Schutz nicht bestätigen, insgesamt ${length}.`,
    maintenance: (length: string) => `Angekündigte Wartung, insgesamt ${length}.`,
  },
  otherReasons: {
    arbiter_failed: (shown: string) => `In ${shown} dieser Fälle fiel unser Arbiter aus.`,
    site_offline: (shown: string) => `In ${shown} dieser Fälle war Ihr Standort offline.`,
  },
  vote: 'Was die Stimme für Sie getan hat',
  saves: (count: number, shown: string) =>
    `Die Stimme des Arbiters hielt ${count === 1 ? 'einmal' : count === 2 ? 'zweimal' : `${shown}-mal`} einen Cluster am Laufen, während ein Server fehlte.`,
  restarted: (shown: string, all: string) =>
    `Systeme, die auf einem anderen Server wieder liefen: ${shown} von ${all}.`,
  savedUpdates:
    'Die Stimme des Arbiters hielt einen Cluster am Laufen, während ein Server für sein Update neu startete.',
  notNeeded: 'Kein Server fehlte, deshalb wurde die Stimme nicht gebraucht. Sie stand die ganze Zeit bereit.',
  removedOn: (day: string) => `Die Stimme wurde am ${day} entfernt. Die Zeit ohne sie wird nicht gezählt.`,
  removedFrom: (shown: string) =>
    `Die Stimme wurde bei ${shown} Clustern entfernt. Die Zeit ohne sie wird nicht gezählt.`,
  noSaves: 'Wir haben keinen Fall aufgezeichnet, in dem sie einen Cluster am Laufen hielt.',
  next: 'Was zu tun ist',
  nothingToDo: 'Nichts.',
  startAgain: (names: string) => `Wir müssen die Ursache beheben und ${names} wieder starten.`,
  cures: {
    automate: (names: string) => `Für ${names} muss ein automatischer Neustart eingerichtet werden.`,
    repair: (names: string) => `Der automatische Neustart von ${names} muss repariert werden.`,
    allow: (names: string) => `Die Regel, die ${names} vom anderen Server fernhält, muss geändert werden.`,
    copy: (names: string) =>
      `Die Festplatten von ${names} brauchen eine aktuelle Kopie auf dem anderen Server oder gemeinsamen Speicher.`,
    equip: (names: string) =>
      `Der andere Server braucht für ${names} noch ein Gerät, eine Datei oder eine Einstellung.`,
    test: (names: string) => `Wir müssen den Neustart von ${names} testen.`,
  },
  tasks: {
    checkData: 'Wir müssen die Daten der Systeme prüfen, die vielleicht auf beiden Servern liefen.',
    guests: 'Einige Systeme müssen für den Neustart auf einem anderen Server vorbereitet werden.',
    guestsUnknown: 'Wir müssen prüfen, ob alle Systeme neu starten würden.',
    repair: 'Wir müssen den Schutz wiederherstellen.',
    server: 'Ein Server muss wieder in Betrieb gehen.',
    connection: 'Die Verbindung muss geprüft werden.',
    removed: 'Die Stimme wurde entfernt und schützt ihn nicht mehr.',
    setUp: 'Der Schutz ist noch nicht eingerichtet.',
  },
  more: (shown: string) => `Und ${shown} weitere.`,
  background: 'Worum es geht',
  explanation:
    'Ihre Server arbeiten als Gruppe, als sogenannter Cluster, und betreiben Ihre Systeme. Fällt einer aus, dürfen die anderen nur mit einer Mehrheit weiterarbeiten. Ein Rechner außer Haus, der Arbiter, gibt ihnen die entscheidende Stimme.',
  provider: (name: string | null) =>
    name === null
      ? 'Wir stellen diese Stimme bereit und prüfen sie rund um die Uhr.'
      : `${name} stellt diese Stimme bereit und prüft sie rund um die Uhr.`,
  protection:
    'Eine Unterbrechung ist eine Zeit ohne den vollen Schutz der Stimme, auch wenn der Cluster lief. Angekündigte Wartung senkt „Stimme voll wirksam“ nicht.',
  added: 'Die Zeiten aller Cluster sind addiert.',
  measuredSince: (day: string) => `Gemessen wird seit der Einrichtung am ${day}.`,
  timeZone: (zone: string) => `Zeitzone: ${zone}.`,
} as const;
