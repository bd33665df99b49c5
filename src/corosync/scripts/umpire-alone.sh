# shellcheck shell=sh disable=SC2154
# Gives the last node of a cluster quorum, without the service and without the arbiter. It is installed as /usr/local/sbin/umpire-alone.
# corosync never expects fewer votes than those of the node and its device, so `pvecm expected 1` has no effect until the device has none.
# Only the running corosync is changed. docs/how-to/run-alone.md is the page for users, and docs/explanation/last-node.md explains the
# reservation, which keeps the arbiter from voting for another node meanwhile.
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
# Exists while this node runs alone. It contains what `membership` printed when that began.
marker=/run/umpire-alone
# Exists while the device is set up for a reservation. It contains the configured algorithm and tie-breaker.
settings=/run/umpire-alone.settings
# qnetd admits only devices with the same tie-breaker as those that it has. No node has this id.
reserved=4294967295

refuse() {
  printf '%s\n' "$@" >&2
  exit 70
}

confirm() {
  printf '%s Type yes or no: ' "$1"
  read -r answer
  [ "$answer" = yes ] || refuse 'Nothing was changed.'
}

log() { logger -t umpire-alone "$1" 2>/dev/null; }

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
is_reserving() { [ "$(values quorum.device.net.tie_breaker)" = "$reserved" ]; }
configured_algorithm() { if is_reserving; then cut -d ' ' -f 1 "$settings"; else values quorum.device.net.algorithm; fi; }
uses_lms() { [ "$(configured_algorithm)" = lms ]; }
listed_nodes() { values 'nodelist.node.[0-9]*.ring0_addr' | grep -c .; }
joined_nodes() { values 'runtime.members.[0-9]*.status' | grep -c '^joined$'; }

corosync_run() { systemctl show -p InvocationID --value corosync.service; }

# Changes when corosync restarts and whenever a node joins, however briefly. A reload does not change it.
membership() {
  joins=$(values 'runtime.members.[0-9]*.join_count' | awk '{ sum += $1 } END { print sum }')
  echo "$(corosync_run) $joins"
}

# Argument: a position in the nodelist.
is_missing() {
  [ "$1" != "$(values nodelist.local_node_pos)" ] &&
    [ "$(values "runtime.members.$(values "nodelist.node.$1.nodeid").status")" != joined ]
}

missing_nodes() {
  for at in $(seq 0 $(($(listed_nodes) - 1))); do
    if is_missing "$at"; then values "nodelist.node.$at.name"; fi
  done | paste -sd ' ' -
}

# Whether the nodes that have joined reach the configured quorum without a vote from the arbiter.
has_enough_nodes() {
  votes=$(listed_nodes)
  if uses_lms; then votes=$((2 * votes - 1)); elif has_device; then votes=$((votes + 1)); fi
  [ "$(joined_nodes)" -gt $((votes / 2)) ]
}

# With lms, a node that joins brings the votes of the device back, so quorum is no longer forced. A reservation would then give the
# arbiter's vote only to this node, and leave those that have joined without quorum.
others_need_vote() {
  quorum=$(shown Quorum | tr -cd 0-9)
  uses_lms && [ "$(joined_nodes)" -gt 1 ] && [ "${quorum:-0}" -gt "$(joined_nodes)" ]
}

# With ffsplit and more than two nodes, the arbiter never votes for a single one.
can_have_vote_alone() { uses_lms || [ "$(listed_nodes)" = 2 ]; }

# Argument: a pattern for a line of the device's status.
connected_device_shows() {
  device=$(timeout -s KILL 2 corosync-qdevice-tool -sv 2>/dev/null)
  printf '%s\n' "$device" | grep -q '^State:.*Connected$' && printf '%s\n' "$device" | grep -q "$1"
}

is_connected() { connected_device_shows .; }

# The arbiter denies its vote to a node that could have it only if it gives it to another.
arbiter_prefers_another() {
  { is_reserving || can_have_vote_alone; } && connected_device_shows '^Poll timer running:.*Yes$'
}

# Whether qnetd has refused the device because a node with another tie-breaker is connected. The device tries every 5 seconds at the
# latest. Any account can log under its name, but not as its unit. Argument: how many seconds ago
was_refused() {
  timeout -s KILL 3 journalctl -q -b -o cat -u "$unit" --since "-$(($1 + 6))s" --until "-$1s" |
    grep -q 'tie-breaker differs'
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
  ! { was_refused 0 || arbiter_prefers_another; } ||
    refuse 'The arbiter gives its vote to another node, so that node is running. Nothing was changed.' \
      'Repair the network between the nodes, or switch the other node off and wait a minute.'
}

# A device that waits for a name server ignores SIGTERM for a long time.
stop_device() {
  timeout 5 systemctl stop "$unit" 2>/dev/null || { systemctl kill -s KILL "$unit" && systemctl stop "$unit"; } 2>/dev/null
}

# A device that a hand-over holds does not start: systemd checks that.
start_device() {
  has_device && systemctl -q is-enabled "$unit" 2>/dev/null || return 0
  systemctl reset-failed "$unit" 2>/dev/null
  # The device requires corosync, so a plain start would cancel a stop of corosync that has just begun.
  systemctl start --no-block --job-mode=ignore-requirements "$unit"
}

# Only lms lets a device run without votes.
set_up_reservation() {
  has_device || return 0
  is_reserving ||
    echo "$(values quorum.device.net.algorithm | grep . || echo ffsplit) $(values quorum.device.net.tie_breaker)" >"$settings" || return
  cmap -s quorum.device.net.tie_breaker str "$reserved" && cmap -s quorum.device.net.algorithm str lms
}

# Each change of a key below `quorum` resets the expected votes, so they come last. corosync rejects one expected vote if another node
# has joined meanwhile.
force_quorum() {
  stop_device
  set_up_reservation && cmap -s quorum.device.votes u32 0 && quorumtool -e 1 || return
  start_device
}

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

# A reload may have done that already.
restore_settings() {
  is_reserving || return 0
  read -r algorithm tie_breaker <"$settings" && cmap -s quorum.device.net.algorithm str "$algorithm" || return
  if [ -n "$tie_breaker" ]; then
    cmap -s quorum.device.net.tie_breaker str "$tie_breaker"
  else
    cmap -d quorum.device.net.tie_breaker
  fi
}

# The device reads its settings only when it starts.
end_reservation() {
  [ ! -e "$settings" ] || stop_device
  { restore_device_votes && restore_settings; } || refuse 'corosync did not accept the votes of the device. Try again.'
  rm -f "$settings"
}

rejoin() {
  end_reservation
  rm -f "$marker"
  log 'This node no longer runs alone.'
  start_device
}

# A device that has waited has not asked the arbiter. Its vote may be enough, or it may know that another node runs.
ask_arbiter() {
  echo 'Asking the arbiter first.'
  end_wait
  start_device
  await 8 is_quorate
}

begin() {
  require_corosync
  if device_waits && ! is_quorate; then describe_wait && echo; else require_last_node; fi
  cat <<WARNING
This gives $(uname -n) quorum on its own, so that it can run guests and services.

DANGER: if another node is running, or starts while it cannot reach this one,
both may run the same guests and destroy their data. A node that does not
answer may still be running. Check its power, or unplug it.

Other nodes: $(missing_nodes)

WARNING
  confirm 'Are they all switched off, and will they stay off until the network between the nodes works?'
  lock_device
  if device_waits && ask_arbiter; then echo 'This node has quorum, with the vote of the arbiter.' && return; fi
  require_last_node
  membership >"$marker"
  [ -e "$marker" ] || refuse "$marker cannot be written. Nothing was changed."
  if ! { force_quorum && await 10 is_quorate; }; then
    read_corosync && rejoin
    refuse 'This node did not get quorum. Check "corosync-quorumtool -s", and try again.'
  fi
  systemctl try-restart --no-block --job-mode=ignore-requirements umpire-supervisor.service
  log 'This node runs alone. A person has confirmed that all other nodes are off.'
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
  lock_device
  require_corosync
  rejoin
  await 15 is_quorate || refuse 'This node no longer runs alone, and has no quorum. To get it back, run umpire-alone.'
  echo 'This node no longer runs alone, and has quorum.'
}

give_up() {
  log 'The arbiter gives its vote to another node, so this node gives up its quorum. Look for guests that run on both.'
  rejoin
}

# Another node has reached the arbiter first, and has quorum. With ffsplit, qnetd takes its vote from that node and gives it to one
# whose heuristics pass. This node then needs that vote, until it loses it and forces quorum again.
compete() {
  log 'Another node has reached the arbiter first. This node asks for its vote.'
  end_reservation
  heuristics=$(values 'quorum.device.heuristics.[^ ]*')
  [ -n "$heuristics" ] ||
    { cmap -s quorum.device.heuristics.exec_umpire_alone str /bin/true && cmap -s quorum.device.heuristics.mode str sync; }
  start_device
  await 8 is_quorate
  [ -n "$heuristics" ] || cmap -D quorum.device.heuristics.
  if ! is_quorate && { is_connected || was_refused 0; }; then give_up; fi
}

# Quorum is also lost in a reload, as in `pvecm delnode`, which gives the device its votes back. What the person has confirmed still
# holds then. It no longer holds once another node has been seen, or corosync has restarted.
check_lone_node() {
  if [ "$(cut -d ' ' -f 1 "$marker")" != "$(corosync_run)" ]; then
    rm -f "$settings"
    rejoin
  elif has_enough_nodes || others_need_vote; then
    rejoin
  elif [ "$(membership)" != "$(cat "$marker")" ]; then
    is_quorate || rejoin
  elif arbiter_prefers_another && sleep 2 && arbiter_prefers_another; then
    give_up
  elif ! is_quorate; then
    force_quorum
  elif is_reserving && can_have_vote_alone && was_refused 0 && was_refused 4 && ! is_connected; then
    # Not at the first refusal: a node that boots may reach the arbiter some seconds before it joins.
    compete
  fi
}

# Neither a restart nor another node that waits shows what has become of the lone node. `A,V` is the vote of any member.
has_rejoined() { is_quorate || [ "$(joined_nodes)" = "$(listed_nodes)" ] || printf '%s\n' "$view" | grep -q ' A,V,'; }

# qnetd forgets a reservation when its connection breaks, and would then vote for this node. So a node that has met one keeps its device
# off until it has rejoined the cluster. qnetd may take 16 seconds to drop a dead connection, which is no reservation.
check_other_node() {
  if [ -e "$waiting" ] && has_rejoined; then
    rm -f "$stored_waiting" "$waiting"
    start_device
  elif ! is_quorate && systemctl -q is-active "$unit" && was_refused 0 && was_refused 18; then
    : >"$waiting"
    stop_device
    store_note "$stored_waiting" ''
    announce_wait
  fi
}

# For umpire-supervisor.
check() {
  lock_device
  read_corosync || return 0
  if [ -e "$marker" ]; then check_lone_node; else check_other_node; fi
}

case $* in
'') action=begin ;;
end) action=end ;;
check) action=check ;;
# The supervisor of 1.1.0 calls this, and keeps running if an update of the files is interrupted.
'end --if-due') action=check ;;
-h | --help) usage && exit ;;
*) usage >&2 && exit 64 ;;
esac
[ "$(id -u)" = 0 ] || refuse 'Run this as root.'
"$action"
