# shellcheck shell=sh
# Takes the lock under which Proxmox VE's own tools change corosync.conf, until this shell ends (cfs_lock in PVE::Cluster). It fails
# after two seconds, because a hand-over cannot wait longer.
lock_pve_config() {
  pve_lock=/etc/pve/priv/lock/file-corosync_conf
  pve_ours=/run/umpire/pve-lock
  pve_tries=10
  mkdir -p "${pve_lock%/*}" || return
  # A change that costs this node its quorum cannot release the lock, and its undo must not have to wait for it to expire.
  if [ -s "$pve_ours" ] && [ "$(stat -c %Y "$pve_lock" 2>/dev/null)" = "$(cat "$pve_ours")" ]; then rmdir "$pve_lock"; fi
  # A signal would leave the lock behind, and what is done under it takes milliseconds.
  until trap '' TERM && mkdir "$pve_lock" 2>/dev/null; do
    trap - TERM
    # Asks pmxcfs to release the lock if it is more than two minutes old.
    touch -c -d @0 "$pve_lock" 2>/dev/null
    pve_tries=$((pve_tries - 1))
    [ "$pve_tries" -gt 0 ] || return
    sleep 0.2
  done
  trap 'rmdir "$pve_lock" && rm -f "$pve_ours"' EXIT
  stat -c %Y "$pve_lock" >"$pve_ours" || true
}
