# shellcheck shell=sh disable=SC2034
# A hung daemon must not block the probe. Runs before scripts that call several of corosync's tools: one that this shell still waits
# for in two rounds, so for 1.5 to 3 seconds, is killed, and its section says 137. One watchdog costs less than a timeout(1) for
# each. gather-degradation.sh, which comes last, ends it.
read -r looker _ </proc/self/stat
watch() {
  before=
  while sleep 1.5; do
    [ -e "/proc/$looker/stat" ] || return 0
    children=
    # Its only line has no newline, so `read` reports a failure.
    read -r children <"/proc/$looker/task/$looker/children"
    for child in $children; do
      case " $before " in *" $child "*) ;; *) continue ;; esac
      read -r comm <"/proc/$child/comm" || continue
      case $comm in corosync-*) kill -KILL "$child" ;; esac
    done
    before=$children
  done
}
# Close the shell's output (descriptor 4), or the caller would also have to wait for the watchdog to exit.
watch >/dev/null 2>&1 4>&- &
watchdog=$!
