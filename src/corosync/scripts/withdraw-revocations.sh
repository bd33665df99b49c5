# shellcheck shell=sh
# Removes the revocation list from an NSS database, unless one with a higher number has replaced it.
# Arguments: DATABASE CA-NICKNAME NUMBER. Payload: the serials that need not be refused any more, one per line.
live=$1
nickname=$2
number=$3
list=$(standing "$live" "$nickname") || exit 70
has=$(printf '%s\n' "$list" | number_of_list)
if [ -z "$has" ] || [ "$has" -gt "$number" ]; then exit 0; fi
[ -z "$(missing_from "$(printf '%s\n' "$list" | serials_of_list)" "$PAYLOAD_LEFT_OUT")" ] ||
  refuse crl_overtaken "list $has revokes more certificates than are to be taken back"
crlutil -D -n "$nickname" -d "sql:$live" -f "$live/pwdfile.txt" >&2
list=$(standing "$live" "$nickname") || exit 70
[ -z "$list" ] || refuse crl_not_withdrawn 'crlutil could not take the list of revoked certificates out'
sync "$live"/*
