# shellcheck shell=sh
# Permanently deletes all our NSS databases but the live one, with their keys and the links to them.
# Arguments: LIVE [adopted]
live=$1
current=$(readlink "$live")
case $current in
nssdb.umpire-*) ;;
*) refuse foreign_nss_database "$live was not created by Umpire, so no database next to it is deleted" ;;
esac
for path in "$live".umpire-*; do
  case $(basename "$path") in
  "$current") ;;
  # A directory was there before us and is not ours to delete. It has no use here once we have adopted its device.
  *.before) if [ -L "$path" ]; then rm -f "$path"; elif [ "${2:-}" = adopted ]; then move_node_database_aside "$path"; fi ;;
  *) rm -rf "$path" ;;
  esac || refuse database_not_deleted "$path cannot be deleted"
done
