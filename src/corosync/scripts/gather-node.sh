# shellcheck shell=sh
# Everything that decides whether this node may be changed. Changes nothing. Arguments: NONCE INSTALLATION [ARBITER] (see report.sh).
files() {
  for path in /etc/corosync/qdevice/net/nssdb/cert9.db /etc/corosync/qdevice/net/nssdb/cert8.db \
    /etc/corosync/qdevice/net/nssdb /etc/corosync/corosync.conf.new /etc/pve/corosync.conf.new; do
    if [ -e "$path" ] || [ -L "$path" ]; then echo "$path"; fi
  done
  for path in /etc/corosync/qdevice/net/nssdb.umpire-* /etc/corosync/.corosync.conf.sw? /etc/pve/.corosync.conf.sw? \
    /etc/corosync/qdevice/umpire-hold /etc/corosync/qdevice/umpire-side; do
    if [ -e "$path" ]; then echo "$path"; fi
  done
}
units() {
  systemctl show -p Id,ActiveState,SubState,UnitFileState corosync.service corosync-qdevice.service
  # `show` misses links that were added or removed without telling systemd. This reads the disk, and the last value counts.
  printf 'UnitFileState=%s\n' "$(systemctl is-enabled corosync-qdevice.service 2>/dev/null)"
}
# Needed to test a certificate against qnetd without the device (try-certificate.sh).
means() { command -v tstclnt && command -v perl; }
# Without quorum, pmxcfs only takes the write permission out of the mode, which `test -w` ignores for root.
is_writable() { [ -w "$1" ] && [ -n "$(find "$1" -perm -u+w)" ]; }
section user id -u
section clock date +%s%N
section machine machine
section addresses ip -o addr show scope global
section packages packages corosync corosync-qdevice corosync-qnetd libnss3-tools curl
section units units
section unitNeeds unit_needs corosync-qdevice.service
section config base64 -w0 /etc/corosync/corosync.conf
section runningVersion corosync-cmapctl totem.config_version totem.cluster_name nodelist.
section quorum corosync-quorumtool -s
# shellcheck disable=SC2154
case $code in 0 | 2)
  section voteSettings vote_settings
  section cmap running_settings quorum. nodelist. totem. logging. nozzle.
  ;;
esac
corosync_has_lasted || has_all_members || section versionExit version_exit
# A device that qnetd refuses sleeps for up to 4.5 s before each new attempt, and does not answer meanwhile (qdevice-model-net.c).
# The watchdog could take that for a hang, and so block the rotation that repairs it.
section device timeout -s KILL 7 corosync-qdevice-tool -sv
if device_waits; then section wait device_wait; fi
section files files
section database nss_database /etc/corosync/qdevice/net/nssdb
section means means
section support support_state
section sbd sbd_state
section pacemaker pacemaker_state
section space df -P -k /etc/corosync /var/lib
if is_proxmox; then
  section pveStopped pve_cluster_is_stopped
  section haManager ha_status /etc/pve/ha/manager_status
  section haNode ha_status "/etc/pve/nodes/$(hostname -s)/lrm_status"
  section haPackage packages pve-ha-manager
  section pveConfig base64 -w0 /etc/pve/corosync.conf
  section pveWritable is_writable /etc/pve/corosync.conf
fi
if [ -d /etc/pve/nodes ]; then
  section guests guests
  section routers router_guests "${2:-}"
fi
