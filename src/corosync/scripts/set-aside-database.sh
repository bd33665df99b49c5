# shellcheck shell=sh
# Moves qdevice's NSS database out of the way, to be deleted or restored later. Arguments: ASIDE
live=/etc/corosync/qdevice/net/nssdb
present() { [ -e "$1" ] || [ -L "$1" ]; }
# Someone may have deleted it. A refusal would start an undo that can never finish, because the device cannot start without it.
present "$live" || exit 0
! present "$1" || refuse foreign_nss_database "$live was created in the meantime, but not by Umpire"
mv -T "$live" "$1"
