# shellcheck shell=sh
# Functions for the lock under which Proxmox VE's own tools change corosync.conf (cfs_lock in PVE::Cluster).
pve_lock=/etc/pve/priv/lock/file-corosync_conf
# Our node's name and the lock's time, while we hold it. This file survives a power cut, and every node sees it. It cannot be in the
# lock's directory, because that would then never expire.
pve_holder=/etc/pve/priv/umpire-lock

# Removes what a write on this node has left, when it lost its power, its quorum or pve-cluster. Only one of our scripts runs on a host
# at a time, so that write is over.
clear_own_pve_write() {
  [ -e "$pve_holder" ] || return 0
  read -r pve_node pve_time <"$pve_holder"
  [ "$pve_node" = "$(uname -n)" ] || return 0
  rm -f /etc/pve/corosync.conf.umpire-new || return
  [ "$(stat -c %Y "$pve_lock" 2>/dev/null)" != "$pve_time" ] || rmdir "$pve_lock" || return
  rm -f "$pve_holder"
}

# pmxcfs releases the lock if it has known it for more than two minutes.
expire_pve_lock() { touch -c -d @0 "$pve_lock" 2>/dev/null; }

# Takes the lock until this shell ends. It fails after two seconds, because a hand-over cannot wait longer.
lock_pve_config() {
  pve_tries=10
  mkdir -p "${pve_lock%/*}" || return
  clear_own_pve_write
  # A signal would leave the lock behind, and what is done under it takes milliseconds.
  until trap '' TERM && mkdir "$pve_lock" 2>/dev/null; do
    trap - TERM
    expire_pve_lock
    pve_tries=$((pve_tries - 1))
    [ "$pve_tries" -gt 0 ] || return
    sleep 0.2
  done
  trap 'rmdir "$pve_lock" && rm -f "$pve_holder"' EXIT
  echo "$(uname -n) $(stat -c %Y "$pve_lock")" >"$pve_holder" || true
}
