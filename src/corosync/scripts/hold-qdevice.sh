# shellcheck shell=sh
# Keeps systemd from restarting qdevice. With ffsplit, qdevice exits when a reload removes its section. If restarted, it registers
# with corosync before noticing that the section is missing, fails, and leaves a device that corosync shows for as long as it runs
# (tested with 3.0.3). The setting is in /run, so a reboot clears it.
unit=corosync-qdevice.service
dir=/run/systemd/system/$unit.d
mkdir -p "$dir"
printf '[Service]\nRestart=no\n' >"$dir/umpire-hold.conf"
systemctl daemon-reload || refuse qdevice_not_held 'systemctl daemon-reload failed'
[ "$(systemctl show -p Restart --value "$unit")" = no ] || refuse qdevice_not_held 'systemd ignores the setting that keeps qdevice stopped'
