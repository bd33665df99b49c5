# shellcheck shell=sh disable=SC2154
# Adds a piece to the backup that a standby is receiving. The last piece comes with the digest of the whole file, which then appears.
# Arguments: NAME OFFSET [DIGEST [OLD-BACKUP…]]. Payload: PIECE, compressed with gzip, in base64.
require_copy
draft=$copy/receiving
umask 077
[ "$2" != 0 ] || : >"$draft"
if ! printf '%s' "$PAYLOAD_PIECE" | base64 -d | gzip -d >>"$draft"; then
  rm -f "$draft"
  refuse standby_copy_failed "a backup cannot be written to $copy: is the disk full?"
fi
[ $# -gt 2 ] || exit 0
[ "$(sha256sum <"$draft")" = "$3  -" ] || refuse standby_copy_failed "$1 has changed on its way"
{ sync "$draft" && mv "$draft" "$copy/backups/$1"; } || refuse standby_copy_failed "$1 cannot be written to $copy"
install_file standby_copy_failed "$copy/newest" 600 "$1"
shift 3
for old; do rm -f "$copy/backups/$old"; done
