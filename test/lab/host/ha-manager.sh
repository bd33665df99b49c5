#!/bin/sh
# Imitates the commands and the output of ha-manager, after the source of pve-ha-manager 5.2.0. There is no watchdog and no resource.
# Commands are queued, and each `status` stands for one round of the manager. `log` has each new state with the version that corosync ran.
ha=/etc/pve/ha
mkdir -p "$ha"
exec 8>>"$ha/lock"
flock 8
touch "$ha/crm_commands"
case $* in
'crm-command disarm-ha freeze' | 'crm-command disarm-ha ignore' | 'crm-command arm-ha')
  shift
  echo "$*" >>"$ha/crm_commands"
  # The manager also runs when nobody asks for its status.
  systemd-run --quiet --collect --on-active 1 --timer-property AccuracySec=100ms "$0" status
  ;;
status)
  state=$(cat "$ha/state" 2>/dev/null || echo armed)
  before=$state
  [ "$state" != disarming ] || state=disarmed
  while read -r command _; do
    if [ "$command" = arm-ha ]; then state=armed; elif [ "$state" = armed ]; then state=disarming; fi
  done <"$ha/crm_commands"
  : >"$ha/crm_commands"
  echo "$state" >"$ha/state"
  [ "$state" = "$before" ] || echo "$state $(corosync-cmapctl -g totem.config_version | sed 's/.* = //')" >>"$ha/log"
  echo 'quorum OK'
  echo "master $(hostname) (active, $(date +%c))"
  case $state in
  armed) echo 'fencing armed (CRM watchdog active)' ;;
  disarming) echo 'fencing disarming, resource mode: freeze (CRM watchdog active)' ;;
  *) echo 'fencing disarmed, resource mode: freeze (CRM watchdog released)' ;;
  esac
  ;;
*) echo "ha-manager: '$*' does not exist in this imitation" >&2 && exit 255 ;;
esac
