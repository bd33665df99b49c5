# shellcheck shell=sh
# A corosync that joins members with a higher config_version exits (cmap_sync_activate in cmap.c). Without the current support files,
# this repeats every few seconds, because each restart of the device starts corosync again.

# Whether corosync has run for 20 seconds. The 22nd field of /proc/PID/stat is its start, in hundredths of a second since boot.
corosync_has_lasted() {
  read -r pid 2>/dev/null </run/corosync.pid && read -r line 2>/dev/null <"/proc/$pid/stat" || return
  read -r up _ </proc/uptime
  # shellcheck disable=SC2086 # one word a field
  set -- ${line##*) }
  [ $((${up%%.*} - ${20} / 100)) -ge 20 ]
}

# Whether the sections so far list every configured node as a member. Then corosync has not missed any other's version.
has_all_members() {
  # shellcheck disable=SC2154
  awk '/^Nodes:/ { members = $2 } $1 ~ /^nodelist\.node\.[0-9]+\.nodeid$/ && !seen[$1]++ { listed++ }
    END { exit !(listed && members >= listed) }' "$out"
}

exit_line() { timeout -s KILL 3 journalctl -q -b -o cat "$@" | grep -F 'Received config version' | tail -n 1; }

# Prints the line in which corosync said so, if its last run ended that way and it has not come back with another version.
version_exit() {
  last_run=$(systemctl show -p ActiveState,InvocationID corosync.service)
  case $last_run in
  *ActiveState=inactive* | *ActiveState=failed*)
    last_run=$(echo "$last_run" | sed -n 's/^InvocationID=//p')
    [ -z "$last_run" ] || exit_line -n 200 "_SYSTEMD_INVOCATION_ID=$last_run"
    ;;
  *)
    runs=$(timeout -s KILL 1 corosync-cmapctl -g totem.config_version 2>/dev/null)
    exit_line -u corosync.service --since -30s | grep -F "my config version (${runs:+${runs##* = })}"
    ;;
  esac
}
