# shellcheck shell=sh disable=SC2154
# Installs the support files, and starts the supervisor. The device is neither started nor stopped. Payload: the files.
had_supervisor=no
[ ! -e "$supervisor_unit" ] && [ ! -d /run/umpire-supervisor ] || had_supervisor=yes
install_file support_not_installed "$alone_command" 755 "$PAYLOAD_ALONE"
install_file support_not_installed "$supervisor" 755 "$PAYLOAD_SUPERVISOR"
install_file support_not_installed "$supervisor_unit" 644 "$PAYLOAD_UNIT"
install_file support_not_installed "$stop_order_unit" 644 "$PAYLOAD_STOP_ORDER"
install_file support_not_installed "$supervisor_drop_in" 644 "$PAYLOAD_DROP_IN"
mkdir -p "${supervisor_link%/*}"
ln -sf "$supervisor_unit" "$supervisor_link" || refuse support_not_installed "$supervisor_link cannot be created"
sync "${supervisor_link%/*}" /etc/systemd/system
systemctl daemon-reload
"$supervisor" after-install
# A supervisor that runs may be an older one. It requires corosync, which this must never start.
if [ "$had_supervisor" = yes ]; then
  systemctl stop umpire-supervisor.service
  systemctl reset-failed umpire-supervisor.service 2>/dev/null
fi
! systemctl -q is-active corosync.service ||
  systemctl start --job-mode=ignore-requirements umpire-supervisor.service umpire-stop-order.service ||
  refuse support_not_installed 'systemctl start umpire-supervisor failed'
