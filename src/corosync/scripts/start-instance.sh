# shellcheck shell=sh disable=SC2154
# Runs a dedicated qnetd for one customer, now and at each boot. Arguments: PORT QUIET (yes or no)
# With QUIET, Debian's own qnetd, which its package starts open to all and without TLS, is stopped if it has no clients.
qnetd_instance "$1"
# Atomically record the state of the two units for an undo.
mark=/var/lib/umpire/stock-qnetd

quiet_stock() {
  stock=corosync-qnetd.service
  wanted=/etc/systemd/system/multi-user.target.wants/$stock
  [ ! -e "$mark" ] || return 0
  enabled=no
  active=no
  [ ! -L "$wanted" ] || enabled=yes
  if systemctl -q is-active "$stock"; then active=yes; fi
  [ "$enabled$active" != nono ] || return 0
  if [ "$active" = yes ]; then
    clients=$(timeout -s KILL 5 corosync-qnetd-tool -s 2>/dev/null | sed -n 's/^Connected clients:[[:space:]]*//p')
    # Its clients are not ours, and we must not cost them their vote.
    [ "${clients:-unknown}" = 0 ] || return 0
  fi
  mkdir -p "$(dirname "$mark")"
  if ! { printf '%s %s\n' "$enabled" "$active" >"$mark.new" && sync "$mark.new" && mv "$mark.new" "$mark"; }; then
    refuse unit_not_written "$mark cannot be written"
  fi
  rm -f "$wanted"
  systemctl stop "$stock" || refuse qnetd_not_stopped "systemctl stop $stock failed"
}

put_template || exit
[ "$2" = no ] || quiet_stock || exit
run_qnetd "$qnetd_template"
