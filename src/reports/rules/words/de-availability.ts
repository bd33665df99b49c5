export const DE_AVAILABILITY = {
  clusters: 'Cluster',
  clustersAbout:
    'Die Verfügbarkeit ist der Anteil der Zeit, in der die Stimme vorhanden und auch sonst alles in Ordnung war. Sie kann deshalb niedriger sein als der Anteil, in dem ein Cluster lief. Unbekannte Zeit zählt als nicht vorhanden. „Ohne Wartung“ lässt Wartung aus, die vor Beginn der Störung geplant war.',
  interruptions: 'Unterbrechungen',
  interruptionsAbout: 'Zusammenhängende Zeiträume ohne vollen Schutz.',
  noClusters: 'Es gibt zu keinem Cluster Daten.',
  allPresent: 'Die Stimme war immer vorhanden.',
  noInterruptions: 'Es wurden keine Unterbrechungen aufgezeichnet.',
  running: 'Ob die Cluster liefen',
  runningAbout:
    'Ein Cluster läuft, solange einer seiner Knoten das Quorum hat. Unbekannte Zeit zählt weder als Betrieb noch als Stillstand.',
  events: 'Ereignisse',
  eventsAbout:
    'Was während der Unterbrechungen geschah. Ist der Beginn nicht genau bekannt, liegt er zwischen den ersten beiden Zeiten, und die Dauer zählt ab der zweiten.',
  noEvents: 'Es wurden keine Ereignisse aufgezeichnet.',
  eventKinds: {
    no_quorum: 'Cluster stand still',
    node_down: 'Knoten fehlte',
    no_vote: 'Stimme fehlte',
    unchecked: 'Quorum unbekannt',
    split_brain: 'Split Brain',
  },
  voteReasons: {
    arbiter_failed: 'Arbiter ausgefallen',
    site_offline: 'Standort offline',
    device_stopped: 'Device gestoppt',
  },
  downCauses: {
    crashed: 'Stromausfall, Absturz oder Reset',
    shut_down: 'heruntergefahren',
    corosync_stopped: 'corosync gestoppt',
    cut_off: 'abgeschnitten',
  },
  eventsCapped: 'Nur die 20.000 schwersten Ereignisse sind aufgeführt. Die Zahlen enthalten alle.',
  provisional: (clusters: string) =>
    `Von ${clusters} haben noch nicht alle Server geantwortet. Die Zahlen können sich deshalb noch ändern.`,
  others: (shown: string) => `${shown} weiteren`,
  unaccounted: 'Cluster ohne Daten',
  unaccountedAbout:
    'Diese Cluster hatten im Zeitraum eine Stimme, doch ihr Verlauf wurde gelöscht, weil er zu alt war oder die Daten des Kunden gelöscht wurden. Sie sind in keiner anderen Zahl enthalten.',
  allAccounted: 'Keine. Der Bericht umfasst jeden Cluster, der im Zeitraum eine Stimme hatte.',
  chart: 'Verfügbarkeit im Verlauf',
  chartAbout: (clusters: string) =>
    `Die Stimmen von ${clusters}, nach Tagen oder Wochen. Auch der kleinste Anteil erscheint als dünne Linie.`,
  clusterCount: (count: number, shown: string) => (count === 1 ? 'einem Cluster' : `${shown} Clustern`),
  columns: {
    ranShare: 'Nachweislich gelaufen',
    stops: 'Stillstände',
    stopped: 'Stillstand',
    unchecked: 'Quorum unbekannt',
    removedAt: 'Stimme entfernt',
    provisional: 'Vorläufig',
    node: 'Knoten',
    cause: 'Ursache',
    reason: 'Warum die Stimme fehlte',
    fromLatest: 'Beginn spätestens',
    savedByVote: 'Dank der Stimme weitergelaufen',
  },
  figures: {
    clusters: 'Cluster',
    present: 'Vorhanden, insgesamt',
    longest: 'Längste Unterbrechung',
    unaccounted: 'Cluster ohne Daten',
    measuredSince: 'Gemessen seit',
  },
  noReports: 'keine Berichte',
  notes: [
    'Vorhanden: Jeder Knoten zählt die Stimme, und der Arbiter bestätigt sie. Eingeschränkt: Die Stimme zählt, aber der Cluster hat ein anderes Problem. Fehlend: Die Stimme zählt nicht, oder keine Partition hat das Quorum. Unbekannt: Es gab keinen verlässlichen Bericht.',
    'Prozentwerte sind abgerundet.',
    'Jeder Cluster wird ab seiner ersten Prüfung nach der Anbindung gemessen. Die Zeit vom Entfernen seiner Stimme bis zu einer neuen Anbindung zählt nicht, ebenso wenig die Zeit nach seiner Löschung.',
  ],
  capped:
    'Nicht alle Unterbrechungen sind aufgeführt: höchstens die letzten 500 eines Clusters und insgesamt die 50.000 schwersten.',
  partial: 'Die Daten einiger Cluster enden wenige Sekunden vor dem Zeitraum, weil ihr Zustand gerade bewertet wurde.',
} as const;
