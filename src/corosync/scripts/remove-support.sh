# shellcheck shell=sh disable=SC2154
# Removes the support files and everything that they have stored. A device that runs keeps running.
if [ -e "$supervisor_unit" ] || [ -e "$supervisor_drop_in" ] || [ -e "$stop_order_unit" ]; then
  systemctl stop umpire-supervisor.service umpire-stop-order.service umpire-vpn-order.service umpire-ha-wait.service 2>/dev/null
  systemctl reset-failed umpire-supervisor.service 2>/dev/null
  # shellcheck disable=SC2086 # one word a file
  rm -f $vpn_drop_ins "$vpn_order_unit" "$ha_wait_link" "$ha_wait_unit"
  rm -f "$supervisor_link" "$supervisor_unit" "$supervisor_drop_in" "$stop_order_unit"
  systemctl daemon-reload
fi
for file in "$supervisor_link" "$supervisor_drop_in" "$ha_wait_link" $vpn_drop_ins; do rmdir "${file%/*}" 2>/dev/null; done
rm -f "$supervisor" "$alone_command" "$supervisor.new" "$alone_command.new" /run/umpire-alone /run/umpire-alone.*
rm -rf /var/lib/umpire-supervisor
if [ -e /run/umpire-supervisor/hosts ] && systemctl -q is-active corosync-qdevice.service; then
  # The file stays mounted in that device, which must follow a name that moves.
  cat /etc/hosts >/run/umpire-supervisor/hosts
else
  rm -rf /run/umpire-supervisor
fi
