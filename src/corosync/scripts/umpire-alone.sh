# shellcheck shell=sh
# Gives the last node of a cluster quorum, without the service and without the arbiter. It is installed as /usr/local/sbin/umpire-alone.
# corosync never expects fewer votes than those of the node and its device, so `pvecm expected 1` has no effect until the device has none.
# Only the running corosync is changed. docs/how-to/run-alone.md is the page for users.
usage() {
  cat <<'USAGE'
umpire-alone        give this node quorum while all other nodes are switched off
umpire-alone end    stop running alone; this happens by itself when the other nodes are back
USAGE
}
PATH=/usr/sbin:/usr/bin:/sbin:/bin
LC_ALL=C
export PATH LC_ALL
unit=corosync-qdevice.service
# systemd does not start the device while this file exists. It contains what `membership` printed when the node began to run alone.
marker=/run/umpire-alone

refuse() {
  printf '%s\n' "$@" >&2
  exit 70
}

confirm() {
  printf '%s Type yes or no: ' "$1"
  read -r answer
  [ "$answer" = yes ] || refuse 'Nothing was changed.'
}

lock() {
  exec 8>>/run/umpire-alone.lock
  flock 8
}

# A daemon that hangs blocks its tools forever.
cmap() { timeout -s KILL 5 corosync-cmapctl "$@" 2>/dev/null; }
quorumtool() { timeout -s KILL 5 corosync-quorumtool "$@" 2>/dev/null; }

# Fails if corosync does not answer.
read_corosync() {
  keys=$(cmap runtime.members. nodelist. quorum.) || return
  view=$(quorumtool -s)
  [ -n "$(shown Quorate)" ]
}

# Argument: a pattern for keys of cmap.
values() { printf '%s\n' "$keys" | sed -n "s/^$1 ([a-z0-9]*) = //p"; }
# Argument: a label in the output of corosync-quorumtool.
shown() { printf '%s\n' "$view" | sed -n "s/^$1: *//p"; }

is_quorate() { [ "$(shown Quorate)" = Yes ]; }
has_device() { [ -n "$(values quorum.device.model)" ]; }
uses_lms() { [ "$(values quorum.device.net.algorithm)" = lms ]; }
listed_nodes() { values 'nodelist.node.[0-9]*.ring0_addr' | grep -c .; }
joined_nodes() { values 'runtime.members.[0-9]*.status' | grep -c '^joined$'; }

# Changes when corosync restarts and whenever a node joins, however briefly. A reload does not change it.
membership() {
  joins=$(values 'runtime.members.[0-9]*.join_count' | awk '{ sum += $1 } END { print sum }')
  echo "$(systemctl show -p InvocationID --value corosync.service) $joins"
}

other_nodes() {
  values 'nodelist.node.[0-9]*.name' | grep -vxF "$(values "nodelist.node.$(values nodelist.local_node_pos).name")" | paste -sd ' ' -
}

# Whether the nodes that have joined reach the configured quorum without a vote from the arbiter.
has_enough_nodes() {
  votes=$(listed_nodes)
  if uses_lms; then votes=$((2 * votes - 1)); elif has_device; then votes=$((votes + 1)); fi
  [ "$(joined_nodes)" -gt $((votes / 2)) ]
}

# The arbiter denies its vote to a single node only if it gives it to another, except with ffsplit and more than two nodes.
arbiter_prefers_another() {
  uses_lms || [ "$(listed_nodes)" = 2 ] || return 1
  device=$(timeout -s KILL 2 corosync-qdevice-tool -sv 2>/dev/null)
  printf '%s\n' "$device" | grep -q '^State:.*Connected$' && printf '%s\n' "$device" | grep -q '^Poll timer running:.*Yes$'
}

# Arguments: SECONDS COMMAND…
await() {
  tries=$(($1 * 5))
  shift
  until read_corosync && "$@"; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || return 1
    sleep 0.2
  done
}

# After a node is lost, corosync-quorumtool goes on counting it for up to 30 seconds, while corosync waits for the device.
is_settled() { [ "$(shown Nodes)" = "$(joined_nodes)" ]; }

require_corosync() {
  read_corosync || refuse 'corosync does not answer. Run "systemctl restart corosync", wait a minute, and try again.'
}

require_last_node() {
  require_corosync
  is_settled || { echo 'Waiting until corosync has counted the nodes.' && await 40 is_settled; }
  if is_quorate; then
    [ ! -e "$marker" ] || refuse 'This node already runs alone. Nothing was changed.'
    refuse 'This node has quorum. Nothing was changed.'
  fi
  [ "$(joined_nodes)" = 1 ] ||
    refuse 'This node sees another node. Nothing was changed.' 'Start more nodes, or shut down all but one and try again on that one.'
  ! arbiter_prefers_another ||
    refuse 'The arbiter gives its vote to another node, so that node is running. Nothing was changed.' \
      'Repair the network between the nodes, or switch the other node off and wait a minute.'
}

# A device that waits for a name server ignores SIGTERM for a long time.
stop_device() {
  timeout 5 systemctl stop "$unit" 2>/dev/null || { systemctl kill -s KILL "$unit" && systemctl stop "$unit"; } 2>/dev/null
}

# corosync rejects one expected vote if another node has joined meanwhile.
lower_quorum() { cmap -s quorum.device.votes u32 0 && quorumtool -e 1; }

# corosync-qdevice accepts ffsplit only with one vote. With lms, corosync calculates the votes if the key is missing or -1. Deleting the
# key is not enough, because corosync reads it once more before it is gone.
restore_device_votes() {
  [ "$(values quorum.device.votes)" = 0 ] || return 0
  if uses_lms; then
    cmap -s quorum.device.votes u32 4294967295 && cmap -d quorum.device.votes
  else
    cmap -s quorum.device.votes u32 1
  fi
}

# A device that a hand-over holds does not start: systemd checks that.
rejoin() {
  restore_device_votes || refuse 'corosync did not accept the votes of the device. Try again.'
  rm -f "$marker"
  logger -t umpire-alone 'This node no longer runs alone.' 2>/dev/null
  has_device && systemctl -q is-enabled "$unit" 2>/dev/null || return 0
  systemctl reset-failed "$unit" 2>/dev/null
  # The device requires corosync, so a plain start would cancel a stop of corosync that has just begun.
  systemctl start --no-block --job-mode=ignore-requirements "$unit"
}

begin() {
  require_last_node
  cat <<WARNING
This gives $(uname -n) quorum on its own, so that it can run guests and services.

DANGER: if another node is running, or starts while it cannot reach this one,
both may run the same guests and destroy their data. A node that does not
answer may still be running. Check its power, or unplug it.

Other nodes: $(other_nodes)

WARNING
  confirm 'Are they all switched off, and will they stay off until the network between the nodes works?'
  lock
  require_last_node
  membership >"$marker"
  [ -e "$marker" ] || refuse "$marker cannot be written. Nothing was changed."
  stop_device
  if ! { lower_quorum && await 10 is_quorate; }; then
    read_corosync && rejoin
    refuse 'This node did not get quorum. Check "corosync-quorumtool -s", and try again.'
  fi
  logger -t umpire-alone 'This node runs alone. A person has confirmed that all other nodes are off.' 2>/dev/null
  cat <<'DONE'
This node has quorum and runs alone. That ends by itself when the other nodes
have joined again. After a reboot of this node, run umpire-alone again.
DONE
}

end() {
  [ -e "$marker" ] || { echo 'This node does not run alone.' && return; }
  require_corosync
  if is_quorate && ! has_enough_nodes; then
    cat <<'WARNING'
Too few nodes are back, so this node will lose quorum. It gets it back within
seconds only if it reaches the arbiter, and the arbiter's vote is enough.
With HA, a node that has no quorum for a minute reboots.

WARNING
    confirm 'Stop running alone?'
  fi
  lock
  require_corosync
  rejoin
  await 15 is_quorate || refuse 'This node no longer runs alone, and has no quorum. To get it back, run umpire-alone.'
  echo 'This node no longer runs alone, and has quorum.'
}

# A reload, as in `pvecm delnode`, gives the device its votes back and so takes quorum away. What the person has confirmed still holds
# then, so the node goes on alone. It no longer holds once another node has been seen, or corosync has restarted.
end_if_due() {
  [ -e "$marker" ] || return 0
  lock
  [ -e "$marker" ] && read_corosync || return 0
  if has_enough_nodes; then
    rejoin
  elif ! is_quorate; then
    if [ "$(membership)" = "$(cat "$marker")" ]; then lower_quorum; else rejoin; fi
  fi
}

case $* in
'') action=begin ;;
end) action=end ;;
'end --if-due') action=end_if_due ;;
-h | --help) usage && exit ;;
*) usage >&2 && exit 64 ;;
esac
[ "$(id -u)" = 0 ] || refuse 'Run this as root.'
"$action"
