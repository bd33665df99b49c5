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
[ ! -L "$path" ] || path=$(readlink -f "$path")

sum() { sha256sum <"$1" | cut -d ' ' -f 1; }
# A file without a version counts as 0.
running() { key=$(timeout -s KILL 5 corosync-cmapctl totem.config_version 2>/dev/null) && key=${key##* = } && echo "${key:-0}"; }
reload() { timeout -s KILL 30 corosync-cfgtool -R; }

# Quorum without the device's votes, and every node online: otherwise one of them would miss the reload.
require_votes() { has_votes "$votes" "$nodes" || postpone 'a node is away, or the votes would not make a quorum'; }

# On Proxmox VE the rename reloads corosync, and the writes before it may have waited for a node to be given up.
put() (
  aside=$path.umpire-new
  case $path in /etc/pve/*) lock_pve_config || exit ;; *) cp -p "$path" "$aside" ;; esac
  cat "$1" >"$aside" && { sync "$aside" 2>/dev/null || true; } && { [ "$role" != writes ] || has_votes "$votes" "$nodes"; } &&
    [ "$(sum "$path")" = "$now" ] && mv -f "$aside" "$path" && exit
  rm -f "$aside"
  exit 1
)

finish() {
  say "$1"
  remove_timer "$name"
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
  require_votes
  systemctl stop "$unit"
  rm -f "/etc/systemd/system/multi-user.target.wants/$unit"
  systemctl reset-failed "$unit" 2>/dev/null || true
}

case $path in /etc/pve/*) require_pve ;; esac
now=$(sum "$path")
[ -n "$now" ] || postpone "$path cannot be read"
case $now in "$before" | "$after" | "$restored") ;; *) finish 'corosync.conf was edited in the meantime; the edited version stays' ;; esac
runs=$(running)
[ -n "$runs" ] || postpone 'corosync does not run, or does not answer'

case $runs in
"$restored_version")
  mend_device
  finish 'the previous configuration is restored'
  ;;
"$before_version")
  # No corosync loaded the change, so only the file is restored. Not on Proxmox VE: pmxcfs has copied the new file to /etc/corosync, and
  # never replaces that by a lower version.
  case $role in reloads | follows) [ "$now" = "$before" ] || { put "$home/before" && now=$before; } || exit 0 ;; esac
  [ "$now" != "$before" ] || finish 'the change never took effect'
  ;;
"$after_version") ;;
*) finish "corosync runs version $runs, which does not belong to this change" ;;
esac

# The node that reloads sees the result at once, the others when their timer next fires.
case $role in
waits) exit 0 ;;
follows)
  [ "$now" = "$restored" ] || put "$home/restored"
  exit 0
  ;;
writes)
  require_votes
  # pmxcfs does not repeat a reload that has failed.
  if [ "$now" = "$restored" ]; then reload; else put "$home/restored" || exit 0; fi
  ;;
*)
  # Without the old text here, a reload would leave this node with another configuration than the rest.
  [ "$now" = "$restored" ] || put "$home/restored" || exit 0
  require_votes
  reload
  ;;
esac
give_up=$(($(date +%s) + 10))
until [ "$(running)" = "$restored_version" ]; do
  [ "$(date +%s)" -lt "$give_up" ] || exit 0
  sleep 0.1
done
mend_device
finish 'the change was not confirmed in time; the previous configuration is restored'
