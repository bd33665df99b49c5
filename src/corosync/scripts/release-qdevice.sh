# shellcheck shell=sh
# Undoes hold-qdevice.sh.
dir=/run/systemd/system/corosync-qdevice.service.d
[ -e "$dir/umpire-hold.conf" ] || exit 0
rm -f "$dir/umpire-hold.conf"
rmdir "$dir" 2>/dev/null || true
systemctl daemon-reload || refuse qdevice_not_held 'systemctl daemon-reload failed'
