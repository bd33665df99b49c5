# shellcheck shell=sh disable=SC2154
# Swaps qnetd's NSS database for the staged one, and restarts qnetd, which reads its certificate only at startup.
# Arguments: STAGE LIVE DIGEST INSTANCE (see qnetd-clients.sh, qnetd-instance.sh) [held]
#
# The service runs it once before it holds any device. That run finds a changed database, renews the settings, and is then refused because
# of the clients. With `held`, only what has to be true at the moment of the restart is checked again.
qnetd_instance "$4"
[ "${5:-}" != held ] || raise_priority
linked=$(readlink "$2")
if [ "$linked" = "${1##*/}" ]; then
  if runs_on "$1"; then exit 0; fi
else
  demand_unchanged "$1" "$2"
fi
[ "${5:-}" = held ] || { require_own_address && renew_files; }
if systemctl -q is-active "$qnetd_unit"; then demand_clients "$3"; fi
[ "$linked" = "${1##*/}" ] || swap_link "$1" "$2"
restart_qnetd
