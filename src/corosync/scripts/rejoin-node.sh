# shellcheck shell=sh
# Starts a corosync that has exited because its configuration was outdated, now that the file is current. Then starts the device, if a boot
# would. Never stops a corosync that runs. Arguments: CONFIG-VERSION
has_joined() {
  case $(timeout -s KILL 5 corosync-cmapctl -g totem.config_version 2>/dev/null) in *" = $1") ;; *) return 1 ;; esac
  [ "$(timeout -s KILL 5 corosync-cmapctl runtime.members. | grep -c '= joined$')" -gt 1 ] || return
  # pmxcfs catches up some seconds after corosync.
  [ ! -e /etc/pve/corosync.conf ] || cmp -s /etc/pve/corosync.conf /etc/corosync/corosync.conf
}

read -r up _ </proc/uptime
deadline=$((${up%%.*} + 60))
until has_joined "$1"; do
  read -r up _ </proc/uptime
  [ "${up%%.*}" -lt "$deadline" ] || refuse config_not_running "corosync has not joined the cluster with configuration version $1"
  # Checked each time: it may be running once more with the old file.
  if [ -n "$(version_exit)" ]; then
    systemctl reset-failed corosync.service
    systemctl start corosync.service
  fi
  sleep 0.5
done

systemctl -q is-enabled corosync-qdevice.service 2>/dev/null && corosync-cmapctl -g quorum.device.model >/dev/null 2>&1 || exit 0
systemctl reset-failed corosync-qdevice.service
# The node is back either way, and its vote shows whether the device works.
systemctl start corosync-qdevice.service || true
