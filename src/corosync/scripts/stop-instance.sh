# shellcheck shell=sh disable=SC2154
# Undoes start-instance.sh if no client is connected. Arguments: PORT [keep-setup], to stop it and nothing more
qnetd_instance "$1"
clients=$(qnetd_count)
[ "${clients:-0}" -eq 0 ] || refuse qnetd_in_use "$clients clients are connected to the qnetd on port $1"
template=/etc/systemd/system/umpire-qnetd@.service
mark=/var/lib/umpire/stock-qnetd
[ "${2:-}" = keep-setup ] || rm -f "/etc/systemd/system/multi-user.target.wants/$qnetd_unit"
if [ -e "$template" ]; then
  systemctl stop "$qnetd_unit" 2>/dev/null || true
  ! systemctl -q is-active "$qnetd_unit" || refuse qnetd_not_stopped "systemctl stop $qnetd_unit failed"
  systemctl reset-failed "$qnetd_unit" 2>/dev/null || true
fi
rm -f "/run/umpire/$qnetd_meant"
[ "${2:-}" != keep-setup ] || exit 0
# With the last instance, remove the template and restore Debian's own service.
for other in /etc/systemd/system/multi-user.target.wants/umpire-qnetd@*.service; do
  [ ! -L "$other" ] || exit 0
done
if [ -e "$template" ]; then
  rm -f "$template"
  systemctl daemon-reload
fi
drop_guard
[ -e "$mark" ] || exit 0
read -r enabled active <"$mark"
stock=corosync-qnetd.service
if [ -e "/lib/systemd/system/$stock" ]; then
  [ "$enabled" = no ] || ln -sf "/lib/systemd/system/$stock" "/etc/systemd/system/multi-user.target.wants/$stock"
  [ "$active" = no ] || systemctl start "$stock" || true
fi
rm -f "$mark"
rmdir "$(dirname "$mark")" 2>/dev/null || true
