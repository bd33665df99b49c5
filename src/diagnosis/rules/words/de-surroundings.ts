import type { Words } from './words.ts';

/** The causes outside corosync: disks, clocks, name servers and lines. */
export const DE_SURROUNDINGS = {
  node_disk_full: ({ hosts }) => ({
    what: `Der Datenträger ist voll auf ${hosts}.`,
    next: 'Schaffen Sie dort Platz; der Befehl zeigt, was am meisten belegt. Starten Sie dann, was gestoppt ist.',
  }),
  arbiter_clock_wrong: ({ hosts }) => ({
    what: `${hosts} hat eine falsche Uhrzeit und lehnt deshalb gültige Zertifikate ab.`,
    next: 'Stellen Sie seine Uhr, und schalten Sie dort die Zeitsynchronisation ein. Die Knoten verbinden sich dann von selbst, und kein Zertifikat muss ersetzt werden.',
  }),
  name_not_resolved: ({ hosts, isPlural }) => ({
    what: `${hosts} ${isPlural ? 'können' : 'kann'} den Namen des Arbiters nicht auflösen.`,
    next: 'Reparieren Sie den Nameserver, oder tragen Sie den Namen dort in /etc/hosts ein. Gleichen Sie den Cluster dann ab, damit seine Knoten die Adresse speichern.',
  }),
  handshake_stalls: ({ hosts, isPlural }) => ({
    what: `${hosts} ${isPlural ? 'erreichen' : 'erreicht'} den Port von qnetd, aber der Handshake wird nicht fertig.`,
    next: 'Die Leitung verliert wahrscheinlich große Pakete. Schalten Sie am Router des Standorts MSS-Clamping ein, oder senken Sie seine MTU (/manual/how-to/routers#large-packets-get-lost).',
  }),
} satisfies Partial<Words['causes']>;
