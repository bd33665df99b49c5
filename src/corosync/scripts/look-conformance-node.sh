# shellcheck shell=sh
# Gathers conformance facts about a node that has the device. Changes nothing. Arguments: NONCE (see report.sh).
database=/etc/corosync/qdevice/net/nssdb
# Octal mode and path of the private key, wherever the link to the database leads.
modes() { stat -L -c '%a %n' "$database" "$database/key4.db"; }
section clock date +%s%N
section machine machine
section addresses ip -o addr show scope global
section packages packages corosync corosync-qdevice
section config base64 -w0 /etc/corosync/corosync.conf
section cmap running_settings quorum. nodelist. totem. logging. system. nozzle.
section runningVersion corosync-cmapctl totem.config_version totem.cluster_name
section side test -e /etc/corosync/qdevice/umpire-side
section modes modes
section boot boot_obstacles corosync-qdevice.service corosync.service
section needs node_needs "$database"
section corosyncNeeds corosync_needs
section keyDigest key_digest
section support support_state
section sbd sbd_state
if is_proxmox; then
  section pveStopped pve_cluster_is_stopped
  section pveConfig base64 -w0 /etc/pve/corosync.conf
fi
if [ -d /etc/pve/nodes ]; then
  section guests guests
  section routers router_guests
fi
