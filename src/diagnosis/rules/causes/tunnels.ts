import type { Causes } from './declaration.ts';

export const TUNNELS = {
  tunnel_absent: {
    gracePeriod: 'interruption',
    traits: ['whileBooting', 'hostAway', 'unread'],
    what: ({ hosts, isPlural }) => ({
      en: `Umpire cannot reach ${hosts}, because ${isPlural ? 'their tunnels are' : 'its tunnel is'} not connected.`,
      de: `Umpire erreicht ${hosts} nicht, weil ${isPlural ? 'die Tunnel nicht verbunden sind' : 'der Tunnel nicht verbunden ist'}.`,
      fr: `Umpire ne peut pas joindre ${hosts}, car ${isPlural ? 'leurs tunnels ne sont pas connectés' : 'son tunnel n’est pas connecté'}.`,
    }),
    next: ({ hosts, isPlural }) => ({
      en: `${hosts} may still be running. Check the power and the network at the site, then the tunnel on the console.`,
      de: `${hosts} ${isPlural ? 'laufen' : 'läuft'} vielleicht noch. Prüfen Sie Strom und Netz am Standort, dann den Tunnel an der Konsole.`,
      fr: `${hosts} ${isPlural ? 'fonctionnent' : 'fonctionne'} peut-être encore. Vérifiez l’alimentation et le réseau du site, puis le tunnel depuis la console.`,
    }),
  },
  only_tunnel_absent: {
    gracePeriod: 'unseen',
    traits: ['whileReconnecting', 'whileBooting', 'hostAway', 'unread'],
    what: ({ hosts, isPlural }) => ({
      en: `${isPlural ? 'The tunnels' : 'The tunnel'} of ${hosts} ${isPlural ? 'are' : 'is'} not connected, but the arbiter still sees ${isPlural ? 'the nodes' : 'the node'}.`,
      de: `${isPlural ? 'Die' : 'Der'} Tunnel von ${hosts} ${isPlural ? 'sind' : 'ist'} nicht verbunden, aber der Arbiter sieht ${isPlural ? 'die' : 'den'} Knoten noch.`,
      fr: isPlural
        ? `Les tunnels de ${hosts} ne sont pas connectés, mais l’arbitre voit encore les nœuds.`
        : `Le tunnel de ${hosts} n’est pas connecté, mais l’arbitre voit encore le nœud.`,
    }),
    next: () => ({
      en: 'Umpire cannot see why. Unless the customer has stopped the tunnel on purpose, start it on the console. If it cannot connect, its log says why, such as a name that does not resolve.',
      de: 'Umpire kann den Grund nicht sehen. Hat der Kunde den Tunnel nicht absichtlich gestoppt, starten Sie ihn an der Konsole. Kann er sich nicht verbinden, nennt sein Log den Grund, etwa einen Namen, der sich nicht auflösen lässt.',
      fr: 'Umpire ne peut pas en voir la raison. Sauf si le client a arrêté le tunnel exprès, démarrez-le sur la console. S’il ne peut pas se connecter, son journal dit pourquoi, par exemple un nom qui ne se résout pas.',
    }),
  },
  tunnel_key_unknown: {
    gracePeriod: 'none',
    traits: ['hostAway', 'unread'],
    what: ({ hosts, isPlural }) => ({
      en: `Umpire has lost ${isPlural ? 'the tunnels' : 'the tunnel'} of ${hosts}, and since then a host at that site has been connecting with an unknown SSH host key.`,
      de: `Umpire hat ${isPlural ? 'die Tunnel' : 'den Tunnel'} von ${hosts} verloren, und seitdem verbindet sich ein Host dieses Standorts mit einem unbekannten SSH-Hostschlüssel.`,
      fr: `Umpire a perdu ${isPlural ? 'les tunnels' : 'le tunnel'} de ${hosts}, et depuis, un hôte de ce site se connecte avec une clé d’hôte SSH inconnue.`,
    }),
    next: () => ({
      en: 'If the node was reinstalled or has new host keys, invite it again, and run the printed command on it.',
      de: 'Wurde der Knoten neu installiert oder hat er neue Hostschlüssel, laden Sie ihn erneut ein, und führen Sie den ausgegebenen Befehl dort aus.',
      fr: 'Si le nœud a été réinstallé ou a de nouvelles clés d’hôte, invitez-le de nouveau, et exécutez-y la commande affichée.',
    }),
  },
  tunnel_stalls: {
    gracePeriod: 'unseen',
    traits: ['hostAway', 'unread'],
    what: ({ hosts, isPlural }) => ({
      en: `Umpire has lost ${isPlural ? 'the tunnels' : 'the tunnel'} of ${hosts}, and new connections from that site stall at their first large packet.`,
      de: `Umpire hat ${isPlural ? 'die Tunnel' : 'den Tunnel'} von ${hosts} verloren, und neue Verbindungen dieses Standorts bleiben beim ersten großen Paket stehen.`,
      fr: `Umpire a perdu ${isPlural ? 'les tunnels' : 'le tunnel'} de ${hosts}, et les nouvelles connexions de ce site se bloquent au premier gros paquet.`,
    }),
    next: () => ({
      en: 'The internet connection probably loses large packets. Switch on MSS clamping on the site’s router, or lower its MTU (/manual/how-to/routers#large-packets-get-lost).',
      de: 'Die Internetverbindung verliert wahrscheinlich große Pakete. Schalten Sie am Router des Standorts MSS-Clamping ein, oder senken Sie seine MTU (/manual/how-to/routers#large-packets-get-lost).',
      fr: 'La connexion Internet perd sans doute les gros paquets. Activez le MSS clamping sur le routeur du site, ou réduisez son MTU (/manual/how-to/routers#large-packets-get-lost).',
    }),
  },
  tunnel_contested: {
    gracePeriod: 'unseen',
    what: ({ hosts, isPlural }) => ({
      en: `Two hosts connect as ${isPlural ? 'each of ' : ''}${hosts}, so Umpire uses neither.`,
      de: `${isPlural ? 'Je zwei' : 'Zwei'} Hosts verbinden sich als ${hosts}, daher nutzt Umpire keinen von beiden.`,
      fr: `Deux hôtes se présentent comme ${isPlural ? 'chacun de ' : ''}${hosts} : Umpire n’utilise donc aucun des deux.`,
    }),
    next: () => ({
      en: 'Find the clone, such as a copied or restored virtual machine. It can take the node’s vote. Switch it off for good, or disable its corosync, its device and its tunnel, as root on the clone only. Umpire uses the tunnel again within two minutes.',
      de: 'Suchen Sie den Klon, etwa eine kopierte oder wiederhergestellte virtuelle Maschine. Er kann dem Knoten die Stimme wegnehmen. Schalten Sie ihn dauerhaft aus, oder deaktivieren Sie als root nur auf dem Klon corosync, corosync-qdevice und den Tunnel. Umpire nutzt den Tunnel binnen zwei Minuten wieder.',
      fr: 'Trouvez le clone, par exemple une machine virtuelle copiée ou restaurée. Il peut prendre la voix du nœud. Éteignez-le définitivement, ou désactivez corosync, corosync-qdevice et le tunnel, en tant que root sur le clone seulement. Umpire réutilise le tunnel dans les deux minutes.',
    }),
  },
  tunnel_server_down: {
    gracePeriod: 'unseen',
    traits: ['hostAway'],
    what: () => ({
      en: 'Umpire’s tunnel server is off or does not answer.',
      de: 'Umpires Tunnel-Server ist aus oder antwortet nicht.',
      fr: 'Le serveur de tunnels d’Umpire est arrêté ou ne répond pas.',
    }),
    next: () => ({
      en: 'Umpire’s log says why. Restart the process that runs it, and check UMPIRE_TUNNEL_ADDRESS and UMPIRE_TUNNEL_SERVER. The nodes reconnect by themselves.',
      de: 'Der Grund steht in Umpires Log. Starten Sie den Prozess neu, der ihn ausführt, und prüfen Sie UMPIRE_TUNNEL_ADDRESS und UMPIRE_TUNNEL_SERVER. Die Knoten verbinden sich von selbst wieder.',
      fr: 'Le journal d’Umpire en donne la raison. Redémarrez le processus qui l’exécute, et vérifiez UMPIRE_TUNNEL_ADDRESS et UMPIRE_TUNNEL_SERVER. Les nœuds se reconnectent d’eux-mêmes.',
    }),
  },
  tunnel_port_blocked: {
    gracePeriod: 'unseen',
    traits: ['hostAway'],
    what: () => ({
      en: 'No customer’s nodes connect, so Umpire’s tunnel port is probably blocked.',
      de: 'Die Knoten keines Kunden verbinden sich, also ist Umpires Tunnel-Port wahrscheinlich blockiert.',
      fr: 'Les nœuds d’aucun client ne se connectent : le port de tunnel d’Umpire est sans doute bloqué.',
    }),
    next: () => ({
      en: 'Check the firewall in front of Umpire, and that the name in UMPIRE_TUNNEL_ADDRESS still leads to it. The nodes reconnect by themselves.',
      de: 'Prüfen Sie die Firewall vor Umpire und ob der Name in UMPIRE_TUNNEL_ADDRESS noch dorthin führt. Die Knoten verbinden sich von selbst wieder.',
      fr: 'Vérifiez le pare-feu devant Umpire, et que le nom dans UMPIRE_TUNNEL_ADDRESS y mène toujours. Les nœuds se reconnectent d’eux-mêmes.',
    }),
  },
} satisfies Causes;
