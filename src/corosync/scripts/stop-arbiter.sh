# shellcheck shell=sh disable=SC2154
# Stops all instances of an arbiter that another host replaces, also after a boot. Nothing is stopped if the clients of any have changed.
# Arguments: INSTANCE=DIGEST… (see qnetd-instance.sh, qnetd-clients.sh). One that was not running has no digest.
units=
for instance in "$@"; do
  qnetd_instance "${instance%=*}"
  [ -z "${instance#*=}" ] || demand_clients "${instance#*=}"
  units="$units $qnetd_unit"
done
for qnetd_unit in $units; do rm -f "/etc/systemd/system/multi-user.target.wants/$qnetd_unit"; done
sync /etc/systemd/system/multi-user.target.wants
# shellcheck disable=SC2086 # one word a unit
systemctl stop $units 2>/dev/null
# shellcheck disable=SC2086 # one word a unit
! systemctl -q is-active $units || refuse qnetd_not_stopped 'systemctl stop failed for a qnetd'
