# shellcheck shell=sh
# Prepares a node for a hand-over: installs umpire-device, and has systemd obey its hold. Both stay, because they also reject late orders.
# Arguments: [HOST PORT TLS], the qnetd that the device keeps using, whatever corosync.conf says, until it is released for another.
# Payload: umpire-device, and a note for a person who has to finish the hand-over.
home=/etc/corosync/qdevice
unit=corosync-qdevice.service
drop_in=/etc/systemd/system/$unit.d/umpire-device.conf

obeys_hold() { systemctl show -p ExecCondition --value "$unit" | grep -q umpire-hold; }

install_file hand_over_not_stored /usr/local/sbin/umpire-device 755 "$PAYLOAD_PROGRAM"
# systemd 257 skips ConditionPathExists at an automatic restart, but not ExecCondition.
install_file hand_over_not_stored "$drop_in" 644 "# Written by Umpire. The device does not start while a hand-over holds it; see: umpire-device status
[Service]
ExecCondition=/usr/bin/test ! -e $home/umpire-hold
ExecStartPre=-/usr/local/sbin/umpire-device set-address"
obeys_hold || { systemctl daemon-reload && obeys_hold; } || refuse qdevice_not_held "systemd ignores $drop_in"
install_file hand_over_not_stored "$home/umpire-note" 644 "$PAYLOAD_NOTE"
[ $# -eq 0 ] || [ -e "$home/umpire-side" ] || install_file hand_over_not_stored "$home/umpire-side" 644 "$*"
