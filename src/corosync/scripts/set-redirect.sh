# shellcheck shell=sh disable=SC2154
# Redirects a port to a qnetd, now and after each boot. Arguments: the qnetd's own PORT, the vote ADDRESS, and the port to redirect; without
# that, the redirect is removed. Payload: the addresses and ranges that are redirected, one per line.
redirect_of "$1"
if [ -z "${3:-}" ]; then
  drop_rules
  exit 0
fi
program=$(program_at "$2" "$3")
[ -z "$program" ] || refuse redirect_port_taken "$program listens on port $3 of $2"
put_rules "$(redirect_text "$3" "$PAYLOAD_SOURCES")"
