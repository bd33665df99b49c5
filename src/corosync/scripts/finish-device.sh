# shellcheck shell=sh
# Ends a hand-over on a node. Arguments: [keep-side], if corosync.conf does not name the qnetd that the device uses.
rm -f /etc/corosync/qdevice/umpire-note
[ "${1:-}" = keep-side ] || rm -f /etc/corosync/qdevice/umpire-side
