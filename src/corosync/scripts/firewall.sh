# shellcheck shell=sh
# Functions for the firewall of a qnetd's port: nft rules that only admit the given addresses.

# Sets `firewall_…` to the locations of a port's firewall. Arguments: PORT
firewall_of() {
  firewall_port=$1
  firewall_unit=umpire-firewall@$1.service
  firewall_rules=/etc/umpire-firewall/$1.nft
  firewall_template=/etc/systemd/system/umpire-firewall@.service
  firewall_wanted=/etc/systemd/system/multi-user.target.wants/$firewall_unit
}

# Prints the admitted addresses and ranges, one per line. The rules file lists them in comments, so that the rules need not be parsed.
firewall_admitted() {
  [ ! -e "$firewall_rules" ] || sed -n 's/^# //p' "$firewall_rules"
}

# Whether an address is among these addresses and ranges. Arguments: ADDRESS LIST (one per line)
firewall_covers() {
  printf '%s\n' "$2" | grep -qFx "$1" && return 0
  printf '%s\n' "$2" | perl -MSocket=inet_pton,AF_INET,AF_INET6 -e '
    sub bits { unpack "B*", inet_pton($_[0] =~ /:/ ? AF_INET6 : AF_INET, $_[0]) // "" }
    my $address = bits shift;
    while (<STDIN>) {
        my ($first, $length) = m{^(\S+)/(\d+)$} or next;
        my $range = bits $first;
        exit 0 if length $range == length $address && substr($range, 0, $length) eq substr $address, 0, $length;
    }
    exit 1' "$1"
}

# Drops traffic of this protocol from addresses that are not admitted. Arguments: PROTOCOL FIELD ADDRESS… (comma-separated)
firewall_refusal() {
  if [ -n "$3" ]; then
    echo "    iif != \"lo\" tcp dport $firewall_port $2 saddr != { $3 } drop"
  else
    echo "    iif != \"lo\" meta nfproto $1 tcp dport $firewall_port drop"
  fi
}

# One table for each port, replaced atomically, so that the port is never open to all, nor closed to an admitted address.
# Arguments: the addresses, one per line.
firewall_text() {
  table="table inet umpire_qnetd_$firewall_port"
  printf '%s\n' "$1" | sed 's/^/# /'
  cat <<RULES
$table
delete $table
$table {
  chain input {
    type filter hook input priority -10; policy accept;
$(firewall_refusal ipv4 ip "$(printf '%s\n' "$1" | grep -v : | paste -sd, -)")
$(firewall_refusal ipv6 ip6 "$(printf '%s\n' "$1" | grep : | paste -sd, -)")
  }
}
RULES
}

# Restarting nftables.service flushes every table, so it restarts this unit too.
firewall_template_text() {
  cat <<'UNIT'
[Unit]
Description=Admits to the qnetd on port %i only whom Umpire has named
After=nftables.service
PartOf=nftables.service
ReloadPropagatedFrom=nftables.service
Before=umpire-qnetd@%i.service corosync-qnetd.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/sbin/nft -f /etc/umpire-firewall/%i.nft
ExecReload=/usr/sbin/nft -f /etc/umpire-firewall/%i.nft
ExecStop=-/usr/sbin/nft delete table inet umpire_qnetd_%i

[Install]
WantedBy=multi-user.target
UNIT
}

# Admits only these addresses, now and after each boot. Arguments: the addresses, one per line.
put_firewall() {
  command -v nft >/dev/null || refuse nft_missing 'nft is missing on this host: install nftables'
  mkdir -p "${firewall_rules%/*}"
  new=$firewall_rules.umpire-new
  firewall_text "$1" >"$new" || refuse firewall_not_put "$new cannot be written"
  if ! said=$(nft -c -f "$new" 2>&1); then
    rm -f "$new"
    refuse firewall_not_put "nft rejects the rules: $(printf '%s' "$said" | head -n 1)"
  fi
  { sync "$new" && mv -f "$new" "$firewall_rules"; } || refuse firewall_not_put "$firewall_rules cannot be written"
  if ! firewall_template_text | cmp -s - "$firewall_template"; then
    { firewall_template_text >"$firewall_template.umpire-new" && mv -f "$firewall_template.umpire-new" "$firewall_template"; } ||
      refuse firewall_not_put "$firewall_template cannot be written"
    systemctl daemon-reload
  fi
  ln -sf "$firewall_template" "$firewall_wanted" || refuse firewall_not_put 'the link that starts it at boot cannot be created'
  systemctl reload-or-restart "$firewall_unit" || refuse firewall_not_put "systemctl reload-or-restart $firewall_unit failed"
}

# Removes the firewall completely.
drop_firewall() {
  if [ -e "$firewall_template" ]; then systemctl stop "$firewall_unit" || refuse firewall_not_dropped "systemctl stop $firewall_unit failed"; fi
  rm -f "$firewall_wanted" "$firewall_rules" "$firewall_rules.umpire-new"
  rmdir "${firewall_rules%/*}" 2>/dev/null || true
  # Remove the template along with the last firewall.
  for other in "${firewall_wanted%/*}"/umpire-firewall@*.service; do
    [ ! -L "$other" ] || return 0
  done
  [ -e "$firewall_template" ] || return 0
  rm -f "$firewall_template"
  systemctl daemon-reload
}
