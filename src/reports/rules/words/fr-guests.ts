export const FR_GUESTS = {
  figures: {
    guestsExposed: 'Vote en ordre, invités non protégés',
    guestsConfirmed: 'Invités confirmés par une personne',
  },
  columns: { guest: 'Invité', guests: 'Invités', protectedGuests: 'Protégés' },
  clusters: {
    title: 'Clusters dont les invités sont incertains',
    about: 'Leur voix est en ordre, mais il n’est pas sûr que tous leurs invités redémarrent après la panne d’un nœud.',
    empty:
      'Aucun. Dans chaque cluster Proxmox VE dont la voix est en ordre, tous les invités nécessaires redémarreraient.',
  },
  guests: { title: 'Invités non protégés', about: 'Chacun avec la première de ses raisons.', empty: 'Aucun.' },
  verdicts: { exposed: 'pas tous protégés', unknown: 'non confirmé' },
  outcomes: {
    restarts: 'redémarre',
    restarts_from_copy: 'redémarre depuis une copie',
    by_hand: 'peut être démarré à la main',
    unknown: 'inconnu',
    stays_down: 'reste arrêté',
  },
  reasons: {
    no_quorum: { why: 'Le cluster perdrait son quorum.', fix: 'Rétablissez d’abord le nœud ou la voix qui manque.' },
    not_under_ha: { why: 'Il n’est pas géré par la HA.', fix: 'Ajoutez-le dans Centre de données > HA.' },
    ha_error: {
      why: 'La HA n’a déjà pas réussi à le faire tourner.',
      fix: 'Corrigez la cause, puis mettez son état HA à « disabled » et ensuite à « started ».',
    },
    ha_disarmed: { why: 'La HA est désarmée.', fix: 'Lancez « ha-manager crm-command arm-ha » sur un nœud.' },
    ha_frozen: {
      why: 'Il est dans l’état « freeze » de la HA.',
      fix: 'Cherchez pourquoi pve-ha-lrm n’est pas revenu sur son nœud.',
    },
    ha_not_running: {
      why: 'Les services de la HA ne tournent pas.',
      fix: 'Activez et démarrez pve-ha-crm et pve-ha-lrm sur tous les nœuds.',
    },
    node_in_maintenance: {
      why: 'Le nœud restant est en mode maintenance.',
      fix: 'Lancez « ha-manager crm-command node-maintenance disable » pour ce nœud.',
    },
    restricted_to_node: {
      why: 'Une règle ou un groupe HA ne l’autorise sur aucun des nœuds restants.',
      fix: 'Ajoutez l’autre nœud à la règle, ou rendez-la non stricte.',
    },
    kept_apart: {
      why: 'Une règle HA le sépare d’un invité du nœud restant.',
      fix: 'Remplacez-la par des règles d’affinité de nœud non strictes, ou marquez l’invité comme non nécessaire.',
    },
    local_disk: {
      why: 'Un disque est sur un stockage local et n’est pas répliqué.',
      fix: 'Déplacez-le vers un stockage partagé, ou vers ZFS avec une réplication.',
    },
    no_replica_yet: { why: 'Sa réplication n’a pas encore réussi.', fix: 'Lancez « pvesr status » sur son nœud.' },
    replica_outdated: {
      why: 'Sa réplication est en retard, échoue ou est désactivée. Il démarrerait avec des données périmées.',
      fix: 'Lancez « pvesr status » sur son nœud.',
    },
    local_file: {
      why: 'Une image ISO ou un snippet manque sur le nœud restant.',
      fix: 'Éjectez l’image, ou placez le fichier sur tous les nœuds ou sur un stockage partagé.',
    },
    local_path: {
      why: 'Un dossier ou un périphérique de son nœud manque sur le nœud restant.',
      fix: 'Déplacez les données vers un stockage partagé, ou retirez le périphérique.',
    },
    storage_unavailable: {
      why: 'Un stockage n’est pas autorisé ou pas actif sur le nœud restant.',
      fix: 'Vérifiez-le dans Centre de données > Stockage, et lancez « pvesm status » sur ce nœud.',
    },
    storage_needs_node: {
      why: 'Un stockage est servi par le nœud en panne et n’est donc pas vraiment partagé.',
      fix: 'Servez-le depuis une autre machine, ou répliquez les disques avec ZFS.',
    },
    ceph_without_majority: {
      why: 'Ceph perdrait la majorité de ses moniteurs.',
      fix: 'Ceph a besoin d’au moins trois moniteurs sur des machines différentes.',
    },
    bridge_missing: {
      why: 'Un pont réseau manque sur le nœud restant.',
      fix: 'Créez un pont de ce nom sur tous les nœuds.',
    },
    device_passed_through: {
      why: 'Il utilise un périphérique ou un dossier sans correspondance sur le nœud restant.',
      fix: 'Créez une correspondance pour tous les nœuds dans Centre de données > Resource Mappings, et utilisez-la.',
    },
    too_few_processors: {
      why: 'Il a plus de processeurs que le nœud restant.',
      fix: 'Ramenez ses sockets ou ses cœurs au nombre de ce nœud.',
    },
    cpu_unsupported: {
      why: 'Le nœud restant ne peut pas fournir son type de processeur.',
      fix: 'Choisissez un type plus ancien, ou activez la virtualisation dans le micrologiciel de ce nœud.',
    },
    qemu_too_old: {
      why: 'Sa version de machine est plus récente que QEMU sur le nœud restant.',
      fix: 'Mettez à jour les paquets de ce nœud.',
    },
    setting_unknown: {
      why: 'Umpire ne comprend pas l’un de ses réglages.',
      fix: 'Arrêtez-le, migrez-le vers l’autre nœud et voyez s’il y démarre, puis confirmez-le.',
    },
    storage_unknown: {
      why: 'Umpire ne peut pas dire si un stockage fonctionne sans le nœud en panne.',
      fix: 'Vérifiez-le pendant que ce nœud est éteint, puis confirmez l’invité.',
    },
    path_not_shared: {
      why: 'Il utilise un dossier ou un périphérique qui peut contenir d’autres données sur le nœud restant.',
      fix: 'S’il est le même sur tous les nœuds, ajoutez « shared=1 » à ce réglage.',
    },
    only_marked_shared: {
      why: 'Un stockage est marqué comme partagé, mais chaque nœud a le sien, et le disque manque sur le nœud restant.',
      fix: 'Décochez « Partagé » pour ce stockage, et déplacez le disque vers un stockage partagé, ou vers ZFS avec une réplication.',
    },
    mtu_too_small: {
      why: 'Un pont du nœud restant a un MTU inférieur à celui que demande l’invité.',
      fix: 'Donnez au pont le même MTU sur tous les nœuds, ou retirez le MTU de l’invité.',
    },
    ids_not_allowed: {
      why: 'Le nœud restant n’autorise pas les identifiants que le conteneur utilise.',
      fix: 'Ajoutez sur les autres nœuds les lignes de root de /etc/subuid et /etc/subgid de son nœud.',
    },
    mapped_device_missing: {
      why: 'Un périphérique ou un dossier mappé manque sur le nœud restant.',
      fix: 'Branchez-y un tel périphérique, ou créez-y le dossier.',
    },
    path_may_differ: {
      why: 'Il utilise un dossier ou un périphérique qui peut être différent sur le nœud restant.',
      fix: 'Vérifiez qu’il est le même sur tous les nœuds, puis confirmez l’invité.',
    },
    qemu_server_older: {
      why: 'Le nœud restant a un qemu-server plus ancien, qui ne connaît peut-être pas sa version de machine.',
      fix: 'Mettez à jour les paquets de ce nœud.',
    },
    device_in_use: {
      why: 'D’autres invités peuvent occuper son périphérique sur le nœud restant.',
      fix: 'Ajoutez-y d’autres périphériques à la correspondance.',
    },
    ha_unknown: {
      why: 'Umpire ne comprend pas son état ou ses règles HA.',
      fix: 'Cherchez des erreurs dans Centre de données > HA.',
    },
    target_decides: {
      why: 'Il ne démarrerait que sur certains des nœuds que la HA peut choisir.',
      fix: 'Limitez-le à ces nœuds avec une règle HA.',
    },
    node_unmeasured: { why: 'Le nœud restant n’a pas indiqué sa capacité.', fix: 'Vérifiez pvestatd sur ce nœud.' },
    quorum_unknown: { why: 'On ne sait pas si le cluster garderait son quorum.', fix: 'Regardez d’abord la voix.' },
    evidence_outdated: {
      why: 'Les nœuds n’ont pas été lus depuis 15 minutes.',
      fix: 'Assurez-vous qu’Umpire atteint tous les nœuds.',
    },
  },
} as const;
