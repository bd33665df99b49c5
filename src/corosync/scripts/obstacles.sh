# shellcheck shell=sh
# What outside corosync keeps a node from its vote. Each function prints one word or nothing: a figure would make every reading a new one.

# /proc/locks identifies files by inode, so a match only counts if the holder has that file open.
package_manager_runs() {
  lock=/var/lib/dpkg/lock-frontend
  # shellcheck disable=SC2013 # one word a process
  for holder in $(awk -v inode=":$(stat -c %i $lock 2>/dev/null)\$" '$4 == "WRITE" && $6 ~ inode { print $5 }' /proc/locks); do
    # shellcheck disable=SC3013 # not POSIX, but in each shell that Debian has as sh
    for open in "/proc/$holder/fd"/*; do [ ! "$open" -ef $lock ] || return 0; done
  done
  return 1
}

# Debian's package stops the device when it is unpacked, which in a release upgrade is minutes before it is configured.
obstacle_to_daemons() {
  if package_manager_runs; then
    echo package_manager_running
  elif ! command -v corosync-qdevice-tool >/dev/null || [ ! -e /etc/corosync/qdevice/net/nssdb ]; then
    echo device_not_installed
  fi
}

device_has_connection() { timeout -s KILL 1 ss -Htnp state established | grep -qF '"corosync-qdevic"'; }

# The device has a hosts file of its own, so only its log tells whether it can resolve the name. Such an attempt logs three lines
# (qdevice_model_net_run), and may first wait half a minute for name servers.
obstacle_to_connection() {
  attempts=$(timeout -s KILL 1 journalctl -q -b -o cat -n 50 --since=-45s -u corosync-qdevice.service |
    grep -E "^(Can't initialize non blocking|Can't connect to qnetd|Connect timeout|Unhandled error|Starting )" | tail -n 3)
  case $attempts in
  *"Can't initialize"*) echo name_not_resolved ;;
  # A blocked port gives the same line, but no connection. One that is still there after a second has not just been opened.
  *'Connect timeout')
    device_has_connection && sleep 1 && device_has_connection &&
      timeout -s KILL 1 corosync-qdevice-tool -s | grep -q '^State:.*Connecting$' && echo handshake_stalls
    ;;
  esac
  return 0
}
