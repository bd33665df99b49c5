# shellcheck shell=sh
# Removes everything that prepare-device.sh and umpire-device have left, once the cluster has no device.
drop_ins=/etc/systemd/system/corosync-qdevice.service.d
if [ -e "$drop_ins/umpire-device.conf" ]; then
  rm -f "$drop_ins/umpire-device.conf"
  rmdir "$drop_ins" 2>/dev/null
  systemctl daemon-reload
fi
rm -f /usr/local/sbin/umpire-device /run/umpire-device.lock /etc/corosync/qdevice/umpire-*
