# shellcheck shell=sh
# Runs before scripts that replace a running device.
unit=corosync-qdevice.service

# A device that is stopped unregisters, and its vote goes with it. One that is killed leaves its vote in corosync for at least half of
# quorum.device.timeout, and the next process takes it over. Only for a device that is started again at once.
kill_qdevice() {
  pid=$(systemctl show -p MainPID --value "$unit")
  [ "$pid" != 0 ] || return 0
  systemctl kill -s KILL "$unit"
  tries=100
  while [ "$(systemctl show -p MainPID --value "$unit")" = "$pid" ]; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || refuse qdevice_not_stopped 'corosync-qdevice does not end'
    sleep 0.02
  done
}
