# shellcheck shell=sh disable=SC2034
# Functions for nft rules that belong to the port of a qnetd. Each kind has its own table, file and unit.

# Sets `rules_…` to the locations of such rules. Arguments: KIND TABLE PORT PURPOSE
rules_of() {
  rules_kind=$1 rules_table=$2 rules_port=$3 rules_purpose=$4
  rules_unit=umpire-$1@$3.service
  rules_file=/etc/umpire-$1/$3.nft
  rules_template=/etc/systemd/system/umpire-$1@.service
  rules_wanted=/etc/systemd/system/multi-user.target.wants/$rules_unit
}

# Restarting nftables.service flushes every table, so it restarts this unit too.
rules_template_text() {
  cat <<UNIT
[Unit]
Description=$rules_purpose
After=nftables.service
PartOf=nftables.service
ReloadPropagatedFrom=nftables.service
Before=umpire-qnetd@%i.service corosync-qnetd.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/sbin/nft -f /etc/umpire-$rules_kind/%i.nft
ExecReload=/usr/sbin/nft -f /etc/umpire-$rules_kind/%i.nft
ExecStop=-/usr/sbin/nft delete table inet ${rules_table}_%i

[Install]
WantedBy=multi-user.target
UNIT
}

# Loads rules, now and after each boot. Arguments: their text
put_rules() {
  command -v nft >/dev/null || refuse nft_missing 'nft is missing on this host: install nftables'
  mkdir -p "${rules_file%/*}"
  new=$rules_file.umpire-new
  printf '%s\n' "$1" >"$new" || refuse firewall_not_put "$new cannot be written"
  if ! said=$(nft -c -f "$new" 2>&1); then
    rm -f "$new"
    refuse firewall_not_put "nft rejects the rules: $(printf '%s' "$said" | head -n 1)"
  fi
  { sync "$new" && mv -f "$new" "$rules_file"; } || refuse firewall_not_put "$rules_file cannot be written"
  if ! rules_template_text | cmp -s - "$rules_template"; then
    { rules_template_text >"$rules_template.umpire-new" && mv -f "$rules_template.umpire-new" "$rules_template"; } ||
      refuse firewall_not_put "$rules_template cannot be written"
    systemctl daemon-reload
  fi
  ln -sf "$rules_template" "$rules_wanted" || refuse firewall_not_put 'the link that starts it at boot cannot be created'
  systemctl reload-or-restart "$rules_unit" || refuse firewall_not_put "systemctl reload-or-restart $rules_unit failed"
}

# Removes the rules completely.
drop_rules() {
  if [ -e "$rules_template" ]; then systemctl stop "$rules_unit" || refuse firewall_not_dropped "systemctl stop $rules_unit failed"; fi
  rm -f "$rules_wanted" "$rules_file" "$rules_file.umpire-new"
  rmdir "${rules_file%/*}" 2>/dev/null || true
  # Remove the template along with the last rules of its kind.
  for other in "${rules_wanted%/*}"/umpire-"$rules_kind"@*.service; do
    [ ! -L "$other" ] || return 0
  done
  [ -e "$rules_template" ] || return 0
  rm -f "$rules_template"
  systemctl daemon-reload
}
