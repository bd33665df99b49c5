# shellcheck shell=sh
# Runs unattended on the node, from the timer that arm-restore.sh set, if a change of corosync.conf was not confirmed in time.
# Repeats every half minute until it is done. Nothing copies files between nodes, so they coordinate by time: each puts the old text
# (under a version above the new one) in place, and a minute and a half later one of them reloads for all, if every node is online
# and their votes make a quorum without the device's.
# Arguments: NAME CONFIG-PATH ROLE BEFORE-SHA256 BEFORE-VERSION AFTER-SHA256 AFTER-VERSION RESTORED-SHA256 RESTORED-VERSION NODES
#   VOTES DEVICE
# ROLE: `reloads`, `follows`, `writes` (Proxmox VE: writes the master copy, which pmxcfs distributes and reloads) or `waits` (its
# other nodes).
# DEVICE: `stops` one that the change began to use, `starts` one that it removed.
name=$1 path=$2 role=$3 before=$4 before_version=$5 after=$6 after_version=$7
shift 7
restored=$1 restored_version=$2 nodes=$3 votes=$4 device=$5
home=/var/lib/umpire/$name
units=/etc/systemd/system
PATH=/usr/sbin:/usr/bin:/sbin:/bin
LC_ALL=C
export PATH LC_ALL
[ ! -L "$path" ] || path=$(readlink -f "$path")

# The same lock as every change of a job.
mkdir -p /run/umpire
exec 9>>/run/umpire/lock
flock -w 20 9 || exit 0

say() { echo "umpire: $1"; }
sum() { sha256sum <"$1" | cut -d ' ' -f 1; }
# A file without a version counts as 0.
running() { key=$(corosync-cmapctl totem.config_version 2>/dev/null) && key=${key##* = } && echo "${key:-0}"; }

# Quorum without the device's votes, and every node online: otherwise one of them would miss the reload.
votes_stand() {
  corosync-quorumtool -s 2>/dev/null | awk -v nodes="$nodes" -v needed="$votes" '
    /^Nodes:/ { online = $2 }
    /^Quorate:/ { quorate = ($2 == "Yes") }
    /^Total votes:/ { total = $3 }
    /^Quorum:/ { quorum = $2 }
    $1 ~ /^(0|0x0+)$/ { device = $2 }
    END {
      if (needed < quorum) needed = quorum
      exit !(quorate && quorum > 0 && online == nodes && total - device >= needed)
    }'
}

put() (
  aside=$path.new
  case $path in /etc/pve/*) lock_pve_config || exit ;; *) aside=$path.umpire-new && cp -p "$path" "$aside" ;; esac
  [ "$(sum "$path")" = "$now" ] && cat "$1" >"$aside" && { sync "$aside" 2>/dev/null || true; } && mv -f "$aside" "$path"
)

finish() {
  rm -f "$units/timers.target.wants/$name.timer" "$units/$name.timer" "$units/$name.service"
  [ ! -e "$home/made-wants" ] || rmdir "$units/timers.target.wants" 2>/dev/null || true
  systemctl stop "$name.timer"
  rm -f "/var/lib/systemd/timers/stamp-$name.timer"
  rm -rf "$home" "/run/umpire/$name.armed"
  rmdir /var/lib/umpire 2>/dev/null
  # After a boot the units stay in systemd's memory as long as it thinks that timers.target wants them.
  systemctl daemon-reload
  exit 0
}

mend_device() {
  unit=corosync-qdevice.service
  if [ "$device" = starts ]; then
    # See hold-qdevice.sh.
    rm -rf "/run/systemd/system/$unit.d/umpire-hold.conf"
    systemctl daemon-reload
    [ -e "/etc/systemd/system/multi-user.target.wants/$unit" ] ||
      ln -sf "/lib/systemd/system/$unit" "/etc/systemd/system/multi-user.target.wants/$unit"
    systemctl start "$unit"
    return 0
  fi
  systemctl -q is-active "$unit" || return 0
  votes_stand || exit 0
  systemctl stop "$unit"
  rm -f "/etc/systemd/system/multi-user.target.wants/$unit"
  systemctl reset-failed "$unit" 2>/dev/null || true
}

now=$(sum "$path")
case $now in "$before" | "$after" | "$restored") ;; *) say 'corosync.conf was edited in the meantime; the edited version stays' && finish ;; esac
runs=$(running)
[ -n "$runs" ] || exit 0

if [ "$runs" = "$restored_version" ]; then
  mend_device
  say 'the previous configuration is restored'
  finish
fi
if [ "$runs" = "$before_version" ]; then
  # No corosync loaded the change, so only the file is restored.
  [ "$role" = waits ] || [ "$now" = "$before" ] || put "$home/before" || exit 0
  say 'the change never took effect'
  finish
fi
[ "$runs" = "$after_version" ] || { say "corosync runs version $runs, which does not belong to this change" && finish; }

# The node that reloads sees the result at once, the others when their timer next fires.
case $role in
waits) exit 0 ;;
follows)
  [ "$now" = "$restored" ] || put "$home/restored"
  exit 0
  ;;
writes)
  votes_stand || { say 'not now: a node is away, or the votes would not make a quorum' && exit 0; }
  [ "$now" = "$restored" ] || put "$home/restored"
  ;;
*)
  [ "$now" = "$restored" ] || put "$home/restored"
  votes_stand || { say 'not now: a node is away, or the votes would not make a quorum' && exit 0; }
  corosync-cfgtool -R
  ;;
esac
tries=100
until [ "$(running)" = "$restored_version" ]; do
  tries=$((tries - 1))
  [ "$tries" -gt 0 ] || exit 0
  sleep 0.1
done
mend_device
say 'the change was not confirmed in time; the previous configuration is restored'
finish
