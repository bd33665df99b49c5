# shellcheck shell=sh
# Permanently deletes our NSS databases on a node, both live and set aside, with their keys.
net=/etc/corosync/qdevice/net
# Ours is a link to a directory that request-key.sh made; anything else is foreign.
case $(readlink "$net/nssdb") in nssdb.umpire-*) rm -f "$net/nssdb" ;; esac
# A job sets aside whatever it finds in the place of our link.
for path in "$net"/nssdb.umpire-*.before "$net"/nssdb.umpire-aside-*; do
  if [ -d "$path" ] && [ ! -L "$path" ]; then move_node_database_aside "$path"; fi
done
rm -rf "$net"/nssdb.umpire-* || refuse database_not_deleted "the NSS databases in $net cannot be deleted"
rmdir "$net" /etc/corosync/qdevice 2>/dev/null || true
