# shellcheck shell=sh disable=SC2154
# Releases the watchdogs of all nodes. Resources keep running.
# Arguments: ROLE (the node that `leads` acts for the whole cluster) SECONDS (after which this node arms HA again by itself)
systemctl stop "$name.timer" "$name.service" 2>/dev/null
systemd-run --quiet --collect --unit "$name" --description 'Arms HA again (Umpire)' --on-active "$2" \
  --timer-property AccuracySec=1 --property Restart=on-failure --property RestartSec=30 \
  /bin/sh -c "[ ! -e $mark ] || { ha-manager crm-command arm-ha && rm -f $mark; }" ||
  refuse ha_not_disarmed 'the timer that would arm HA again cannot be started'
[ "$1" = leads ] || exit 0

if [ -e "$mark" ] || { ! is_queued disarm-ha && ha_is 'armed|standby'; }; then
  { echo 'Umpire has disarmed HA and will arm it again.' >"$mark" && ha-manager crm-command disarm-ha freeze; } ||
    refuse ha_not_disarmed 'ha-manager crm-command disarm-ha failed'
fi
await_ha disarmed || refuse ha_not_disarmed 'HA is not disarmed after two minutes: a resource may be migrating or in recovery'
