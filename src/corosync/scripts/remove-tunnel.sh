# shellcheck shell=sh
# Removes this node's tunnel to Umpire, with its files. No arguments of its own. The node also has a copy, for people.
unit=umpire-tunnel.service
[ -e "/etc/systemd/system/$unit" ] || [ -e /etc/umpire-tunnel ] || exit 0
rm -rf "/etc/systemd/system/multi-user.target.wants/$unit" "/etc/systemd/system/$unit" /etc/umpire-tunnel || exit
systemctl daemon-reload
# This script's answer may travel through the tunnel, so it ends a moment later, unless it was set up again by then.
systemd-run --quiet --collect sh -c "sleep 3; [ -e /etc/umpire-tunnel ] || { systemctl stop $unit; systemctl reset-failed $unit; } 2>/dev/null || :"
