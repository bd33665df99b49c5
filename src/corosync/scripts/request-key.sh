# shellcheck shell=sh
# Creates a key and a certificate request in a staged NSS database. The key never leaves it.
# Arguments: STAGE COMMON-NAME [LIVE NICKNAME]. Prints the request, DER in base64. Run again, it prints the same request. With LIVE
# the new database begins as a copy of that one, without the certificate NICKNAME and its key.
stage=$1
name=$2
umask 077
nss() {
  certutil "$@" -d "sql:$stage" -f "$stage/pwdfile.txt"
}

# Copies everything else from the live database: all CAs with their trust, distrusted certificates and CRLs. A certificate may only
# be removed from a copy: on the live database `certutil -D` deletes the newest of two. Trust is signed with data in key4.db, so
# both files are copied; pkcs11.txt names its own directory, so it is not. The old key leaves no trace, because Debian's SQLite
# overwrites deleted data (SECURE_DELETE). Arguments: LIVE NICKNAME
inherit() {
  cp "$1/cert9.db" "$1/key4.db" "$stage/" || refuse database_not_copied "the NSS database at $1 cannot be copied"
  while nss -L -n "$2" >/dev/null 2>&1; do
    nss -F -n "$2" >&2 || nss -D -n "$2" >&2 || refuse database_not_copied "certutil could not take \"$2\" out of the copy"
  done
  # Identifies the copied database, because only that one may be replaced later.
  sha256sum <"$1/cert9.db" >"$stage.from" || refuse database_not_copied "$stage.from cannot be written"
}

if [ ! -s "$stage/request.der" ]; then
  [ ! -e "$stage" ] || rm -rf "$stage"
  # The user of an instance is not root and must be able to traverse its directory.
  case $stage in /var/lib/umpire-qnetd/*) (umask 022 && mkdir -p "$(dirname "$stage")") ;; esac
  mkdir -p "$stage" || refuse stage_not_writable "$stage cannot be created"
  # The empty password file is what the stock scripts use: the database is protected by its mode.
  : >"$stage/pwdfile.txt"
  nss -N >&2 || refuse key_not_made 'certutil could not create a database'
  [ -z "${3:-}" ] || inherit "$3" "$4"
  head -c 64 /dev/urandom >"$stage/noise"
  nss -R -k ec -q nistp256 -s "CN=$name" -z "$stage/noise" -o "$stage/request.new" >/dev/null ||
    refuse key_not_made 'certutil could not create a key and a request'
  rm -f "$stage/noise"
  mv "$stage/request.new" "$stage/request.der"
fi
base64 -w0 "$stage/request.der"
