# shellcheck shell=sh
# sbd notices when two_node changes, but not when a reload removes it (sbd_cmap_notify_fn). It would go on resetting this node when
# the other one fails, in spite of the device. So it is shown a 0, which to corosync is the same as no value.
keys=$(timeout -s KILL 5 corosync-cmapctl quorum.) || refuse two_node_not_set 'corosync does not answer'
case $keys in *'quorum.two_node '*) exit 0 ;; esac
{ corosync-cmapctl -s quorum.two_node u8 0 && corosync-cmapctl -d quorum.two_node; } ||
  refuse two_node_not_set 'sbd cannot be told that two_node is gone'
