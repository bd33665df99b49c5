# shellcheck shell=sh
# A function that succeeds if another host has the vote address of this one. It asks the boot guard that is installed, of whichever
# release, because only that fits what was noted about the network. Sets `guarded_address`.
has_duplicate_address() {
  [ -e /etc/umpire-guard/address ] && read -r guarded_address guarded_network </etc/umpire-guard/address || return
  [ "$guarded_network" = silent ] || return
  perl /etc/umpire-guard/check 0 "$guarded_address" silent >/dev/null 2>&1
  [ $? = 75 ]
}
