# shellcheck shell=sh
# Runs before scripts that replace a running device.
unit=corosync-qdevice.service

# Puts this shell and its children ahead of the node's other work, because a killed device must be replaced before its vote expires.
# The lowest real-time priority stays behind corosync. A host that does not allow it goes on without.
raise_priority() {
  read -r shell_pid _ </proc/self/stat
  chrt --rr --pid 1 "$shell_pid" 2>/dev/null || :
}

# A device that is stopped unregisters, and its vote goes with it. One that is killed leaves its vote in corosync for at least half of
# quorum.device.timeout, and the next process takes it over. In a split cluster, qnetd would meanwhile vote for the other half. So the
# device is killed only if a check of the membership passes, and is frozen during the check, so that no vote can arrive in between.
# Arguments: the command that checks. Returns its status.
kill_qdevice_if() {
  pid=$(systemctl show -p MainPID --value "$unit")
  [ "$pid" != 0 ] || { ("$@"); return; }
  # A device must not stay frozen because the connection to the service was lost.
  trap '' TERM HUP INT
  systemctl kill -s STOP "$unit" 2>/dev/null
  ("$@") || {
    verdict=$?
    systemctl kill -s CONT "$unit" 2>/dev/null
    trap - TERM HUP INT
    return "$verdict"
  }
  systemctl kill -s KILL "$unit" 2>/dev/null
  trap - TERM HUP INT
  tries=100
  while [ "$(systemctl show -p MainPID --value "$unit")" = "$pid" ]; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || refuse qdevice_not_stopped 'corosync-qdevice does not end'
    sleep 0.02
  done
}
