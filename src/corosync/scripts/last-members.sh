# shellcheck shell=sh disable=SC2154,SC3013 # -nt and -ot are not POSIX, but in each shell that Debian has as sh
# The part of umpire-supervisor that notes which nodes have the newest data.

# Exists if nodes were missing when this one last had quorum. It has the ids of those that were there.
last_members=/var/lib/umpire-supervisor/last-members
whole_rounds=0

node_keys() { timeout -s KILL 2 corosync-cmapctl runtime.members. nodelist. 2>/dev/null; }
joined_ids() { sed -n 's/^runtime\.members\.\([0-9]*\)\.status .* = joined$/\1/p'; }

last_members_are_here() { [ -s "$last_members" ] && ! grep -qvxF "$(node_keys | joined_ids)" "$last_members"; }

# corosync writes this file for each new membership, so no process is needed to see that there is none.
ring_is_unchanged() {
  for ring in /var/lib/corosync/ringid_*; do
    copy=$runtime/${ring##*/}
    [ -e "$copy" ] && [ ! "$ring" -nt "$copy" ] && [ ! "$ring" -ot "$copy" ] || return
  done
}

forget_missing_nodes() {
  [ -e "$last_members" ] || [ -e "$outdated" ] || return 0
  rm -f "$last_members" "$outdated" && sync "${last_members%/*}"
}

# The members change a moment after the file of the ring, so a whole cluster is read twice.
note_members() {
  ring_is_unchanged || { whole_rounds=0 && cp -p /var/lib/corosync/ringid_* "$runtime" 2>/dev/null; }
  [ "$whole_rounds" -lt 2 ] && keys=$(node_keys) || return 0
  ids=$(printf '%s\n' "$keys" | joined_ids)
  count=$(printf '%s\n' "$ids" | grep -c .)
  if [ "$count" -gt 1 ] && [ "$count" = "$(printf '%s\n' "$keys" | grep -c '^nodelist.*ring0_addr ')" ]; then
    forget_missing_nodes && whole_rounds=$((whole_rounds + 1))
  elif [ "$ids" != "$(cat "$last_members" 2>/dev/null)" ]; then
    # corosync-quorumtool shows the old membership and its quorum until the arbiter has decided.
    [ "$(quorum_status | grep -cE "^(Nodes: *$count|Quorate: *Yes)\$")" != 2 ] || store_note "$last_members" "$ids"
  fi
}
