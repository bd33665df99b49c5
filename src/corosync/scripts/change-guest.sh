# shellcheck shell=sh
# Begins to start, stop or move a guest of this node. look-drain.sh tells when that has ended.
# Arguments: vm|ct ID, then `ha started|stopped`, `start`, `shutdown` or `migrate NODE`
unit=umpire-guest-$2
case $1-$3 in
  *-ha)
    ha-manager set "$1:$2" --state "$4" || refuse ha_request_failed "ha-manager set $1:$2 --state $4 has failed"
    exit
    ;;
  vm-migrate) set -- qm migrate "$2" "$4" --online --with-local-disks ;;
  ct-migrate) set -- pct migrate "$2" "$4" --restart ;;
  # A guest that does not shut down is not switched off.
  vm-shutdown) set -- qm shutdown "$2" --timeout 300 ;;
  ct-shutdown) set -- pct shutdown "$2" --timeout 300 ;;
  vm-start) set -- qm start "$2" ;;
  ct-start) set -- pct start "$2" ;;
esac
# It takes minutes, so it runs in a unit, which outlives this login. What it starts for the guest has to outlive the unit.
systemctl is-active --quiet "$unit.service" || systemd-run --quiet --collect --unit="$unit" --property=KillMode=process "$@" ||
  refuse guest_command_failed "systemd does not start $*"
