# shellcheck shell=sh disable=SC2034
# Functions for scripts about one qnetd instance of an arbiter.

# The instance's paths and names, as in src/corosync/qnetd/instance-place.ts. Sets `qnetd_…`.
# Arguments: INSTANCE, which is `stock` for Debian's own service, or the port of one that serves a single customer.
qnetd_instance() {
  case $1 in
  stock)
    qnetd_unit=corosync-qnetd.service
    qnetd_home=/etc/corosync/qnetd
    qnetd_run=/run/corosync-qnetd
    qnetd_socket=$qnetd_run/corosync-qnetd.sock
    qnetd_pid_file=$qnetd_run/corosync-qnetd.pid
    qnetd_meant=qnetd
    ;;
  *)
    qnetd_unit=umpire-qnetd@$1.service
    qnetd_home=/var/lib/umpire-qnetd/$1
    qnetd_run=/run/umpire-qnetd/$1
    qnetd_socket=$qnetd_run/qnetd.sock
    qnetd_pid_file=$qnetd_run/qnetd.pid
    qnetd_meant=qnetd.$1
    ;;
  esac
  qnetd_key=$1
  qnetd_database=$qnetd_home/nssdb
}

# Prints the number of clients, or nothing if qnetd does not answer or is not running.
qnetd_count() {
  timeout -s KILL 5 corosync-qnetd-tool -p "$qnetd_socket" -s 2>/dev/null | sed -n 's/^Connected clients:[[:space:]]*//p'
}

# Records that this start was intended, so that signs.sh does not report qnetd as flapping.
qnetd_started() {
  systemctl show -p MainPID --value "$qnetd_unit" >"/run/umpire/$qnetd_meant"
}
