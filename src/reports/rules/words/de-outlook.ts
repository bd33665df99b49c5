export const DE_OUTLOOK = {
  exposure: {
    clusters: 'Cluster',
    clustersAbout: 'Die dringendsten zuerst, darunter die am einfachsten zu behebenden.',
    none: 'Keiner. Jeder Cluster würde den Ausfall eines beliebigen Knotens und den seines Arbiters überstehen.',
    figures: {
      stopped: 'Steht bereits still',
      exposed: 'Der nächste Ausfall stoppt ihn',
      unknown: 'Zustand unbekannt',
      unprotected: 'Zwei Knoten, nicht angebunden',
    },
    fixes: {
      'start-qnetd': () => 'qnetd auf dem Arbiter starten. Das hilft allen seinen Clustern.',
      'start-qdevice': (nodes: string) => `corosync-qdevice auf ${nodes} starten.`,
      'start-corosync': (nodes: string) => `corosync auf ${nodes} starten.`,
      reconcile: () => 'Die Stimme an den geänderten Cluster anpassen.',
      onboard: () => 'Den Cluster anbinden. Dafür sind weder Ausfallzeit noch Hardware nötig.',
      'restore-monitoring': () => 'Prüfen, ob Umpire den Arbiter und die Knoten erreicht.',
      'repair-connection': () => 'Den Arbiter sowie Leitung und Firewalls bis zum Cluster prüfen.',
      inspect: () => 'Den Befunden auf der Seite des Clusters folgen.',
      'bring-node-back': (nodes: string) => `${nodes} wieder in Betrieb nehmen.`,
      'move-arbiter': () => 'Einen Arbiter verwenden, der nicht auf diesem Cluster läuft.',
    },
    notes: [
      'Dies ist der Stand bei Erstellung des Berichts, unabhängig von seinem Zeitraum.',
      'Ein nicht angebundener Cluster kann eine Stimme von einem anderen Werkzeug haben. Umpire überwacht diese nicht.',
    ],
  },
  summary: {
    safe: 'Ihre Systeme würden den Ausfall eines Servers überstehen.',
    exposed: (count: number, shown: string) =>
      `${count === 1 ? 'Ein Cluster würde' : `${shown} Cluster würden`} den nächsten Ausfall nicht überstehen.`,
    stopped: 'Ein Cluster steht still.',
    unknown: 'Wir können Ihren Schutz im Moment nicht bestätigen.',
    noClusters: 'Im Moment ist kein Cluster geschützt.',
    past: 'Was geschehen ist',
    share: (share: string) => `Der Schutz war ${share} der Zeit vollständig.`,
    measuredSince: (day: string) => `Gemessen wird seit der Einrichtung am ${day}.`,
    notMeasured: 'In diesem Zeitraum wurde nichts gemessen.',
    noIncidents: 'Es gab keine Unterbrechung.',
    noneSeen: 'Wir haben keine Unterbrechung festgestellt.',
    unchecked: (length: string) =>
      `Für ${length} konnten wir den Schutz nicht prüfen. Diese Zeit zählt deshalb nicht als vollständig.`,
    incidents: (count: number, shown: string, day: string, length: string) =>
      count === 1
        ? `Es gab eine Unterbrechung. Sie begann am ${day} und dauerte ${length}.`
        : `Es gab ${shown} Unterbrechungen. Die längste begann am ${day} und dauerte ${length}.`,
    hadStopped: 'Dabei kam ein Cluster zum Stillstand.',
    breaks: 'Was von selbst endete',
    breakKinds: {
      connection: 'Verbindung weg',
      server: 'Server weg',
      service: 'Dienst neu gestartet',
      arbiter: 'Arbiter weg',
      unchecked: 'Keine Prüfung möglich',
    },
    breaksOfKind: (kind: string, count: number, shown: string, longest: string) =>
      count === 1 ? `${kind}: einmal, für ${longest}.` : `${kind}: ${shown}-mal, bis zu ${longest}.`,
    mostBreaks: (customers: string) => `Am häufigsten: ${customers}.`,
    next: 'Was zu tun ist',
    nothingToDo: 'Nichts.',
    tasks: {
      repair: 'Wir müssen den Schutz wiederherstellen.',
      server: 'Ein Server muss wieder in Betrieb gehen.',
      connection: 'Die Verbindung muss geprüft werden.',
      setUp: 'Der Schutz ist noch nicht eingerichtet.',
    },
    advice: (cluster: string, advice: string) => `${cluster}: ${advice}`,
    more: (shown: string) => `Und ${shown} weitere.`,
    background: 'Worum es geht',
    explanation:
      'Ihre Server arbeiten als Gruppe, als sogenannter Cluster. Fällt einer aus, dürfen die anderen nur mit einer Mehrheit weiterarbeiten. Ein Rechner außer Haus, der Arbiter, gibt ihnen die entscheidende Stimme. Wir stellen diese Stimme bereit und prüfen sie rund um die Uhr.',
    figures: { shortBreaks: 'Ohne Alarm beendet', exposed: 'Heute zu bearbeiten' },
  },
} as const;
