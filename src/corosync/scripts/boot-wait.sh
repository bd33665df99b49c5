# shellcheck shell=sh disable=SC2154
# The part of umpire-supervisor that keeps the device off after a boot. qnetd votes for any connected node, even one with outdated
# data, or the peer of a node that runs alone and has not yet reserved the vote. docs/explanation/last-node.md has the rule.

# The seconds for which a node waits for the others, and for which the arbiter must have answered before the device starts.
patience=300
head_start=30
# The seconds for which HA is held back at most.
ha_patience=600

read_time() { read -r now _ </proc/uptime && now=${now%.*}; }

# Runs before the device can start. The supervisor itself begins the wait, so that a device never waits without one.
begin_wait() {
  [ ! -e "$stored_waiting" ] || : >"$waiting"
  if [ -e "$booted" ]; then rm -f "$booting"; else echo "nodes $((patience / 60))" >"$booting"; fi
}

# Reads addresses from standard input.
one_accepts() {
  while read -r address; do
    # shellcheck disable=SC2016 # the arguments are those of bash
    timeout -s KILL 4 bash -c ': <"/dev/tcp/$0/$1"' "$address" "${port:-5403}" 2>/dev/null && return
  done
  return 1
}

# It must succeed whenever the device would, so it takes the address of a hand-over, and needs no name server.
arbiter_answers() {
  host=$(configured net.host) port=$(configured net.port)
  { read -r host port _ </etc/corosync/qdevice/umpire-side; } 2>/dev/null
  host=${host##* } port=${port##* }
  awk -v name="$host" '$2 == name { print $1 }' "$addresses" 2>/dev/null | one_accepts ||
    timeout 15 getent ahosts "$host" | awk '$2 == "STREAM" { print $1 }' | one_accepts
}

# Sets `first_answer` and `last_answer` to the times of a series without a break. With shorter pauses, a connection that loses some
# packets would never complete one.
probe_arbiter() {
  [ "$now" -ge $((${last_answer:--5} + 5)) ] || return 0
  arbiter_answers || { first_answer='' last_answer='' && return; }
  read_time
  first_answer=${first_answer:-$now} last_answer=$now
}

# Sets `stage` to what the node waits for, or to `asking`.
choose_stage() {
  if [ "$deadline" -gt 0 ] && last_members_are_here; then deadline=0; fi
  if [ -n "$first_answer" ] && [ $((last_answer - first_answer)) -ge "$head_start" ]; then
    stage=asking
  elif [ "$now" -lt "$deadline" ]; then
    stage="nodes $(((deadline - now + 59) / 60))"
  else
    stage=arbiter
  fi
}

# A person may have ended the wait meanwhile, and has then started the device.
keep_device_off() (
  lock_device
  [ ! -e "$booted" ] || return 0
  echo "$stage" >"$booting"
  systemctl stop --no-block "$unit"
)

let_device_start() (
  while is_upgrading; do sleep 1; done
  lock_device
  [ -e "$booting" ] || return 0
  rm "$booting"
  # A start that has already seen the file would absorb this one.
  while has_job "$unit"; do sleep 0.1; done
  is_switched_off || start_unit
)

enter_stage() {
  entered=$stage entered_at=$now
  case $stage in nodes*) ;; *) [ "$deadline" = 0 ] || [ -e "$outdated" ] || store_note "$outdated" '' ;; esac
  [ "$stage" = asking ] || { keep_device_off && return; }
  logger -t umpire-alone 'Nodes are still missing. This node asks the arbiter for its vote.'
  let_device_start
}

# `A,V` is the vote of any member.
needs_no_wait() { quorum_status | grep -qE '^Quorate: *Yes| A,V,'; }

wait_for_turn() {
  read_time
  [ -s "$runtime/began" ] || echo "$now" >"$runtime/began"
  read -r began <"$runtime/began" || began=$now
  deadline=$((began + patience)) announce_at=$((now + 5)) entered='' first_answer='' last_answer=''
  until [ -e "$booted" ] || needs_no_wait; do
    choose_stage
    [ "$stage" = "$entered" ] || enter_stage
    if [ "$now" -ge "$announce_at" ] && device_waits && configured model >/dev/null; then
      announce_wait
      announce_at=$((now + 60))
    fi
    # Quorum mostly comes within seconds of a boot, or of the start of the device.
    if [ $((now - entered_at)) -lt 5 ]; then sleep 0.2; else sleep 1; fi
    read_time
    [ "$now" -lt $((deadline - head_start)) ] || probe_arbiter
    read_time
  done
}

wait_after_boot() {
  is_switched_off || wait_for_turn
  : >"$booted"
  let_device_start
  corosync_run >"$runtime/started"
}

# A node that joins has quorum some seconds before it has the others' /etc/pve. A manager of HA that has been running without quorum
# would write its outdated state over theirs in that time.
hold_ha() {
  [ ! -e "$booted" ] || return 0
  read_time
  held_at=$now
  while device_waits && [ $((now - held_at)) -lt "$ha_patience" ] && systemctl -q is-active umpire-supervisor.service; do
    if [ $((now - held_at)) -lt 8 ]; then sleep 0.2; else sleep 1; fi
    read_time
  done
  [ $((now - held_at)) -lt 8 ] || [ "$(node_keys | joined_ids | grep -c .)" = 1 ] || sleep 10
}
