# shellcheck shell=sh disable=SC2154
# How the absent nodes have left the cluster. Only corosync's log says so: its counters do not name a node.

# Whether the sections so far list fewer members than configured nodes.
a_node_is_absent() {
  absent=0
  while read -r key value _; do
    case $key in
    Nodes:) absent=$((absent - value)) ;;
    nodelist.node.*.nodeid) absent=$((absent + 1)) ;;
    esac
  done <"$out"
  [ "$absent" -gt 0 ]
}

# The last changes of the membership (see departures.ts).
membership_log() {
  timeout -s KILL 2 journalctl -q -b -o cat -n 500 -u corosync.service |
    grep -E 'A new membership|Failed to receive the leave message|was shut down by sysadmin|Completed service synchronization' |
    tail -n 40
}
