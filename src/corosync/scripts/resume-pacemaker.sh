# shellcheck shell=sh disable=SC2154
# Reverts what pause-pacemaker.sh changed, and nothing that an administrator has set. Arguments: NODES
[ -e "$two_node_mark" ] || [ -e "$maintenance_mark" ] || exit 0
# Where Pacemaker has joined, sbd runs and the resources have been found again.
await_pacemaker "$1"
if [ -e "$two_node_mark" ] && [ "$(running quorum.two_node)" = 0 ]; then
  corosync-cmapctl -s quorum.two_node u8 1 || refuse two_node_not_set 'two_node cannot be restored'
fi
[ ! -s "$maintenance_mark" ] || set_property maintenance-mode "$(cat "$maintenance_mark")"
rm -f "$two_node_mark" "$maintenance_mark"
rmdir "${maintenance_mark%/*}" 2>/dev/null || true
