# shellcheck shell=sh disable=SC2154
# The part of a hand-over that runs on a node. It is installed as /usr/local/sbin/umpire-device, so that a person can finish a hand-over
# without the service. docs/explanation/safety.md#the-hand-over explains the protocol.
usage() {
  cat <<'USAGE'
umpire-device status
umpire-device hold NUMBER NODES
umpire-device release NUMBER HOST PORT DATABASE [TLS]

NUMBER must not be lower than the one that `status` shows. NODES is the number of nodes of the cluster.
Release a node only after `hold` has succeeded on every node, and release all of them for the same qnetd.
USAGE
}
PATH=/usr/sbin:/usr/bin:/sbin:/bin
LC_ALL=C
export PATH LC_ALL
home=/etc/corosync/qdevice
live=$home/net/nssdb

refuse() {
  printf 'umpire: %s: %s\n' "$1" "$2" >&2
  exit 70
}

# Arguments: FILE LINE. The line is on disk, whole, when this returns.
store() {
  if printf '%s\n' "$2" >"$home/umpire-new" && sync "$home/umpire-new" && mv "$home/umpire-new" "$home/$1" && sync "$home"; then return; fi
  refuse hand_over_not_stored "$home/$1 cannot be written: is the disk full?"
}

read_number() {
  number=0 claim=-
  [ ! -e "$home/umpire-number" ] || read -r number claim <"$home/umpire-number"
}

# Takes the lock, and refuses an order that was overtaken. The service first claims the node, and gives its claim in UMPIRE_CLAIM from
# then on. An order of a person has no claim, and so ends that of the service.
# Arguments: NUMBER [claim]
admit() {
  case $1 in '' | *[!0-9]* | ???????????????*) usage >&2 && exit 64 ;; esac
  mkdir -p "$home"
  exec 8>>/run/umpire-device.lock
  flock 8
  read_number
  if [ "${2:-}" = claim ]; then
    [ "$1" -gt "$number" ] || superseded
    store umpire-number "$1 $1"
  else
    { [ "$1" -ge "$number" ] && [ "${UMPIRE_CLAIM:-$claim}" = "$claim" ]; } || superseded
    store umpire-number "$1 ${UMPIRE_CLAIM:--}"
  fi
}

superseded() {
  echo "superseded $number"
  echo "This node has already followed a later order (number $number). Nothing was changed." >&2
  exit 3
}

status() {
  read_number
  echo "number $number"
  if [ -e "$home/umpire-hold" ]; then echo 'held yes'; else echo 'held no'; fi
  echo "database $(readlink "$live" || echo -)"
  echo "side $(cat "$home/umpire-side" 2>/dev/null || echo -)"
}

# corosync-quorumtool still shows the old membership while corosync waits for the device.
sees_all() {
  [ "$(timeout -s KILL 2 corosync-cmapctl runtime.members. | grep -c ' = joined$')" = "$1" ] ||
    refuse membership_differs "corosync does not see all $1 nodes, so the device keeps running"
}

# The new device needs several times as long to start as the hold has taken so far. UMPIRE_HOLD_BY is in hundredths of a second since boot.
is_in_time() {
  [ -n "${UMPIRE_HOLD_BY:-}" ] || return 0
  read -r now _ </proc/uptime
  [ "${now%.*}${now#*.}" -le "$UMPIRE_HOLD_BY" ] ||
    refuse hand_over_too_slow 'the node is too busy to replace the device before its vote expires, so the device keeps running'
}

may_kill() { sees_all "$1" && is_in_time; }

# Arguments: NODES. The file keeps systemd from starting the device, also after a reboot.
hold() {
  store umpire-hold "$(date +%s)"
  kill_qdevice_if may_kill "$1" || exit
  systemctl stop "$unit" || refuse qdevice_not_stopped 'systemctl stop corosync-qdevice failed'
}

# corosync announces the node's votes after each change of a quorum.* key in cmap. If the link has failed and corosync has not noticed yet,
# that message arrives after qnetd has decided the split, and makes the losing half quorate until its device polls again, 5 s later. A new
# token shows that the ring works, or that a new one has formed. The change has to follow it as closely as possible.
tokens() { timeout -s KILL 2 corosync-cmapctl -m stats -g stats.srp.orf_token_rx 2>/dev/null; }
await_token() {
  seen=$(tokens) || return 0
  deadline=$(($(date +%s) + 20))
  while [ "$(tokens)" = "$seen" ] && [ "$(date +%s)" -lt "$deadline" ]; do sleep 0.01; done
}

# systemd runs this before each start of the device, which then reads its address from cmap. Setting it there needs no quorum, unlike
# writing corosync.conf on Proxmox VE.
set_address() {
  [ -e "$home/umpire-side" ] || return 0
  read -r host port tls <"$home/umpire-side"
  await_token
  printf 'quorum.device.net.%s str %s\n' host "$host" port "$port" tls "$tls" | corosync-cmapctl -p /dev/stdin
}

# Arguments: HOST PORT. A device that does not answer is left running.
runs_elsewhere() {
  asks=$(timeout -s KILL 1 corosync-qdevice-tool -s 2>/dev/null | sed -n 's/^QNetd host:[[:space:]]*//p')
  [ -n "$asks" ] && [ "$asks" != "$1:$2" ]
}

# Arguments: HOST PORT DATABASE [TLS]. DATABASE: the name of a job's new database, the same with `.before` for the one that it replaces,
# or `-` to keep the present one. HOST `-` keeps the address.
release() {
  case $3 in
  -) ;;
  nssdb.umpire-*.before) swap_back "$home/net/${3%.before}" "$live" ;;
  nssdb.umpire-*)
    [ -d "$home/net/$3" ] || refuse stage_missing "$home/net/$3 does not exist"
    swap_in "$home/net/$3" "$live"
    ;;
  *) usage >&2 && exit 64 ;;
  esac
  [ ! -d "$home/net" ] || sync "$home/net"
  [ "$1" = - ] || store umpire-side "$1 $2 ${4:-required}"
  rm -f "$home/umpire-hold" && sync "$home"
  # The hold may have been killed while the device was frozen.
  systemctl kill -s CONT "$unit" 2>/dev/null
  if [ "$1" != - ] && runs_elsewhere "$1" "$2"; then systemctl stop "$unit"; fi
  # The lock is not held while systemd waits for corosync. A later hold still stops the device, or keeps it from starting.
  exec 8>&-
  systemctl start "$unit" || { systemctl reset-failed "$unit" && systemctl start "$unit"; } ||
    refuse qdevice_not_started 'systemctl start corosync-qdevice failed'
}

# The service reads the output, and gets no such line.
tell_person() { [ -n "${UMPIRE_CLAIM:-}" ] || echo "$1"; }

case ${1:-status}.$# in
status.[01]) status && { [ ! -e "$home/umpire-note" ] || cat "$home/umpire-note"; } ;;
claim.2) admit "$2" claim && status ;;
hold.3) raise_priority && admit "$2" && hold "$3" && tell_person 'The device is held. Release this node only after every node has said this.' ;;
release.[56]) raise_priority && admit "$2" && shift 2 && release "$@" && tell_person 'The device is released, and has started.' ;;
set-address.1) raise_priority && set_address ;;
*) usage >&2 && exit 64 ;;
esac
