# shellcheck shell=sh disable=SC2154
# Installs Debian packages and prints the ones that were added. Arguments: RECORD PACKAGE…
# RECORD.brought records what apt planned to install, for a repeated run or an undo. Anything else installed meanwhile is not ours.
record=$1.brought
shift
export UMPIRE_INSTALLS=yes

# A purge would also delete what an earlier installation has left, such as /etc/nftables.conf or the CA of a qnetd.
note_configuration() {
  left=$(packages_in config-files | comm -12 "$record.new" -)
  if [ -n "$left" ] || { grep -qx corosync-qnetd "$record.new" && [ -e /etc/corosync/qnetd/nssdb ]; }; then : >"$record.no-purge"; fi
}

# Another job has installed them since this one was planned. The empty record keeps an undo of that job from removing them.
if [ ! -e "$record" ] && [ "$(packages_in installed "$@" | grep -c .)" = $# ]; then
  mkdir -p "$(dirname "$record")" && : >"$record" && exit 0
fi
plan_installation "$(paste -s -d ' ' "$record" 2>/dev/null)" "$@"
if [ ! -e "$record" ]; then
  mkdir -p "$(dirname "$record")"
  printf '%s\n' "$plan" | awk '$1 == "add" { print $2 }' | sort -u >"$record.new" && note_configuration && mv "$record.new" "$record"
  [ -e "$record" ] || refuse packages_unavailable "$record cannot be written"
fi
# shellcheck disable=SC2086 # one word a package
apt_change --no-upgrade --no-remove install "$@" $older || refuse packages_unavailable 'apt-get install failed'
packages_in installed | comm -12 "$record" -
