# shellcheck shell=sh
# Removes the packages that install-packages.sh installed, unless something else now needs them. Arguments: RECORD
record=$1.brought

# They may be needed by another job, or by one of our qnetd instances (an undone one has left nothing by now).
needed() {
  for other in /var/lib/umpire/packages-*.brought /etc/corosync/qnetd/nssdb.umpire-* /var/lib/umpire-qnetd/*; do
    if [ -e "$other" ] && [ "$other" != "$record" ]; then return 0; fi
  done
  return 1
}

if [ -e "$record" ]; then
  there=$(packages_in installed | comm -12 "$record" -)
  if [ -e "$record.no-purge" ]; then verb=remove; else verb=purge; fi
  # shellcheck disable=SC2086 # one word a package
  [ -z "$there" ] || needed || remove_only "$verb" $there
fi
rm -f "$1" "$record" "$record.new" "$record.no-purge"
rmdir /var/lib/umpire 2>/dev/null || true
