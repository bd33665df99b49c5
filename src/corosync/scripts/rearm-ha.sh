# shellcheck shell=sh disable=SC2154
# Runs unattended on the node, from the timer that disarm-ha.sh set, if the job has not armed HA in time.
require_pve
if [ -e "$mark" ]; then
  { ha-manager crm-command arm-ha && rm -f "$mark"; } || postpone 'HA cannot be armed'
  say 'HA is armed again'
fi
remove_timer "$name"
