import type { Words } from './words.ts';

/** The causes outside corosync: disks, clocks, name servers and lines. */
export const FR_SURROUNDINGS = {
  node_disk_full: ({ hosts }) => ({
    what: `Le disque est plein sur ${hosts}.`,
    next: 'Faites-y de la place ; la commande montre ce qui en prend le plus. Démarrez ensuite ce qui s’est arrêté.',
  }),
  arbiter_clock_wrong: ({ hosts }) => ({
    what: `${hosts} a une horloge fausse, et refuse donc des certificats valides.`,
    next: 'Réglez son horloge, et activez-y la synchronisation de l’heure. Les nœuds se reconnectent alors d’eux-mêmes, et aucun certificat n’est à remplacer.',
  }),
  name_not_resolved: ({ hosts, isPlural }) => ({
    what: `${hosts} ${isPlural ? 'ne peuvent' : 'ne peut'} pas résoudre le nom de l’arbitre.`,
    next: 'Réparez le serveur de noms, ou ajoutez-y le nom à /etc/hosts. Réconciliez ensuite le cluster, pour que ses nœuds enregistrent l’adresse.',
  }),
  handshake_stalls: ({ hosts, isPlural }) => ({
    what: `${hosts} ${isPlural ? 'atteignent' : 'atteint'} le port de qnetd, mais la négociation n’aboutit pas.`,
    next: 'La ligne perd sans doute les gros paquets. Activez le MSS clamping sur le routeur du site, ou réduisez son MTU (/manual/how-to/routers#large-packets-get-lost).',
  }),
} satisfies Partial<Words['causes']>;
