# shellcheck shell=sh disable=SC2154
# Runs a dedicated qnetd for one customer, now and at each boot.
# Arguments: PORT QUIET (yes or no, see quiet-stock.sh) ADDRESS (see boot-guard.sh)
qnetd_instance "$1"
put_template || exit
put_guard "${3:-}"
[ "$2" = no ] || quiet_stock || exit
run_qnetd "$qnetd_template"
