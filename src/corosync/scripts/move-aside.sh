# shellcheck shell=sh
# Umpire deletes no NSS database that it did not create. This renames one to NAME.before-umpire, or to NAME.before-umpire.2 and so on
# if that exists. Arguments: DATABASE NAME
move_aside() {
  aside=$2.before-umpire
  number=1
  while [ -e "$aside" ] || [ -L "$aside" ]; do
    number=$((number + 1))
    aside=$2.before-umpire.$number
  done
  mv -T "$1" "$aside" || refuse database_not_swapped "$1 cannot be moved to $aside"
}

# Outside /etc/corosync/qdevice, where it would block the next onboarding, and where the stock tools delete everything.
move_node_database_aside() { move_aside "$1" /etc/corosync/qdevice-nssdb; }
