# shellcheck shell=sh disable=SC2154
# Lists the ports of the stopped copies on a standby. Changes nothing. Arguments: NONCE (see report.sh)
# A qnetd that runs, or starts at boot, is no copy: this host may have been the arbiter, or have become it.
copies() {
  for home in /var/lib/umpire-qnetd/[0-9]*; do
    qnetd_instance "${home##*/}"
    [ ! -e "$home" ] || [ -L "/etc/systemd/system/multi-user.target.wants/$qnetd_unit" ] || [ -e "$qnetd_socket" ] || echo "$qnetd_key"
  done
}

section copies copies
