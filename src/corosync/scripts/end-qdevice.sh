# shellcheck shell=sh
# Ends the device for a hand-over. Every node must be online: if the cluster were split, one half would keep its vote while the other
# got one from the next qnetd. Arguments: VOTES NODES
demand_votes "$1" "$2"
# The standby's time counts from here.
systemctl restart umpire-hand-over.service || refuse qdevice_not_held 'the hand-over was prepared too long ago'
kill_qdevice
