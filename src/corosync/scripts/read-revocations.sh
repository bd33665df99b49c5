# shellcheck shell=sh
# Prints the list of revoked certificates that an NSS database holds: its number, then its serials, one per line. Prints nothing if
# there is none. Arguments: DATABASE CA-NICKNAME KNOWN If the number is higher than KNOWN, the certificate database itself follows
# in base64: crlutil cannot export a list, and the service checks the signature before it trusts one that it did not sign. Private
# keys are in key4.db, which stays here.
list=$(standing "$1" "$2") || exit 70
number=$(printf '%s\n' "$list" | number_of_list)
[ -n "$number" ] || exit 0
echo "$number"
printf '%s\n' "$list" | serials_of_list
[ "$number" -gt "$3" ] || exit 0
echo database
base64 -w 0 "$1/cert9.db" || refuse crl_not_read "$1/cert9.db cannot be read"
