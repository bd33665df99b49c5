# shellcheck shell=sh disable=SC2154
# Swaps qnetd's NSS database for the staged one, and restarts qnetd, which reads its certificate only at startup.
# Arguments: STAGE LIVE DIGEST INSTANCE (see qnetd-clients.sh, qnetd-instance.sh)
qnetd_instance "$4"
if [ "$(readlink "$2")" = "$(basename "$1")" ]; then
  if runs_on "$1"; then exit 0; fi
else
  demand_unchanged "$1" "$2"
fi
if systemctl -q is-active "$qnetd_unit"; then demand_clients "$3"; fi
[ "$(readlink "$2")" = "$(basename "$1")" ] || swap_link "$1" "$2"
restart_qnetd
