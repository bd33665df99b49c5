# shellcheck shell=sh disable=SC2034
# Where a standby has its copy of Umpire, and how scripts use the program that is installed there. scripts/installation.sh and
# src/kernel/standby-copy.ts know these paths too.
standby_home=/var/lib/umpire-standby
# While it exists, the unit of Umpire does not start.
copy=$standby_home/copy
took_over=$standby_home/took-over
release=/opt/umpire/current

installed_umpire() { (cd / && "$release/node" "$release/dist/umpire.cjs" "$@"); }

installed_version() { sed -n 's/^ *"version": *"\([^"]*\)".*/\1/p' "$release/package.json"; }

# Arguments: the VERSION of the first server
require_version() {
  [ -e "$release/package.json" ] || refuse standby_not_installed 'Umpire is not installed'
  own=$(installed_version)
  oldest=$(printf '%s\n' "$1" "$own" | sort -V | head -n 1)
  { [ "$oldest" = "$1" ] && grep -qs ^STANDBY= "$release/scripts/installation.sh"; } ||
    refuse standby_too_old "its Umpire ($own) is older than that of the first server ($1)"
}

require_copy() {
  [ ! -e "$took_over" ] || refuse standby_took_over 'it has taken over'
  [ -d "$copy" ] || refuse standby_not_installed "its copy of Umpire in $copy is gone"
}
