# shellcheck shell=sh disable=SC2154
# Permanently deletes all that is left of a customer's instance, including its key and CA trust. Arguments: PORT
qnetd_instance "$1"
! systemctl -q is-active "$qnetd_unit" || refuse qnetd_in_use "$qnetd_unit is still running"
real=$(readlink -f "$qnetd_home")
case $real in /var/lib/private/umpire-qnetd/* | /var/lib/umpire-qnetd/*) rm -rf "$real" || refuse database_not_deleted "$real cannot be deleted" ;; esac
rm -rf "$qnetd_home"
[ ! -e "$qnetd_home" ] || refuse database_not_deleted "$qnetd_home cannot be deleted"
rmdir /var/lib/private/umpire-qnetd /var/lib/umpire-qnetd 2>/dev/null || true
# The next customer may get this port, and has other nodes.
firewall_of "$1"
drop_rules
redirect_of "$1"
drop_rules
