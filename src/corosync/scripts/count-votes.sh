# shellcheck shell=sh
# Whether this node would still be quorate without the votes of the device. Returns 137 if corosync hangs.
# Arguments: the minimum number of votes online, excluding the device's; optionally, the number of nodes that must be online.
# A change that takes dead nodes off the list gives its votes as =N: the quorum of the shorter list counts, not the present one.
has_votes() {
  view=$(timeout -s KILL 5 corosync-quorumtool -s 2>/dev/null)
  [ $? -ne 137 ] || return 137
  # After a node is lost, corosync-quorumtool goes on counting it for up to 30 seconds, while corosync waits for the device.
  joined=$(timeout -s KILL 5 corosync-cmapctl runtime.members. 2>/dev/null | grep -c '= joined$')
  awk -v needed="$1" -v nodes="${2:-0}" -v joined="$joined" '
    /^Nodes:/ { online = $2 }
    /^Quorate:/ { quorate = ($2 == "Yes") }
    /^Total votes:/ { total = $3 }
    # "Activity blocked" follows the number while corosync blocks activity.
    /^Quorum:/ { quorum = $2; blocked = (NF > 2) }
    # The device row has node id 0, printed 0 or 0x00000000; its votes are those cast now.
    $1 ~ /^(0|0x0+)$/ { device = $2 }
    END {
      if (sub(/^=/, "", needed)) needed += 0
      else if (needed < quorum) needed = quorum
      exit !(quorate && !blocked && quorum > 0 && online >= nodes && joined >= online && total - device >= needed)
    }' <<VIEW
$view
VIEW
}
