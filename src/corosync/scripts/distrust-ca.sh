# shellcheck shell=sh disable=SC2154
# Removes the trust in one CA generation from a live NSS database, so its certificates are refused from the next handshake on. On a
# node, quorum must hold without the device, in case it reconnects now.
# Arguments: DATABASE NICKNAME SHA256 [VOTES STAGE]. The last two are for nodes, where a copy of the database is kept for the undo.
database=$1
look_at_ca "$2" "$3"
case $trusted in '' | ,,) exit 0 ;; esac
if [ -n "${5:-}" ]; then
  demand_votes "$4"
  keep_database "$5" "$database"
fi
nss -M -n "$2" -t ,, >&2 || refuse ca_still_trusted "certutil could not remove the trust from \"$2\" in $database"
look_at_ca "$2" "$3"
[ "$trusted" = ,, ] || refuse ca_still_trusted "\"$2\" is still trusted in $database"
sync "$database"/*
