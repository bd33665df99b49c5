# shellcheck shell=sh disable=SC2034
# Functions for scripts that change Pacemaker or sbd.

# These exist only while a job has changed the setting. The first holds the previous value.
maintenance_mark=/var/lib/umpire/maintenance-mode
two_node_mark=/run/umpire/two-node

running() { timeout -s KILL 5 corosync-cmapctl -g "$1" 2>/dev/null | sed -n 's/.* = //p'; }

# Prints a cluster property, or `unset`. Arguments: NAME
property() { crm_attribute --type crm_config --name "$1" --query --quiet --default unset; }

# Arguments: NAME VALUE
set_property() {
  if [ "$2" = unset ]; then action=--delete; else action=--update=$2; fi
  crm_attribute --type crm_config --name "$1" "$action" >&2 || refuse pacemaker_not_changed "$1 cannot be set"
}

in_maintenance() { property maintenance-mode | grep -qixE 'true|yes|y|on|1'; }

is_settled() {
  [ "$(cibadmin --query --scope status | grep -c '<node_state .* join="member"')" -ge "$1" ] &&
    coordinator=$(timeout 5 crmadmin --dc_lookup) &&
    timeout 5 crmadmin --status "${coordinator##* }" | grep -q S_IDLE
}

# Waits until enough nodes have joined Pacemaker and it has nothing left to do. Arguments: NODES
await_pacemaker() {
  deadline=$(($(date +%s) + 90))
  until is_settled "$1" 2>/dev/null; do
    [ "$(date +%s)" -lt "$deadline" ] || refuse pacemaker_not_settled "Pacemaker is not idle on $1 nodes after 90 seconds"
    sleep 0.5
  done
}
