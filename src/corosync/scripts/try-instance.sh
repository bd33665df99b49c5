# shellcheck shell=sh disable=SC2154
# Starts an instance on a standby for a test. It stops by itself after a minute, unless park-instance.sh comes first.
# Arguments: INSTANCE (see qnetd-instance.sh) and the address that nodes have for the arbiter.
qnetd_instance "$1"
# Devices connect only to that address, so this is what keeps them from getting a second arbiter.
# Unlike `hostname -I`, this includes a floating address on the loopback interface.
own=$(ip -o addr show scope global | awk '{ sub("/.*", "", $4); printf "%s ", $4 }')
for address in $(getent ahosts "$2" | cut -d ' ' -f 1); do
  case " $own" in *" $address "*) refuse standby_has_address "$2 leads to the standby, so nodes could connect to it" ;; esac
done
systemctl stop "umpire-test-$1.timer" 2>/dev/null
systemd-run -q --collect --unit "umpire-test-$1" --on-active 60 --timer-property AccuracySec=1 systemctl stop "$qnetd_unit" ||
  refuse qnetd_not_started 'the timer that would stop it again cannot be set'
waive_guard
systemctl reset-failed "$qnetd_unit" 2>/dev/null
systemctl restart "$qnetd_unit" || refuse qnetd_not_started "systemctl restart $qnetd_unit failed; see its messages in syslog"
