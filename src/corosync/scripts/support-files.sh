# shellcheck shell=sh disable=SC2034
# Where the support files of a node are; node-support.ts has their texts.
supervisor=/usr/local/sbin/umpire-supervisor
supervisor_unit=/etc/systemd/system/umpire-supervisor.service
supervisor_link=/etc/systemd/system/corosync.service.wants/umpire-supervisor.service
supervisor_drop_in=/etc/systemd/system/corosync-qdevice.service.d/umpire-supervisor.conf
alone_command=/usr/local/sbin/umpire-alone
stop_order_unit=/etc/systemd/system/umpire-stop-order.service
