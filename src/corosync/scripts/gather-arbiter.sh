# shellcheck shell=sh disable=SC2154
# Everything that decides whether this arbiter may be changed or relied on. Changes nothing. Arguments: NONCE INSTALLATION
# INSTANCE (see report.sh, qnetd-instance.sh).
qnetd_instance "${2:-stock}"
units() {
  systemctl show -p Id,ActiveState,SubState corosync.service "$qnetd_unit"
  # `show` reports cached state and misses links that were added or removed without telling systemd; this reads the disk.
  printf 'UnitFileState=%s\n' "$(systemctl is-enabled "$qnetd_unit" 2>/dev/null)"
}
# What an arbiter needs and this system lacks. The directory exists only while systemd is the init system (sd_booted(3)).
lacking() {
  command -v apt-get >/dev/null || echo apt
  { command -v systemctl >/dev/null && [ -d /run/systemd/system ]; } || echo systemd
}
# Whether `quiet_stock` has anything to stop or disable.
stock_runs() {
  [ ! -e /var/lib/umpire/stock-qnetd ] || return
  [ -L /etc/systemd/system/multi-user.target.wants/corosync-qnetd.service ] || systemctl -q is-active corosync-qnetd.service
}
section lacking lacking
section user id -u
section clock date +%s%N
section machine machine
section hardware cat /sys/class/net/*/address /sys/class/dmi/id/product_uuid
section addresses ip -o addr show scope global
section packages packages corosync corosync-qnetd libnss3-tools nftables
section units units
section unitNeeds unit_needs "$qnetd_unit"
[ "${2:-stock}" = stock ] || section stockRuns stock_runs
section database nss_database "$qnetd_database"
section certified find "$qnetd_database/" -maxdepth 1 -name 'cluster-*.crt' -printf '%f\n'
section openFiles systemctl show -p LimitNOFILESoft --value "$qnetd_unit"
section status corosync-qnetd-tool -p "$qnetd_socket" -s -v
section clients corosync-qnetd-tool -p "$qnetd_socket" -l -v
section space df -P -k /etc/corosync /var/lib
