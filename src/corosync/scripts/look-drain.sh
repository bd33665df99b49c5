# shellcheck shell=sh
# What decides whether this node may be rebooted, or is back, apart from its vote. Changes nothing. Arguments: NONCE (see report.sh)
self=$(hostname -s)

lock_mark() { [ ! -e /run/umpire/reboot-lock ] || cat /run/umpire/reboot-lock; }

# Arguments: FILE
is_held() { [ -e "$1" ] && ! flock -ns 8 8<"$1"; }

# Those of change-guest.sh. They come first: whatever one has done before it ended is then in the other lines.
own_commands() {
  units=$(systemctl list-units --plain --no-legend --state=active,activating,deactivating 'umpire-guest-*') || return
  printf '%s\n' "$units" | sed -n 's/^umpire-guest-\([0-9]*\)[.]service .*/command \1/p'
}

# A hibernated guest keeps its lock for as long as it is off. With getline, a guest that has just left is not an error.
configured_guests() {
  awk 'BEGIN {
    for (i = 1; i < ARGC; i++) {
      if (!match(ARGV[i], /[0-9]+\.conf$/)) continue
      print "guest", id = substr(ARGV[i], RSTART) + 0
      while ((getline line <ARGV[i]) > 0 && line !~ /^\[/) if (line ~ /^lock:/ && line !~ /suspended/) print "locked", id
      close(ARGV[i])
    }
  }' "/etc/pve/nodes/$self"/qemu-server/*.conf "/etc/pve/nodes/$self"/lxc/*.conf
}

# As Proxmox VE finds them (vm_running_locally and list_active_containers). What pvestatd reports is up to ten seconds old.
running_guests() {
  for file in /run/qemu-server/*.pid; do
    id=${file##*/}
    if read -r pid 2>/dev/null <"$file" && grep -qsF "qemu-server/$id" "/proc/$pid/cmdline"; then echo "running ${id%.pid}"; fi
  done
  sed -n 's|.* @/var/lib/lxc/\([0-9]*\)/command$|running \1|p' /proc/net/unix
}

# A task that runs has no end time: UPID:NODE:PID:START:TIME:TYPE:ID:USER: 0
tasks() {
  [ -e /var/log/pve/tasks/active ] || return 0
  while IFS=: read -r _ _ pid _ _ type rest; do
    case $type in vncproxy | vncshell | spiceproxy | spiceshell | termproxy) continue ;; esac
    case $rest in *': 0') [ ! -d "/proc/$((0x$pid))" ] || echo "task $type" ;; esac
  done </var/log/pve/tasks/active
}

# A complete list closes with `end`.
work() {
  [ -e /etc/pve/.members ] && own_commands && configured_guests && running_guests && tasks || return
  ! is_held /run/vzdump.lock || echo 'task vzdump'
  # A replication sets no lock in the configuration, and is no task.
  for file in /var/lock/pve-manager/pve-migrate-*; do ! is_held "$file" || echo "copied ${file##*-}"; done
  for unit in pve-ha-crm pve-ha-lrm; do systemctl is-active --quiet "$unit.service" || echo "stopped $unit"; done
  [ ! -s /etc/pve/ha/crm_commands ] || echo 'ha queue'
  [ ! -e "/etc/pve/priv/lock/ha_agent_${self}_lock" ] || echo 'ha agent-lock'
  echo end
}

section bootId cat /proc/sys/kernel/random/boot_id
section lockMark lock_mark
if is_proxmox; then
  section work work
  section haManager ha_status /etc/pve/ha/manager_status
  section haNode ha_status "/etc/pve/nodes/$self/lrm_status"
  section clock date +%s%N
fi
