# shellcheck shell=sh disable=SC2154
# Releases the watchdogs of all nodes. Resources keep running.
# Arguments: ROLE (the node that `leads` acts for the whole cluster) SECONDS (after which this node arms HA again by itself)
# Payload: rearm-ha.sh.
home=/var/lib/umpire/$name
systemctl stop "$name.timer" "$name.service" 2>/dev/null
# HA stays disarmed over a power cut, and starts no guest. After a boot, the timer that restores corosync.conf goes first.
{ mkdir -p "$home" && printf '%s\n' "$PAYLOAD_REARM" >"$home/rearm-ha.sh" &&
  start_timer "$name" $(($(date +%s) + $2)) 45 'Arms HA again' "/bin/sh $home/rearm-ha.sh $name"; } ||
  refuse ha_not_disarmed 'the timer that would arm HA again cannot be started'
[ "$1" = leads ] || exit 0

if [ -e "$mark" ] || { ! is_queued disarm-ha && ha_is 'armed|standby'; }; then
  { echo 'Umpire has disarmed HA and will arm it again.' >"$mark" && ha-manager crm-command disarm-ha freeze; } ||
    refuse ha_not_disarmed 'ha-manager crm-command disarm-ha failed'
fi
await_ha disarmed || refuse ha_not_disarmed 'HA is not disarmed after two minutes: a resource may be migrating or in recovery'
