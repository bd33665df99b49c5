# shellcheck shell=sh
# Functions for scripts that look at the watchdogs of a node.

# The state of sbd where it is installed, when it was started, its settings and when these
# were last changed. The running process does not reveal its timeout: its title overwrites its arguments and environment.
sbd_state() {
  [ -x /usr/sbin/sbd ] || return 0
  systemctl show -p ActiveState,UnitFileState sbd.service
  # Without the day of the week, which the date of uutils 0.0.30 refuses.
  echo "Started=$(date -d "$(TZ=UTC systemctl show --value -p InactiveExitTimestamp sbd.service | cut -d ' ' -f 2-)" +%s)"
  if [ -e /etc/default/sbd ]; then
    echo "Changed=$(stat -c %Z /etc/default/sbd)"
    echo "Settings=$(base64 -w0 /etc/default/sbd)"
  fi
  sbd_disk_state
}

# With a disk, the timeout in its header counts. The titles of sbd's processes name the disks that it can read.
sbd_disk_state() {
  # shellcheck disable=SC2046 # one word a field
  set -- $(ps -ww -u 0 -o etimes=,args= | awk '
    $2 == "sbd:" && $3 == "inquisitor" { main = $1 }
    $2 == "sbd:" && $6 == "slot:" && $1 >= oldest { oldest = $1; disk = $4 }
    END { if (disk) print disk, main - oldest }')
  [ $# = 2 ] || return 0
  echo "DiskOpenedAfter=$2"
  timeout -s KILL 3 sbd -d "$1" dump | sed -n 's/^Timeout (watchdog) *: /DiskTimeout=/p'
}

# What a restart of sbd depends on. Fails if Pacemaker does not answer.
pacemaker_state() {
  [ -x /usr/sbin/sbd ] || return 1
  cib=$(timeout -s KILL 3 cibadmin --query --scope configuration) || return 1
  # Nothing else of the configuration leaves the node, because it may contain passwords.
  printf '%s\n' "$cib" | sed -n '/<crm_config/,/<\/crm_config/p' | grep -E ' name="(stonith|fencing)-(watchdog-)?timeout"'
  case $cib in *' type="remote"'*) echo remote-nodes ;; esac
  if grep -qsx 1 /sys/class/watchdog/*/nowayout; then echo nowayout; fi
}
