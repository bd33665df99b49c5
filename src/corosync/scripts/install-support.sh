# shellcheck shell=sh disable=SC2154
# Installs the support files, and starts the supervisor. The device is neither started nor stopped. Payload: the files.

# Arguments: UNIT-FILE LINK
link_unit() {
  mkdir -p "${2%/*}"
  ln -sf "$1" "$2" || refuse support_not_installed "$2 cannot be created"
  sync "${2%/*}" /etc/systemd/system
}

had_supervisor=no
[ ! -e "$supervisor_unit" ] && [ ! -d /run/umpire-supervisor ] || had_supervisor=yes
install_file support_not_installed "$alone_command" 755 "$PAYLOAD_ALONE"
install_file support_not_installed "$supervisor" 755 "$PAYLOAD_SUPERVISOR"
install_file support_not_installed "$supervisor_unit" 644 "$PAYLOAD_UNIT"
install_file support_not_installed "$stop_order_unit" 644 "$PAYLOAD_STOP_ORDER"
install_file support_not_installed "$ha_wait_unit" 644 "$PAYLOAD_HA_WAIT"
install_file support_not_installed "$vpn_order_unit" 644 "$PAYLOAD_VPN_ORDER"
for drop_in in $vpn_drop_ins; do install_file support_not_installed "$drop_in" 644 "$PAYLOAD_VPN_DROP_IN"; done
install_file support_not_installed "$supervisor_drop_in" 644 "$PAYLOAD_DROP_IN"
link_unit "$supervisor_unit" "$supervisor_link"
link_unit "$ha_wait_unit" "$ha_wait_link"
systemctl daemon-reload
"$supervisor" after-install
# A supervisor that runs may be an older one. It requires corosync, which this must never start.
if [ "$had_supervisor" = yes ]; then
  systemctl stop umpire-supervisor.service
  systemctl reset-failed umpire-supervisor.service 2>/dev/null
fi
systemctl -q is-active corosync.service || exit 0
systemctl start --job-mode=ignore-dependencies umpire-vpn-order.service ||
  refuse support_not_installed 'systemctl start umpire-vpn-order failed'
systemctl start --job-mode=ignore-requirements umpire-supervisor.service umpire-stop-order.service ||
  refuse support_not_installed 'systemctl start umpire-supervisor failed'
