# shellcheck shell=sh disable=SC2154
# Functions that load and remove the nft rules for the port of a qnetd. They need rules-unit.sh.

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
  put_restorer || refuse firewall_not_put 'umpire-rules.timer cannot be set up'
  put_rules_template || refuse firewall_not_put "$rules_template cannot be written"
  ln -sf "$rules_template" "$rules_wanted" || refuse firewall_not_put 'the link that starts it at boot cannot be created'
  systemctl reload-or-restart "$rules_unit" || refuse firewall_not_put "systemctl reload-or-restart $rules_unit failed"
}

# Removes the rules completely.
drop_rules() {
  if [ -e "$rules_template" ]; then systemctl stop "$rules_unit" || refuse firewall_not_dropped "systemctl stop $rules_unit failed"; fi
  rm -f "$rules_wanted" "$rules_file" "$rules_file.umpire-new"
  rmdir "${rules_file%/*}" 2>/dev/null || true
  [ -d /etc/umpire-firewall ] || [ -d /etc/umpire-redirect ] || drop_restorer
  # Remove the template along with the last rules of its kind.
  for other in "${rules_wanted%/*}"/umpire-"$rules_kind"@*.service; do
    [ ! -L "$other" ] || return 0
  done
  [ -e "$rules_template" ] || return 0
  rm -f "$rules_template"
  systemctl daemon-reload
}
