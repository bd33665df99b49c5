# shellcheck shell=sh disable=SC2154
# Removes a CA generation from a live NSS database, if present. Its revocation list is removed first, since that is impossible
# without the CA. Arguments: DATABASE NICKNAME SHA256
database=$1
look_at_ca "$2" "$3"
[ -n "$trusted" ] || exit 0
crlutil -D -n "$2" -d "sql:$database" -f "$database/pwdfile.txt" >/dev/null 2>&1
nss -D -n "$2" >&2 || refuse ca_still_there "certutil could not take \"$2\" out of $database"
sync "$database"/*
