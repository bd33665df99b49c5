# shellcheck shell=sh disable=SC2154
# Functions for scripts that may restart qnetd. They need qnetd-instance.sh and qnetd-settings.sh.

# A digest of the connected clients and the nodes each one sees, to verify that nothing has changed since the service checked.
# src/changes/steps/qnetd/rules/clients.ts hashes the same lines.
clients_digest() {
  listed=$(timeout -s KILL 5 corosync-qnetd-tool -p "$qnetd_socket" -l -v 2>/dev/null) || refuse qnetd_in_use 'qnetd runs, but does not answer when asked for its clients'
  printf '%s\n' "$listed" | grep -E '^Cluster |^ +Node ID |Membership node list:' | sha256sum | cut -d' ' -f1
}

# A restart costs every cluster its vote for a few seconds. The service has checked each node to see that all can afford it. That
# only holds if no client has since connected, disconnected or lost sight of a node. Arguments: DIGEST
demand_clients() {
  [ "$(clients_digest)" = "$1" ] || refuse clients_changed 'the clients of qnetd, or the nodes that they see, have just changed'
}

# Whether the running qnetd has opened the database in this directory: it reads its certificate only when it starts. Arguments: STAGE
runs_on() {
  pid=$(systemctl show -p MainPID --value "$qnetd_unit")
  case $(readlink "/proc/${pid:-0}/fd"/*) in */"${1##*/}/cert9.db"*) return 0 ;; esac
  return 1
}

# As in kill-qdevice.sh, which is part of a signed script and so keeps its own. The votes of held devices expire while qnetd restarts.
# qnetd does not inherit the priority, because systemd starts it.
raise_priority() {
  read -r shell_pid _ </proc/self/stat
  chrt --rr --pid 1 "$shell_pid" 2>/dev/null || :
}

restart_qnetd() {
  # The check takes half a second, which held devices do not have. For them, it was made before the hold.
  systemctl -q is-active "$qnetd_unit" || require_own_address
  (waive_guard) 2>/dev/null || true
  systemctl reset-failed "$qnetd_unit" 2>/dev/null || true
  restart_unit "$qnetd_unit"
  qnetd_started
}
