# shellcheck shell=sh disable=SC2154
# Makes the shared qnetd, Debian's own service, require TLS, then enables and starts it. Arguments: ADDRESS (see boot-guard.sh)
qnetd_instance stock
put_defaults
put_guard "${1:-}"
run_qnetd "/lib/systemd/system/$qnetd_unit"
