# shellcheck shell=sh
# Every certificate in the NSS databases of qnetd and qdevice, one per line: nickname in base64, trust, DER in base64. Changes
# nothing. Arguments: NONCE INSTALLATION [DATABASE [NICKNAME]] (see report.sh). The optional ones narrow the list.
wanted=${2:-}
only=${3:-}

# Turns each PEM certificate from certutil into one line. Arguments: NICKNAME TRUST
lines() {
  awk -v head="$(printf %s "$1" | base64 -w0) $2 " '
    /^-----BEGIN/ { der = ""; inside = 1; next }
    /^-----END/ { print head der; inside = 0; next }
    inside { sub(/\r$/, ""); der = der $0 }'
}

# The certificates that this service has distrusted. There may be one per node ever removed, so a single certutil lists them all, to
# open the database only once. Each comes with all other certificates of its cluster, which share its subject; the serials in the
# nicknames tell them apart.
distrusted='^p,, umpire-revoked-[0-9a-f]*$'
show_distrusted() {
  asked=$(printf '%s\n' "$listed" | grep "$distrusted" | sed 's/^p,, \(.*\)/-L -n \1 -a/')
  [ -n "$asked" ] || return 0
  shown=$(printf '%s\n' "$asked" | certutil -B -i /dev/stdin -d "sql:$1") || return
  printf '%s\n' "$shown" | lines umpire-revoked- p,, | sort -u
}

# A fully or partly unreadable database must not look empty, so return the first failure.
certificates() {
  for live in ${wanted:-/etc/corosync/qnetd/nssdb /var/lib/umpire-qnetd/*/nssdb /etc/corosync/qdevice/net/nssdb}; do
    [ -e "$live/cert9.db" ] || continue
    listed=$(certutil -L -d "sql:$live") || return
    # Nicknames may contain spaces; the trust follows the last one.
    listed=$(printf '%s\n' "$listed" | sed -n 's/^\(.*[^ ]\)  *\([A-Za-z]*,[A-Za-z]*,[A-Za-z]*\) *$/\2 \1/p' | sort -u)
    [ -n "$only" ] || show_distrusted "$live" || return
    while read -r trust nickname; do
      if [ -z "$nickname" ] || [ "$nickname" != "${only:-$nickname}" ]; then continue; fi
      # One nickname may have several certificates.
      shown=$(certutil -L -n "$nickname" -a -d "sql:$live" </dev/null) || return
      printf '%s\n' "$shown" | lines "$nickname" "$trust"
    done <<OTHERS
$(printf '%s\n' "$listed" | grep -v "$distrusted")
OTHERS
  done
}
section certificates certificates
