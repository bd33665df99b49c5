# shellcheck shell=sh disable=SC2154
# Leaves an instance on a standby ready to start, but stopped, also after a boot.
# Arguments: INSTANCE (see qnetd-instance.sh) and all instances of the arbiter.
qnetd_instance "$1"
# The server that this host has replaced may still be running. The Umpire of this host logs in from loopback.
[ ! -e "$took_over" ] || [ "$(service_address)" = 127.0.0.1 ] || refuse standby_took_over 'it has taken over'
remove_test_unit
# The service knows which clusters need this host, but not what was edited by hand.
clients=$(qnetd_count)
# A qnetd that runs but does not answer may have clients too.
[ "$clients" = 0 ] || ! systemctl -q is-active "$qnetd_unit" ||
  refuse standby_in_use "$qnetd_unit on the standby has ${clients:-an unknown number of} clients"
rm -f "/etc/systemd/system/multi-user.target.wants/$qnetd_unit"
systemctl stop "$qnetd_unit" 2>/dev/null
! systemctl -q is-active "$qnetd_unit" || refuse qnetd_not_stopped "systemctl stop $qnetd_unit failed"
# Each test and each promotion loads it again, so one that has ended meanwhile does not stay.
redirect_of "$1"
drop_rules
if [ "$1" = stock ]; then put_defaults; else put_template; fi
shift
case " $* " in *' stock '*) ;; *) quiet_stock || exit ;; esac
