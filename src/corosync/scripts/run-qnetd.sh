# shellcheck shell=sh disable=SC2154
# Runs before the scripts that start an instance for the first time.

# Enables and starts qnetd. A restart costs every cluster its vote for a few seconds, so this only restarts a qnetd without clients.
# One that runs but does not answer may have many. Arguments: UNIT-FILE
run_qnetd() {
  require_own_address
  if systemctl -q is-active "$qnetd_unit"; then
    clients=$(qnetd_count)
    [ "${clients:-unknown}" != unknown ] || refuse qnetd_in_use 'qnetd runs, but does not answer when asked for the number of its clients'
    [ "$clients" -eq 0 ] || refuse qnetd_in_use "$clients clients are connected to qnetd, and a restart would interrupt their vote"
  fi
  ln -sf "$1" "/etc/systemd/system/multi-user.target.wants/$qnetd_unit" ||
    refuse qnetd_not_started 'the link that starts it at boot cannot be created'
  systemctl reset-failed "$qnetd_unit" 2>/dev/null || true
  # A job has chosen this host again, so an earlier take-over from it no longer counts.
  [ ! -e /etc/umpire-guard/standby/replaced ] || rm -rf /etc/umpire-guard/standby
  waive_guard
  # It reads its certificate and its options only when it starts.
  restart_unit "$qnetd_unit"
  qnetd_started
  owner=$(stat -c %u "/proc/$(cat "/run/umpire/$qnetd_meant")")
  [ "$owner" != 0 ] || refuse qnetd_privileged 'qnetd runs as root'
}
