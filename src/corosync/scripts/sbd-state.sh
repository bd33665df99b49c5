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
  # With a disk, the timeout in its header counts. sbd shows a slot in its title only while that header is the one that it started with.
  disk=$(pgrep -a -u 0 -f '^sbd: watcher: .* - slot: ' | awk 'NR == 1 { print $4 }')
  [ -z "$disk" ] || timeout -s KILL 3 sbd -d "$disk" dump | sed -n 's/^Timeout (watchdog) *: /DiskTimeout=/p'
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
