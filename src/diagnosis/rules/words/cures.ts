import type { CheckCode } from '../../../kernel/findings/conformance.ts';
import type { Language } from '../../../kernel/language.ts';

type Cure = Readonly<Record<Language, string>>;

const RESTORE_QNETD: Cure = {
  en: 'Restore the unit and the options of qnetd, and restart it once that is safe.',
  de: 'Stellen Sie Unit und Optionen von qnetd wieder her, und starten Sie ihn neu, sobald das sicher ist.',
  fr: 'Rétablissez l’unité et les options de qnetd, et redémarrez-le dès que c’est sans risque.',
};
const ROTATE: Cure = {
  en: 'Renew the certificates.',
  de: 'Erneuern Sie die Zertifikate.',
  fr: 'Renouvelez les certificats.',
};
const RECONCILE: Cure = {
  en: 'Reconcile the cluster.',
  de: 'Gleichen Sie den Cluster ab.',
  fr: 'Réconciliez le cluster.',
};
const DELETE_CERTIFICATE: Cure = {
  en: 'Find out who added the certificate, then delete it.',
  de: 'Klären Sie, wer das Zertifikat hinzugefügt hat, und löschen Sie es dann.',
  fr: 'Cherchez qui a ajouté le certificat, puis supprimez-le.',
};
const TEST_AGAIN: Cure = {
  en: 'Correct what made the test fail, then repeat it.',
  de: 'Beheben Sie, woran der Test gescheitert ist, und wiederholen Sie ihn.',
  fr: 'Corrigez la cause de l’échec du test, puis relancez-le.',
};
const UPDATE_FILES: Cure = {
  en: 'Test the arbiter, which updates its files.',
  de: 'Testen Sie den Arbiter. Das aktualisiert seine Dateien.',
  fr: 'Testez l’arbitre, ce qui met ses fichiers à jour.',
};
const FIND_CLIENTS: Cure = {
  en: 'Find out who runs these clients, and lock out those that are not nodes.',
  de: 'Klären Sie, wer diese Clients betreibt, und sperren Sie alle aus, die keine Knoten sind.',
  fr: 'Cherchez à qui sont ces clients, et excluez ceux qui ne sont pas des nœuds.',
};
const UPGRADE_NODES: Cure = {
  en: 'Upgrade corosync-qdevice on one node after another.',
  de: 'Aktualisieren Sie corosync-qdevice auf einem Knoten nach dem anderen.',
  fr: 'Mettez à jour corosync-qdevice, un nœud après l’autre.',
};

/** The remedies of the catalogue, short enough for a message. The result of a check has the details. */
export const CURES: Readonly<Record<CheckCode, Cure>> = {
  tls_demanded: RESTORE_QNETD,
  client_certificates_demanded: RESTORE_QNETD,
  process_unprivileged: RESTORE_QNETD,
  trust_restorable: ROTATE,
  server_certificate_valid: ROTATE,
  client_certificate_valid: ROTATE,
  database_ours: DELETE_CERTIFICATE,
  no_stock_certificate: DELETE_CERTIFICATE,
  no_foreign_ca: DELETE_CERTIFICATE,
  split_decided: TEST_AGAIN,
  standby_ready: TEST_AGAIN,
  standby_copy_ready: TEST_AGAIN,
  boot_guard_current: UPDATE_FILES,
  rules_come_back: UPDATE_FILES,
  clients_verified: FIND_CLIENTS,
  clients_known: FIND_CLIENTS,
  qdevice_version: UPGRADE_NODES,
  qdevice_versions_alike: UPGRADE_NODES,
  tls_in_config: RECONCILE,
  tls_in_corosync: RECONCILE,
  device_points_at_instance: RECONCILE,
  device_as_counted: RECONCILE,
  device_restarts: RECONCILE,
  vote_without_dns: RECONCILE,
  can_run_alone: RECONCILE,
  support_files_current: RECONCILE,
  device_starts_at_boot: {
    en: 'Reconcile the cluster, unless the check says what to correct by hand. Until then, do not reboot that node.',
    de: 'Gleichen Sie den Cluster ab, sofern die Prüfung nicht nennt, was von Hand zu korrigieren ist. Starten Sie diesen Knoten bis dahin nicht neu.',
    fr: 'Réconciliez le cluster, sauf si le contrôle indique quoi corriger à la main. D’ici là, ne redémarrez pas ce nœud.',
  },
  qnetd_starts_at_boot: {
    en: 'Prepare that qnetd again, unless the check says what to correct by hand. Until then, do not reboot the arbiter.',
    de: 'Bereiten Sie diesen qnetd erneut vor, sofern die Prüfung nicht nennt, was von Hand zu korrigieren ist. Starten Sie den Arbiter bis dahin nicht neu.',
    fr: 'Préparez de nouveau ce qnetd, sauf si le contrôle indique quoi corriger à la main. D’ici là, ne redémarrez pas l’arbitre.',
  },
  room_left: {
    en: 'Raise the LimitNOFILE of that qnetd, or move clusters to another.',
    de: 'Erhöhen Sie LimitNOFILE dieses qnetd, oder ziehen Sie Cluster zu einem anderen um.',
    fr: 'Augmentez le LimitNOFILE de ce qnetd, ou déplacez des clusters vers un autre.',
  },
  runs_steadily: {
    en: 'Find the cause in the journal of qnetd, and fix it.',
    de: 'Suchen Sie die Ursache im Journal von qnetd, und beheben Sie sie.',
    fr: 'Cherchez la cause dans le journal de qnetd, et corrigez-la.',
  },
  old_hosts_harmless: {
    en: 'Keep the former host switched off until no cluster trusts it.',
    de: 'Lassen Sie den früheren Host ausgeschaltet, bis ihm kein Cluster mehr vertraut.',
    fr: 'Laissez l’ancien hôte éteint tant qu’un cluster lui fait confiance.',
  },
  revocations_in_force: {
    en: 'End any change freeze and the open job of that qnetd. Umpire then revokes the certificates again.',
    de: 'Beenden Sie eine Änderungssperre und den offenen Auftrag dieses qnetd. Umpire widerruft die Zertifikate dann erneut.',
    fr: 'Levez le gel des modifications et terminez la tâche ouverte de ce qnetd. Umpire révoquera de nouveau les certificats.',
  },
  firewall_addresses_fixed: {
    en: 'Declare the address fixed, or switch the firewall off.',
    de: 'Erklären Sie die Adresse für fest, oder schalten Sie die Firewall aus.',
    fr: 'Déclarez l’adresse fixe, ou désactivez le pare-feu.',
  },
  port_open_to_nodes_only: {
    en: 'Set the firewall up again.',
    de: 'Richten Sie die Firewall neu ein.',
    fr: 'Reconfigurez le pare-feu.',
  },
  redirect_loaded: {
    en: 'Load the recorded redirect again.',
    de: 'Laden Sie die verzeichnete Umleitung erneut.',
    fr: 'Rechargez la redirection enregistrée.',
  },
  no_customer_key: {
    en: 'Delete the key from authorized_keys on the arbiter, and check what else was left there.',
    de: 'Löschen Sie den Schlüssel aus authorized_keys auf dem Arbiter, und prüfen Sie, was dort sonst hinterlassen wurde.',
    fr: 'Supprimez la clé de authorized_keys sur l’arbitre, et vérifiez ce qui a pu y être laissé d’autre.',
  },
  no_other_qnetd: {
    en: 'Check whom the other qnetd serves, then stop it.',
    de: 'Prüfen Sie, wen der andere qnetd bedient, und stoppen Sie ihn dann.',
    fr: 'Vérifiez qui utilise l’autre qnetd, puis arrêtez-le.',
  },
  qnetd_version: {
    en: 'Upgrade corosync-qnetd once its restart is safe.',
    de: 'Aktualisieren Sie corosync-qnetd, sobald sein Neustart sicher ist.',
    fr: 'Mettez à jour corosync-qnetd dès que son redémarrage est sans risque.',
  },
  clock_right: {
    en: 'Switch on NTP on that host, and restart nothing until its clock is right.',
    de: 'Schalten Sie auf diesem Host NTP ein, und starten Sie nichts neu, bis seine Uhr richtig geht.',
    fr: 'Activez NTP sur cet hôte, et ne redémarrez rien tant que son horloge n’est pas à l’heure.',
  },
  key_file_private: {
    en: 'Correct the permissions of the key, then renew the certificates.',
    de: 'Korrigieren Sie die Rechte des Schlüssels, und erneuern Sie dann die Zertifikate.',
    fr: 'Corrigez les droits de la clé, puis renouvelez les certificats.',
  },
  key_opens_no_shell: {
    en: 'Restrict the cluster again, and delete any other key of Umpire on the node.',
    de: 'Schränken Sie den Cluster erneut ein, und löschen Sie jeden anderen Schlüssel von Umpire auf dem Knoten.',
    fr: 'Restreignez de nouveau le cluster, et supprimez toute autre clé d’Umpire sur le nœud.',
  },
  gate_as_recorded: {
    en: 'Find out who has changed them, then restore them.',
    de: 'Klären Sie, wer sie geändert hat, und stellen Sie sie dann wieder her.',
    fr: 'Cherchez qui les a modifiés, puis rétablissez-les.',
  },
  sshd_respects_gate: {
    en: 'Correct the settings of sshd for Umpire’s user, and reload sshd.',
    de: 'Korrigieren Sie die Einstellungen von sshd für den Benutzer von Umpire, und laden Sie sshd neu.',
    fr: 'Corrigez les réglages de sshd pour l’utilisateur d’Umpire, et rechargez sshd.',
  },
  tunnel_keys_only: {
    en: 'Let sshd accept only keys from the node’s own addresses.',
    de: 'Lassen Sie sshd von den eigenen Adressen des Knotens nur Schlüssel annehmen.',
    fr: 'Faites en sorte que sshd n’accepte que des clés depuis les adresses du nœud lui-même.',
  },
  arbiter_apart: {
    en: 'Move the cluster to an arbiter on another machine.',
    de: 'Ziehen Sie den Cluster zu einem Arbiter auf einer anderen Maschine um.',
    fr: 'Déplacez le cluster vers un arbitre sur une autre machine.',
  },
  can_reconnect: {
    en: 'Open the port of qnetd in every firewall on the way, and restart nothing until then.',
    de: 'Öffnen Sie den Port von qnetd in jeder Firewall auf dem Weg, und starten Sie bis dahin nichts neu.',
    fr: 'Ouvrez le port de qnetd dans chaque pare-feu sur le chemin, et ne redémarrez rien d’ici là.',
  },
  router_apart: {
    en: 'Route the vote through a device outside the cluster.',
    de: 'Leiten Sie die Stimme über ein Gerät außerhalb des Clusters.',
    fr: 'Faites passer la voix par un équipement extérieur au cluster.',
  },
  corosync_keys_alike: {
    en: 'Restart nothing. Copy the key that corosync is using to the nodes that have another.',
    de: 'Starten Sie nichts neu. Kopieren Sie den Schlüssel, den corosync verwendet, auf die Knoten, die einen anderen haben.',
    fr: 'Ne redémarrez rien. Copiez la clé que corosync utilise sur les nœuds qui en ont une autre.',
  },
  sbd_survives_disk_outage: {
    en: 'Raise the timeouts on the disk of sbd, or a short outage of that disk resets every node.',
    de: 'Erhöhen Sie die Timeouts auf der Platte von sbd, sonst setzt ein kurzer Ausfall dieser Platte alle Knoten zurück.',
    fr: 'Augmentez les délais sur le disque de sbd, sinon une brève panne de ce disque réinitialise tous les nœuds.',
  },
  sbd_outlasts_device: {
    en: 'Raise the watchdog timeout of sbd.',
    de: 'Erhöhen Sie das Watchdog-Timeout von sbd.',
    fr: 'Augmentez le délai du watchdog de sbd.',
  },
};

/** For when the cure of a check does not apply. */
export const OTHER_CURES = {
  file: {
    en: 'Do not reload or restart corosync yet: corosync.conf is not what it runs, and the vote could be lost. Give all nodes the same file, with the quorum device in it, and reload only then.',
    de: 'Laden oder starten Sie corosync noch nicht neu: corosync.conf weicht von dem ab, was läuft, und die Stimme könnte verloren gehen. Geben Sie allen Knoten dieselbe Datei mit dem Quorum-Device, und laden Sie erst dann neu.',
    fr: 'Ne rechargez ni ne redémarrez corosync pour l’instant : corosync.conf diffère de ce qui tourne, et la voix pourrait être perdue. Donnez à tous les nœuds le même fichier, avec le dispositif de quorum, et rechargez seulement ensuite.',
  },
  replaced: {
    en: 'Do not reload or restart corosync: the vote would be lost. Reconcile the cluster, which writes the device back. Then correct the tool that replaced the file.',
    de: 'Laden oder starten Sie corosync nicht neu: Die Stimme ginge verloren. Gleichen Sie den Cluster ab, das schreibt das Device zurück. Korrigieren Sie dann das Werkzeug, das die Datei ersetzt hat.',
    fr: 'Ne rechargez ni ne redémarrez corosync : la voix serait perdue. Réconciliez le cluster, ce qui réécrit le dispositif. Corrigez ensuite l’outil qui a remplacé le fichier.',
  },
  altered: {
    en: 'Do not reload or restart corosync: the vote would be lost. Undo the other changes in the file, which the findings name. Then reconcile the cluster.',
    de: 'Laden oder starten Sie corosync nicht neu: Die Stimme ginge verloren. Nehmen Sie die anderen Änderungen der Datei zurück, die in den Befunden stehen. Gleichen Sie dann den Cluster ab.',
    fr: 'Ne rechargez ni ne redémarrez corosync : la voix serait perdue. Supprimez les autres écarts du fichier, indiqués dans les constats. Réconciliez ensuite le cluster.',
  },
  uncheckable: {
    en: 'Find out what prevents the check, and correct that.',
    de: 'Klären Sie, was die Prüfung verhindert, und beheben Sie das.',
    fr: 'Cherchez ce qui empêche le contrôle, et corrigez-le.',
  },
  unnamed: {
    en: 'Fix the failed checks, one after another. Each finding says how.',
    de: 'Beheben Sie die fehlgeschlagenen Prüfungen nacheinander. Jeder Befund sagt, wie.',
    fr: 'Corrigez les contrôles en échec, l’un après l’autre. Chaque constat indique comment.',
  },
} satisfies Record<string, Cure>;
