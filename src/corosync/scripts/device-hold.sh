# shellcheck shell=sh
# Prints whether a hand-over keeps the device from starting, and whether that has lasted longer than a hand-over takes. The exact age
# would make every reading a new one. A date in the future means that the clock was set back.
device_hold() {
  [ -e /etc/corosync/qdevice/umpire-hold ] || return 0
  held_at=$(stat -c %Y /etc/corosync/qdevice/umpire-hold 2>/dev/null) || return 0
  held_for=$(($(date +%s) - held_at))
  if [ "${held_for#-}" -lt 30 ]; then echo brief; else echo lasting; fi
}
