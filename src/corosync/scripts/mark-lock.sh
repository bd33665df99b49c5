# shellcheck shell=sh
# Notes which node has the reboot lock, for an Umpire whose database was restored and does not know that.
# Arguments: LOCK to remove its mark; or LOCK NODE [FORMER], where FORMER is a lock that has ended, and whose mark may be replaced.
marked=
[ ! -e /run/umpire/reboot-lock ] || read -r marked _ </run/umpire/reboot-lock
if [ $# = 1 ]; then
  [ "$marked" != "$1" ] || rm /run/umpire/reboot-lock
  exit
fi
case $marked in
  '' | "$1" | "${3:-}") remember reboot-lock "$1 $2" ;;
  *) refuse lock_unknown 'another reboot lock has left its mark in /run/umpire/reboot-lock' ;;
esac
