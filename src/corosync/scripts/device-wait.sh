# shellcheck shell=sh disable=SC2034
# The files with which a node keeps its device off on purpose. systemd obeys the first two.

# Exists while it waits after a boot. It says for what: `nodes MINUTES-LEFT` or `arbiter`.
booting=/run/umpire-alone.booting
# Exists while it waits because another node runs alone. A reboot must not end that, so it has a copy on disk.
waiting=/run/umpire-alone.waiting
stored_waiting=/var/lib/umpire-supervisor/lone-node
# Exists once the wait is over for this boot. A node that has had quorum may run guests, and must get its vote back before a watchdog fires.
booted=/run/umpire-alone.booted
# Exists from when it has stopped waiting for nodes that may have newer data, until they have joined.
outdated=/var/lib/umpire-supervisor/may-be-outdated

lock_device() {
  exec 8>>/run/umpire-alone.lock
  flock 8
}

# Arguments: FILE TEXT. On a full disk, the file is removed.
store_note() {
  mkdir -p "${1%/*}"
  { echo "$2" >"$1.new" && sync "$1.new" && mv "$1.new" "$1"; } 2>/dev/null || rm -f "$1" "$1.new"
  sync "${1%/*}"
}

device_waits() { [ -e "$booting" ] || [ -e "$waiting" ]; }
has_wait_to_report() { device_waits || [ -e "$outdated" ]; }

device_wait() {
  if [ -e "$waiting" ]; then echo lone-node; elif [ -e "$booting" ]; then cat "$booting"; else echo given-up; fi
}

# Only after a person has stated that the missing nodes are off, and with the lock.
end_wait() {
  [ "$(device_wait)" = arbiter ] || store_note "$outdated" ''
  : >"$booted"
  rm -f "$stored_waiting" "$waiting" "$booting"
  logger -t umpire-alone 'The quorum device no longer waits. A person has confirmed that the missing nodes are off.' 2>/dev/null
}
