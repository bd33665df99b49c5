# shellcheck shell=sh
# Distrusts one certificate, regardless of its issuer. qnetd refuses it from the next handshake on.
# Arguments: DATABASE NICKNAME INSTANCE (see qnetd-instance.sh)
# Payload: the certificate, PEM. qnetd reads trust at each handshake: no restart, and other clients are unaffected.
live=$1
shift
nss() {
  certutil "$@" -d "sql:$live" -f "$live/pwdfile.txt"
}
# Always use a dedicated nickname, or a repeated run would add it twice.
nss -L -n "$1" >/dev/null 2>&1 ||
  printf '%s\n' "$PAYLOAD_CERTIFICATE" | nss -A -n "$1" -t 'p,,' -a >&2 ||
  refuse certificate_not_distrusted 'certutil could not add the certificate as distrusted'
nss -L | grep -q "^$1  *p,,  *\$" || refuse certificate_not_distrusted 'the certificate is in the database, but is not distrusted'
sync "$live"/*
# If qnetd still refuses it after an undo, qnetd is restarted. This makes that restart a permanent fix.
qnetd_instance "$2"
renew_settings
