# shellcheck shell=sh
# Installs Debian packages and prints the ones that were added. Arguments: RECORD PACKAGE…
# RECORD.brought records what apt planned to install, for a repeated run or an undo. Anything else installed meanwhile is not ours.
record=$1.brought
shift
export DEBIAN_FRONTEND=noninteractive LC_ALL=C UMPIRE_INSTALLS=yes
# Another job has installed them since this one was planned. The empty record keeps an undo of that job from removing them.
# shellcheck disable=SC2016 # the braces are dpkg-query's, not the shell's
if [ ! -e "$record" ] && [ "$(dpkg-query -W -f '${db:Status-Status}\n' "$@" 2>/dev/null | grep -cx installed)" = $# ]; then
  mkdir -p "$(dirname "$record")" && : >"$record" && exit 0
fi
# This fails if any one repository does, as Proxmox VE's enterprise repository does without a subscription. The others are updated anyway.
failure='apt-get cannot tell what it would install'
apt-get -q -o DPkg::Lock::Timeout=30 update >&2 || failure='apt-get update failed, and the packages are not in the lists that it has'
if [ ! -e "$record" ]; then
  would=$(apt-get -s --no-install-recommends install "$@") || refuse packages_unavailable "$failure"
  mkdir -p "$(dirname "$record")"
  # Upgraded packages were already installed; apt shows their old version in brackets.
  printf '%s\n' "$would" | awk '$1 == "Inst" && $3 !~ /^\[/ { sub(/:.*/, "", $2); print $2 }' | sort -u >"$record.new" &&
    mv "$record.new" "$record"
  [ -e "$record" ] || refuse packages_unavailable "$record cannot be written"
fi
apt-get -q -y --no-install-recommends -o DPkg::Lock::Timeout=30 -o Dpkg::Options::=--force-confold install "$@" >&2 ||
  refuse packages_unavailable 'apt-get install failed'
# shellcheck disable=SC2016 # the braces are dpkg-query's, not the shell's
dpkg-query -W -f '${db:Status-Status} ${Package}\n' | sed -n 's/^installed //p' | sort | comm -12 "$record" -
