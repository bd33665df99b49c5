# shellcheck shell=sh disable=SC2154

# HA's unit is read through its link, without which it does nothing. The drop-ins of the VPNs have one text, which counts once.
support_texts() {
  cat "$supervisor" "$supervisor_unit" "$supervisor_drop_in" "$alone_command" "$stop_order_unit" "$ha_wait_link" "$vpn_order_unit"
  # Earlier releases have no files for VPNs. Their files must keep the digest that they had, or an upgrade would take them for changed.
  [ -e "$vpn_order_unit" ] || return 0
  # shellcheck disable=SC2086 # one word a file
  awk '!seen[$0]++' $vpn_drop_ins || echo missing
}

# Prints the digest of the support files, a word for each part that works, and each name whose address is stored.
support_state() {
  if [ ! -e "$supervisor" ] && [ ! -e "$supervisor_unit" ] && [ ! -e "$supervisor_drop_in" ] && [ ! -e "$alone_command" ]; then
    echo 'files none'
    return
  fi
  digest=$(support_texts 2>/dev/null | sha256sum)
  echo "files ${digest%% *}"
  [ ! -x "$alone_command" ] || echo alone
  [ -x "$supervisor" ] && [ -e "$supervisor_link" ] && [ -s "$supervisor_drop_in" ] || return 0
  # The supervisor runs only while corosync does.
  systemctl -q is-active umpire-supervisor.service || ! systemctl -q is-active corosync.service || return 0
  echo supervisor
  sed -n 's/^[^ ]* /name /p' /var/lib/umpire-supervisor/addresses 2>/dev/null || :
}
