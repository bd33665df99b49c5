# shellcheck shell=sh
# Copies the certificate and key from the staged database into a node's live one. qdevice keeps the files open from startup and
# reads them on each connection, so after a link swap it would present the old certificate until restarted (tested with 3.0.3). A
# connection attempt during the copy may fail, so quorum must hold without the device.
# Arguments: STAGE LIVE VOTES NICKNAME SHA256
stage=$1
live=$2
nickname=$4
nss() {
  certutil "$@" -d "sql:$live" -f "$live/pwdfile.txt"
}
# The ids of the private keys in a database.
keys() {
  certutil -K -d "sql:$1" -f "$1/pwdfile.txt" 2>/dev/null | sed -n 's/^< *[0-9]*> *[a-z]* *\([0-9a-f]\{40\}\).*/\1/p' | sort
}
adopted() {
  nss -L -n "$nickname" -r -o "$stage/own.der" >/dev/null 2>&1 &&
    [ "$(sha256sum <"$stage/own.der")" = "$1  -" ] && [ "$(keys "$live")" = "$(keys "$stage")" ] &&
    [ "$(nss -L | grep -c "^$nickname ")" -eq 1 ]
}
if [ -d "$stage.kept" ] && adopted "$5"; then exit 0; fi
[ -d "$stage.kept" ] || demand_unchanged "$stage" "$live"
demand_votes "$3"
keep_database "$stage" "$live"
# Add the new certificate and key first, then remove the old certificate. `certutil -D` deletes the newest of two under one
# nickname, so delete them all and add the new one again in the same process; its key is already there.
certutil --merge -d "sql:$live" -f "$live/pwdfile.txt" --source-dir "sql:$stage" -@ "$stage/pwdfile.txt" >&2 ||
  refuse certificate_not_installed 'certutil could not merge the new certificate and key'
certutil -L -n "$nickname" -a -d "sql:$stage" -f "$stage/pwdfile.txt" >"$stage/own.pem"
{
  nss -L | grep "^$nickname " | while read -r _; do printf -- '-D -n "%s"\n' "$nickname"; done
  printf -- '-A -n "%s" -t u,u,u -a -i %s\n' "$nickname" "$stage/own.pem"
} >"$stage/batch"
certutil -B -i "$stage/batch" -d "sql:$live" -f "$live/pwdfile.txt" >&2 ||
  refuse certificate_not_installed 'certutil could not replace the old certificate with the new one'
# Delete the old key too.
keys "$stage" >"$stage/own-keys"
for key in $(keys "$live" | comm -23 - "$stage/own-keys"); do
  nss -F -k "$key" >&2 || refuse certificate_not_installed 'certutil could not delete the old key'
done
adopted "$5" || refuse certificate_not_valid 'the live database does not hold exactly the new certificate'
rm -f "$stage/own.pem" "$stage/own.der" "$stage/own-keys" "$stage/batch"
sync "$live"/*
