# shellcheck shell=sh
# Debian's package starts a qnetd that is open to all and needs no TLS. `quiet_stock` stops it if it has no clients, and has certified no cluster.

# Atomically record the state of the two units for an undo.
mark=/var/lib/umpire/stock-qnetd

quiet_stock() {
  stock=corosync-qnetd.service
  wanted=/etc/systemd/system/multi-user.target.wants/$stock
  [ ! -e "$mark" ] || return 0
  # A cluster that is switched off is no client, but will need it (see retire-stock-qnetd.sh).
  for certified in /etc/corosync/qnetd/nssdb/cluster-*.crt; do [ ! -e "$certified" ] || return 0; done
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
