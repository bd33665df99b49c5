# shellcheck shell=sh
# Stops and disables qdevice if quorum does not need its vote. Arguments: VOTES [keep-enabled]
unit=corosync-qdevice.service
if systemctl -q is-active "$unit"; then
  demand_votes "$1"
  # It may end as `failed` ("Lost connection with heuristics worker"), which also counts as stopped.
  systemctl stop "$unit" || refuse qdevice_not_stopped 'systemctl stop corosync-qdevice failed'
fi
[ "${2:-}" = keep-enabled ] || rm -f "/etc/systemd/system/multi-user.target.wants/$unit"
systemctl reset-failed "$unit" 2>/dev/null || true
