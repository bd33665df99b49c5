# shellcheck shell=sh disable=SC2034
# Runs before the scripts that disarm and arm HA on Proxmox VE. Arguments: NAME, then the script's own.
name=$1
shift
# Exists, for all nodes to see, while HA is disarmed by this job and not by an administrator.
mark=/etc/pve/$name

# Commands wait in this file until the manager's next round.
is_queued() { grep -qs "$1" /etc/pve/ha/crm_commands; }
# Fails while /etc/pve is not available. The key `disarm` exists only while HA is not armed (PVE::HA::Manager).
ha_state() {
  status=$(cat /etc/pve/ha/manager_status 2>/dev/null) || return
  case $status in
    *'"state":"disarmed"'*) echo disarmed ;;
    *'"state":"disarming"'*) echo disarming ;;
    *) echo armed ;;
  esac
}
ha_is() { ha_state | grep -qxE "$1"; }

# Arguments: STATES
await_ha() {
  deadline=$(($(date +%s) + 120))
  until ! is_queued arm-ha && ha_is "$1"; do
    [ "$(date +%s)" -lt "$deadline" ] || return 1
    sleep 1
  done
}
