# shellcheck shell=sh disable=SC2034
# Where the support files of a node are; node-support.ts has their texts.
supervisor=/usr/local/sbin/umpire-supervisor
supervisor_unit=/etc/systemd/system/umpire-supervisor.service
supervisor_link=/etc/systemd/system/corosync.service.wants/umpire-supervisor.service
supervisor_drop_in=/etc/systemd/system/corosync-qdevice.service.d/umpire-supervisor.conf
alone_command=/usr/local/sbin/umpire-alone
stop_order_unit=/etc/systemd/system/umpire-stop-order.service
ha_wait_unit=/etc/systemd/system/umpire-ha-wait.service
ha_wait_link=/etc/systemd/system/pve-ha-crm.service.wants/umpire-ha-wait.service
vpn_order_unit=/etc/systemd/system/umpire-vpn-order.service
# One unit cannot name all instances of a template, so each of these gets a drop-in.
vpn_drop_ins=
for vpn in wg-quick openvpn openvpn-client openvpn-server netbird; do
  vpn_drop_ins="$vpn_drop_ins /etc/systemd/system/$vpn@.service.d/umpire-vpn-order.conf"
done
