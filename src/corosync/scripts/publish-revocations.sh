# shellcheck shell=sh
# Puts a list of revoked certificates into an NSS database. Arguments: DATABASE CA-NICKNAME NUMBER
# Payload: the list, DER in base64; the serials that it may leave out, one per line. A running qnetd applies it within about 60 s, a
# starting one at once (measured with qnetd 3.0.3, NSS 3.87). An expired list is still honoured.
live=$1
nickname=$2
number=$3
list=$(standing "$live" "$nickname") || exit 70
has=$(printf '%s\n' "$list" | number_of_list)
refused=$(printf '%s\n' "$list" | serials_of_list)
trap 'rm -f /run/umpire/crl' EXIT
printf '%s' "$PAYLOAD_CRL" | base64 -d >/run/umpire/crl || refuse crl_not_published '/run/umpire/crl cannot be written'
new=$(crlutil -S -i /run/umpire/crl | serials_of_list)
# The final check: the list may have changed since the service read it, and no revocation may be lost.
if [ "${has:-0}" -ge "$number" ]; then
  # Two jobs may publish in any order. The later list is enough if it names everything that this one does.
  [ -z "$(missing_from "$new" "$refused")" ] ||
    refuse crl_overtaken "list $has is already there and lacks certificates that list $number revokes"
  exit 0
fi
[ -z "$(missing_from "$refused" "$new
$PAYLOAD_LEFT_OUT")" ] || refuse crl_overtaken "list $has is there and revokes certificates that list $number lacks"
crlutil -I -i /run/umpire/crl -d "sql:$live" -f "$live/pwdfile.txt" >&2
list=$(standing "$live" "$nickname") || exit 70
has=$(printf '%s\n' "$list" | number_of_list)
[ "${has:-0}" -ge "$number" ] || refuse crl_not_published 'crlutil could not import the list of revoked certificates'
sync "$live"/*
