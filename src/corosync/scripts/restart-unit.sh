# shellcheck shell=sh
# A function that starts or restarts the unit of a qnetd, and refuses with the errors that it has logged. Arguments: UNIT
restart_unit() {
  began=$(date +%s)
  # If systemd cannot set up a unit, it cannot run its ExecCondition either. It then skips the unit, and systemctl reports success.
  ! { systemctl restart "$1" && systemctl -q is-active "$1"; } || return 0
  timeout 5 journalctl --sync 2>/dev/null
  # That it has failed to start is logged too, but is no cause.
  logged=$(timeout 5 journalctl -q -o cat -p err -u "$1" --since "@$began" 2>/dev/null | grep -vm 1 '^Failed to start ')
  logged=${logged#"$1: "}
  refuse qnetd_not_started "$1 did not start: ${logged:-see its messages in syslog}"
}
