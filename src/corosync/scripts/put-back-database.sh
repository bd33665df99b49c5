# shellcheck shell=sh
# Undoes set-aside-database.sh. Arguments: ASIDE
live=/etc/corosync/qdevice/net/nssdb
present() { [ -e "$1" ] || [ -L "$1" ]; }
present "$1" || exit 0
! present "$live" || refuse foreign_nss_database "$live was created in the meantime, but not by Umpire"
mv -T "$1" "$live"
