# shellcheck shell=sh disable=SC2154
# Prepares the cluster for restarts of sbd and Pacemaker. Arguments: NODES ROLE (the node that `leads` acts for the whole cluster)
await_pacemaker "$1"

# With two_node, sbd resets its node when the other node's sbd is gone (sbd-cluster.c). Two nodes that are both up need no two_node.
if [ "$(running quorum.two_node)" = 1 ]; then
  demand_votes 2 2
  remember "${two_node_mark##*/}" 1
  corosync-cmapctl -s quorum.two_node u8 0 || refuse two_node_not_set 'two_node cannot be suspended'
fi

# In maintenance mode, resources keep running when Pacemaker stops.
if [ "$2" = leads ] && ! in_maintenance; then
  mkdir -p "${maintenance_mark%/*}"
  { property maintenance-mode >"$maintenance_mark" && sync "$maintenance_mark"; } ||
    refuse pacemaker_not_changed "$maintenance_mark cannot be written"
  set_property maintenance-mode true
fi
