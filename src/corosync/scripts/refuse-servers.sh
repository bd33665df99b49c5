# shellcheck shell=sh
# Makes a node's NSS database distrust server certificates, even those of a trusted CA. A running device does so from its next handshake on.
# Arguments: DATABASE. Payload: one line for each certificate, with its nickname and its DER in base64.
database=$1
nss() {
  certutil "$@" -d "sql:$database" -f "$database/pwdfile.txt"
}
# A node without a database connects to no qnetd.
[ -e "$database/cert9.db" ] || exit 0
is_refused() {
  nss -L </dev/null | grep -q "^$1  *p,,  *\$"
}
while read -r nickname der; do
  if [ -z "$nickname" ] || is_refused "$nickname"; then continue; fi
  printf %s "$der" | base64 -d | nss -A -n "$nickname" -t 'p,,' >&2
  is_refused "$nickname" || refuse certificate_not_distrusted "certutil could not add a server certificate to $database as distrusted"
done <<SERVERS
$PAYLOAD_SERVERS
SERVERS
sync "$database"/*
