# shellcheck shell=sh
# Runs after hold-qdevice.sh: leaves a standby that starts the device again if the service does not finish the hand-over. It waits
# until this node sees all others, because a node that is cut off cannot know whether they have gone on to another qnetd.
# Arguments: NODES
systemctl stop umpire-hand-over.service 2>/dev/null
systemd-run -q --collect --unit umpire-hand-over.service --description 'Starts the device after an unfinished hand-over (Umpire)' \
  /bin/sh -c "sleep 20
    until corosync-quorumtool -s | grep -qx 'Nodes: *$1'; do sleep 2; done
    rm -f /run/systemd/system/corosync-qdevice.service.d/umpire-hold.conf
    systemctl daemon-reload
    systemctl start corosync-qdevice.service" || refuse qdevice_not_held 'systemd-run could not start umpire-hand-over.service'
