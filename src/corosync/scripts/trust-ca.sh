# shellcheck shell=sh disable=SC2154
# Makes a live NSS database trust one more generation of the CA. qnetd and qdevice read trust at each handshake: no restart, and no
# connection ends. Arguments: DATABASE NICKNAME TRUST SHA256 [STAGE]. Payload: the CA, PEM. With STAGE a copy is kept for the undo.
database=$1
look_at_ca "$2" "$4"
[ "$trusted" != "$3" ] || exit 0
[ -z "${5:-}" ] || keep_database "$5" "$database"
if [ -n "$trusted" ]; then
  nss -M -n "$2" -t "$3" >&2
else
  printf '%s\n' "$PAYLOAD_CA" | nss -A -n "$2" -t "$3" -a >&2
fi || refuse ca_not_trusted "certutil could not add \"$2\" to $database"
look_at_ca "$2" "$4"
[ "$trusted" = "$3" ] || refuse ca_not_trusted "\"$2\" is not stored correctly in $database"
sync "$database"/*
