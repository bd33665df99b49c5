export const DE_OUTLOOK = {
  exposure: {
    clusters: 'Cluster',
    clustersAbout: 'Die dringendsten zuerst, darunter die am einfachsten zu behebenden.',
    none: 'Keiner. Jeder Cluster würde beim Ausfall eines beliebigen Knotens und bei dem seines Arbiters sein Quorum behalten.',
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
      reconcile: () => 'Den Cluster abgleichen, damit die Stimme wieder zu ihm passt.',
      onboard: () => 'Den Cluster anbinden. Dafür sind weder Ausfallzeit noch Hardware nötig.',
      'restore-monitoring': () => 'Prüfen, ob Umpire den Arbiter und die Knoten erreicht.',
      'repair-connection': () => 'Den Arbiter sowie Verbindung und Firewalls bis zum Cluster prüfen.',
      inspect: () => 'Den Befunden auf der Seite des Clusters folgen.',
      'bring-node-back': (nodes: string) => `${nodes} wieder in Betrieb nehmen.`,
      'move-arbiter': () => 'Einen Arbiter verwenden, der nicht auf diesem Cluster läuft.',
    },
    notes: [
      'Dies ist der Stand bei Erstellung des Berichts, unabhängig von seinem Zeitraum.',
      'Ein nicht angebundener Cluster kann eine Stimme von einem anderen Werkzeug haben. Umpire überwacht diese nicht.',
    ],
  },
} as const;
