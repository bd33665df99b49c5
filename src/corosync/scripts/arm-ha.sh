# shellcheck shell=sh disable=SC2154
# Arms HA if this job has disarmed it, and removes this node's timer.
if [ -e "$mark" ]; then
  { ha-manager crm-command arm-ha && await_ha 'armed|standby' && rm -f "$mark"; } || refuse ha_not_armed 'HA could not be armed again'
fi
# While /etc/pve is not mounted, a missing mark says nothing.
[ -e /etc/pve/corosync.conf ] || refuse ha_not_armed '/etc/pve is not available'
systemctl stop "$name.timer" "$name.service" 2>/dev/null
remove_timer "$name"
