export const DE_GUESTS = {
  figures: {
    guestsExposed: 'Stimme in Ordnung, Gäste ungeschützt',
    guestsConfirmed: 'Von einer Person bestätigte Gäste',
  },
  columns: { guest: 'Gast', guests: 'Gäste', protectedGuests: 'Geschützt' },
  clusters: {
    title: 'Cluster, deren Gäste nicht sicher neu starten',
    about:
      'Ihre Stimme ist in Ordnung, aber nicht alle Gäste würden nach dem Ausfall eines Knotens sicher neu starten.',
    empty: 'Keiner. In jedem Proxmox-VE-Cluster mit intakter Stimme würden alle benötigten Gäste neu starten.',
  },
  guests: { title: 'Ungeschützte Gäste', about: 'Jeder mit dem ersten seiner Gründe.', empty: 'Keiner.' },
  verdicts: { exposed: 'nicht alle geschützt', unknown: 'nicht bestätigt' },
  outcomes: {
    restarts: 'startet neu',
    restarts_from_copy: 'startet aus einer Kopie',
    by_hand: 'kann von Hand gestartet werden',
    unknown: 'unbekannt',
    stays_down: 'bleibt aus',
  },
  reasons: {
    no_quorum: {
      why: 'Der Cluster würde sein Quorum verlieren.',
      fix: 'Holen Sie zuerst den fehlenden Knoten oder die fehlende Stimme zurück.',
    },
    not_under_ha: { why: 'Er steht nicht unter HA.', fix: 'Fügen Sie ihn unter Rechenzentrum > HA hinzu.' },
    ha_error: {
      why: 'HA konnte ihn schon jetzt nicht starten.',
      fix: 'Beheben Sie die Ursache, und setzen Sie seinen HA-Zustand auf „disabled“ und dann auf „started“.',
    },
    ha_disarmed: { why: 'HA ist ausgesetzt.', fix: 'Führen Sie auf einem Knoten „ha-manager crm-command arm-ha“ aus.' },
    ha_frozen: {
      why: 'Er ist im HA-Zustand „freeze“.',
      fix: 'Prüfen Sie, warum pve-ha-lrm auf seinem Knoten nicht zurückgekehrt ist.',
    },
    ha_not_running: {
      why: 'Die HA-Dienste laufen nicht.',
      fix: 'Aktivieren und starten Sie pve-ha-crm und pve-ha-lrm auf allen Knoten.',
    },
    node_in_maintenance: {
      why: 'Der verbleibende Knoten ist im Wartungsmodus.',
      fix: 'Führen Sie für diesen Knoten „ha-manager crm-command node-maintenance disable“ aus.',
    },
    restricted_to_node: {
      why: 'Eine HA-Regel oder -Gruppe erlaubt ihn auf keinem der verbleibenden Knoten.',
      fix: 'Nehmen Sie den anderen Knoten in die Regel auf, oder machen Sie sie nicht strikt.',
    },
    kept_apart: {
      why: 'Eine HA-Regel trennt ihn von einem Gast auf dem verbleibenden Knoten.',
      fix: 'Ersetzen Sie die Regel durch nicht strikte Knotenregeln, oder markieren Sie den Gast als nicht benötigt.',
    },
    local_disk: {
      why: 'Eine Festplatte liegt auf lokalem Speicher und wird nicht repliziert.',
      fix: 'Verschieben Sie sie auf gemeinsamen Speicher oder auf ZFS mit Replikation.',
    },
    no_replica_yet: {
      why: 'Seine Replikation ist noch nie gelungen.',
      fix: 'Führen Sie auf seinem Knoten „pvesr status“ aus.',
    },
    replica_outdated: {
      why: 'Seine Replikation ist verspätet, scheitert oder ist abgeschaltet. Er würde mit veralteten Daten starten.',
      fix: 'Führen Sie auf seinem Knoten „pvesr status“ aus.',
    },
    local_file: {
      why: 'Ein ISO-Abbild oder Snippet fehlt auf dem verbleibenden Knoten.',
      fix: 'Werfen Sie das Abbild aus, oder legen Sie die Datei auf alle Knoten oder auf gemeinsamen Speicher.',
    },
    local_path: {
      why: 'Ein Ordner oder Gerät seines Knotens fehlt auf dem verbleibenden Knoten.',
      fix: 'Verschieben Sie die Daten auf gemeinsamen Speicher, oder entfernen Sie das Gerät.',
    },
    storage_unavailable: {
      why: 'Ein Speicher ist auf dem verbleibenden Knoten nicht freigegeben oder nicht aktiv.',
      fix: 'Prüfen Sie ihn unter Rechenzentrum > Storage, und führen Sie dort „pvesm status“ aus.',
    },
    storage_needs_node: {
      why: 'Ein Speicher wird vom ausgefallenen Knoten bereitgestellt und ist daher nicht wirklich gemeinsam.',
      fix: 'Stellen Sie ihn von einer anderen Maschine bereit, oder replizieren Sie die Festplatten mit ZFS.',
    },
    ceph_without_majority: {
      why: 'Ceph würde die Mehrheit seiner Monitore verlieren.',
      fix: 'Ceph braucht mindestens drei Monitore auf verschiedenen Maschinen.',
    },
    bridge_missing: {
      why: 'Eine Bridge fehlt auf dem verbleibenden Knoten.',
      fix: 'Legen Sie auf allen Knoten eine Bridge dieses Namens an.',
    },
    device_passed_through: {
      why: 'Er nutzt ein Gerät oder einen Ordner ohne Zuordnung auf dem verbleibenden Knoten.',
      fix: 'Legen Sie unter Rechenzentrum > Resource Mappings eine Zuordnung für alle Knoten an, und nutzen Sie diese.',
    },
    too_few_processors: {
      why: 'Er hat mehr Prozessoren als der verbleibende Knoten.',
      fix: 'Senken Sie seine Sockel oder Kerne auf die Zahl dieses Knotens.',
    },
    cpu_unsupported: {
      why: 'Der verbleibende Knoten kann seinen Prozessortyp nicht bereitstellen.',
      fix: 'Wählen Sie einen älteren Typ, oder schalten Sie in der Firmware dieses Knotens die Virtualisierung ein.',
    },
    qemu_too_old: {
      why: 'Seine Maschinenversion ist neuer als QEMU auf dem verbleibenden Knoten.',
      fix: 'Aktualisieren Sie die Pakete dieses Knotens.',
    },
    setting_unknown: {
      why: 'Umpire versteht eine seiner Einstellungen nicht.',
      fix: 'Fahren Sie ihn herunter, migrieren Sie ihn auf den anderen Knoten, und prüfen Sie, ob er dort startet. Bestätigen Sie ihn dann.',
    },
    storage_unknown: {
      why: 'Umpire kann nicht sagen, ob ein Speicher ohne den ausgefallenen Knoten arbeitet.',
      fix: 'Prüfen Sie ihn, während dieser Knoten abgeschaltet ist. Bestätigen Sie dann den Gast.',
    },
    path_not_shared: {
      why: 'Er nutzt einen Ordner oder ein Gerät, das auf dem verbleibenden Knoten andere Daten enthalten kann.',
      fix: 'Ist es auf allen Knoten dasselbe, ergänzen Sie die Einstellung um „shared=1“.',
    },
    only_marked_shared: {
      why: 'Ein Speicher ist als verteilt markiert, aber jeder Knoten hat seinen eigenen, und dem verbleibenden fehlt die Disk.',
      fix: 'Entfernen Sie bei diesem Speicher den Haken „Verteilt“, und verschieben Sie die Disk auf gemeinsamen Speicher oder auf ZFS mit Replikation.',
    },
    mtu_too_small: {
      why: 'Eine Bridge des verbleibenden Knotens hat eine kleinere MTU, als der Gast verlangt.',
      fix: 'Geben Sie der Bridge auf allen Knoten dieselbe MTU, oder entfernen Sie die MTU beim Gast.',
    },
    ids_not_allowed: {
      why: 'Der verbleibende Knoten erlaubt die IDs nicht, die der Container abbildet.',
      fix: 'Übernehmen Sie die Zeilen für root aus /etc/subuid und /etc/subgid seines Knotens auf die anderen Knoten.',
    },
    mapped_device_missing: {
      why: 'Ein zugeordnetes Gerät oder ein zugeordneter Ordner fehlt auf dem verbleibenden Knoten.',
      fix: 'Schließen Sie dort ein solches Gerät an, oder legen Sie dort den Ordner an.',
    },
    path_may_differ: {
      why: 'Er nutzt einen Ordner oder ein Gerät, das auf dem verbleibenden Knoten ein anderes sein kann.',
      fix: 'Prüfen Sie, ob es auf allen Knoten dasselbe ist. Bestätigen Sie dann den Gast.',
    },
    qemu_server_older: {
      why: 'Der verbleibende Knoten hat einen älteren qemu-server, der seine Maschinenversion vielleicht nicht kennt.',
      fix: 'Aktualisieren Sie die Pakete dieses Knotens.',
    },
    device_in_use: {
      why: 'Andere Gäste können sein zugeordnetes Gerät auf dem verbleibenden Knoten belegen.',
      fix: 'Ordnen Sie dort weitere Geräte zu.',
    },
    ha_unknown: {
      why: 'Umpire versteht seinen HA-Zustand oder seine HA-Regeln nicht.',
      fix: 'Suchen Sie unter Rechenzentrum > HA nach Fehlern.',
    },
    target_decides: {
      why: 'Er würde nur auf einigen der Knoten starten, die HA wählen kann.',
      fix: 'Beschränken Sie ihn mit einer HA-Regel auf diese Knoten.',
    },
    node_unmeasured: {
      why: 'Der verbleibende Knoten hat seine Kapazität nicht gemeldet.',
      fix: 'Prüfen Sie pvestatd auf diesem Knoten.',
    },
    quorum_unknown: {
      why: 'Es ist unbekannt, ob der Cluster sein Quorum behalten würde.',
      fix: 'Sehen Sie zuerst nach der Stimme.',
    },
    evidence_outdated: {
      why: 'Die Knoten wurden in den letzten 15 Minuten nicht gelesen.',
      fix: 'Stellen Sie sicher, dass Umpire alle Knoten erreicht.',
    },
  },
} as const;
