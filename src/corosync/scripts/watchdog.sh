# shellcheck shell=sh disable=SC2034
# A hung daemon must not block the probe, and a busy host must not be reported as hung. Runs before scripts that call several of
# corosync's tools: one that this shell has waited for during three rounds, so for 4.5 to 6 seconds, is killed, and its section says
# 137. One watchdog costs less than a timeout(1) for each. gather-degradation.sh, which comes last, ends it.
read -r looker _ </proc/self/stat
watch() {
  watched=
  pause=1.5
  while sleep "$pause"; do
    [ -e "/proc/$looker/stat" ] || return 0
    children=
    # Its only line has no newline, so `read` reports a failure.
    read -r children <"/proc/$looker/task/$looker/children"
    for child in $children; do
      read -r comm <"/proc/$child/comm" || continue
      case $comm in corosync-*) ;; *) continue ;; esac
      if [ "$child" = "$watched" ]; then rounds=$((rounds + 1)); else rounds=0; fi
      watched=$child
      [ "$rounds" -ge 3 ] || continue
      kill -KILL "$child"
      # The next tool asks the same daemon, and the whole script has 15 seconds.
      pause=0.1
    done
  done
}
# Close the shell's output (descriptor 4), or the caller would also have to wait for the watchdog to exit.
watch >/dev/null 2>&1 4>&- &
watchdog=$!
