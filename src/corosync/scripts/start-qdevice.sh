# shellcheck shell=sh
# Starts qdevice now and at each boot; await-cast.sh then waits for its vote. Starting a device cannot cost a vote, so there is no
# gate here. Arguments: SECONDS [VOTES]. With VOTES, a node that does not see so many does not wait for a vote that may never come.
unit=corosync-qdevice.service
# Like `systemctl enable`, but without touching the SysV links, which an undo could not restore exactly.
# An existing link stays as it is: Debian 13 writes it with /usr/lib.
[ -e "/etc/systemd/system/multi-user.target.wants/$unit" ] ||
  ln -sf "/lib/systemd/system/$unit" "/etc/systemd/system/multi-user.target.wants/$unit" ||
  refuse qdevice_not_started 'the link that starts it at boot cannot be created'
# After repeated failures, systemd refuses to start it until the failed state is reset.
systemctl start "$unit" || { systemctl reset-failed "$unit" && systemctl start "$unit"; } ||
  refuse qdevice_not_started 'systemctl start corosync-qdevice failed'
[ $# -lt 2 ] || demand_votes "$2"
