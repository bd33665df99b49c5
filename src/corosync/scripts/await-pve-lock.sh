# shellcheck shell=sh disable=SC2154
# Waits until Proxmox VE's lock on corosync.conf is free. It never fails: the write that follows does, if it needs the lock.
# Arguments: SECONDS SECONDS-WITHOUT-QUORUM
read -r begun _ </proc/uptime
while clear_own_pve_write; [ -e "$pve_lock" ]; do
  expire_pve_lock
  # Without quorum, pmxcfs takes the write permission out of the mode.
  if [ -n "$(find "$pve_lock" -prune -perm -u+w)" ]; then limit=$1; else limit=$2; fi
  read -r now _ </proc/uptime
  [ $((${now%.*} - ${begun%.*})) -lt "$limit" ] || exit 0
  sleep 1
done
rm -f "$pve_holder" /etc/pve/corosync.conf.umpire-new || true
