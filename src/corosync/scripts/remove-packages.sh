# shellcheck shell=sh
# Removes the packages that install-packages.sh installed, unless something else now needs them. Arguments: RECORD
record=$1.brought
export DEBIAN_FRONTEND=noninteractive LC_ALL=C

# They may be needed by another job, by one of our qnetd instances (an undone one has left nothing by now), or by a dependent package.
needed() {
  for other in /var/lib/umpire/packages-*.brought /etc/corosync/qnetd/nssdb.umpire-* /var/lib/umpire-qnetd/*; do
    if [ -e "$other" ] && [ "$other" != "$record" ]; then return 0; fi
  done
  # shellcheck disable=SC2086 # one word a package
  would=$(apt-get -s purge $there) || refuse packages_unavailable 'apt-get cannot tell what a purge would remove'
  more=$(printf '%s\n' "$would" | awk '$1 == "Purg" || $1 == "Remv" { sub(/:.*/, "", $2); print $2 }' | sort -u | comm -13 "$record" -)
  [ -n "$more" ]
}

if [ -e "$record" ]; then
  # shellcheck disable=SC2016 # the braces are dpkg-query's, not the shell's
  there=$(dpkg-query -W -f '${db:Status-Status} ${Package}\n' | sed -n 's/^installed //p' | sort | comm -12 "$record" -)
  if [ -n "$there" ] && ! needed; then
    # shellcheck disable=SC2086 # one word a package
    apt-get -q -y -o DPkg::Lock::Timeout=30 purge $there >&2 || refuse packages_unavailable 'apt-get purge failed'
  fi
fi
rm -f "$1" "$record" "$record.new"
rmdir /var/lib/umpire 2>/dev/null || true
