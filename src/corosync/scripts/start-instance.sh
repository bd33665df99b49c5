# shellcheck shell=sh disable=SC2154
# Runs a dedicated qnetd for one customer, now and at each boot.
# Arguments: PORT QUIET (yes or no, see quiet-stock.sh) ADDRESS (see boot-guard.sh) [keep-stopped], to set it up and nothing more
qnetd_instance "$1"
put_template || exit
put_guard "${3:-}"
[ "$2" = no ] || quiet_stock || exit
[ "${4:-}" = keep-stopped ] || run_qnetd "$qnetd_template"
