# shellcheck shell=sh
# Prints the serials that qnetd's database refuses, one per line: those that it distrusts one by one, and those on the revocation lists
# of these CAs. Changes nothing. Arguments: DATABASE CA-NICKNAME…
database=$1
shift
entries=$(certutil -L -d "sql:$database") || refuse crl_not_read "certutil cannot read $database"
printf '%s\n' "$entries" | sed -n 's/^umpire-revoked-\([0-9a-f]*\)  *p,, *$/\1/p'
for nickname in "$@"; do
  list=$(standing "$database" "$nickname") || exit 70
  printf '%s\n' "$list" | serials_of_list
done
