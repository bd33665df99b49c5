# shellcheck shell=sh
# corosync stores its ring id at each change of the membership, and exits if it cannot (corosync_ring_id_store in main.c). Until then,
# nothing else shows that. These functions write nothing, and start one program on a healthy node.

# Sets `state` to corosync's state directory, and `view` to the root of its mounts while it runs.
find_state_directory() {
  state=/var/lib/corosync
  view=
  if read -r pid 2>/dev/null </run/corosync.pid && read -r program 2>/dev/null <"/proc/$pid/comm" && [ "$program" = corosync ]; then
    view=/proc/$pid/root
    # shellcheck disable=SC3013 # not POSIX, but in each shell that Debian has as sh
    [ ! "/proc/$pid/cwd" -ef "$view$state" ] || return 0
  fi
  configured=$(sed -n 's/^[[:space:]]*state_dir[[:space:]]*:[[:space:]]*\(.*[^[:space:]]\).*/\1/p' /etc/corosync/corosync.conf 2>/dev/null)
  state=${configured:-$state}
}

# Opens the ring ids for writing: after disk errors, recent kernels reject that although the mount still counts as writable.
write_fault() {
  for ring in "$view$state"/ringid_*; do
    if [ -e "$ring" ] || [ ! -w "$view$state" ] && ! true 2>/dev/null <>"$ring"; then
      case $(true 2>&1 <>"$ring") in *Read-only* | *Input/output*) fault=read_only ;; *) fault=not_writable ;; esac
    fi
  done
}

# corosync runs as root, so it may use the reserve of ext4, except for 4096 blocks that the file system keeps for itself.
space_fault() {
  # shellcheck disable=SC2046 # one word a field
  set -- $(stat -f -c '%t %S %a %f %c %d' "$view$state" 2>/dev/null)
  [ $# = 6 ] || return 0
  blocks=$3
  [ "$1" != ef53 ] || [ $(($4 - 4096)) -le "$3" ] || blocks=$(($4 - 4096))
  if [ "$blocks" -lt $((1048576 / $2)) ]; then
    fault=disk_full
  elif [ "$5" != 0 ] && [ "$6" = 0 ]; then
    fault=no_inodes
  fi
}

# systemd may create the directory at the next start, so its absence only counts if corosync runs, or has exited over it.
needs_missing_directory() {
  [ -n "$view" ] || case $(systemctl show -p ExecMainStatus --value corosync.service 2>/dev/null) in 16 | 21) ;; *) false ;; esac
}

# Prints the fault and the directory, or nothing.
state_fault() {
  find_state_directory
  fault=
  if [ -d "$view$state" ]; then
    write_fault
    [ -n "$fault" ] || space_fault
  elif needs_missing_directory; then
    fault=missing
  fi
  # If corosync has just ended, its view is gone.
  [ -z "$fault" ] || [ ! -d "$view/" ] || echo "$fault $state"
}
