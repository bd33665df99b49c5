# shellcheck shell=sh disable=SC2154
# Functions for the firewall of a qnetd's port: nft rules that only admit the given addresses. They need port-rules.sh.

# Arguments: PORT
firewall_of() {
  rules_of firewall umpire_qnetd "$1" 'Admits to the qnetd on port %i only whom Umpire has named'
}

# Prints the admitted addresses and ranges, one per line. The rules file lists them in comments, so that the rules need not be parsed.
firewall_admitted() {
  [ ! -e "$rules_file" ] || sed -n 's/^# //p' "$rules_file"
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
    echo "    iif != \"lo\" tcp dport $rules_port $2 saddr != { $3 } drop"
  else
    echo "    iif != \"lo\" meta nfproto $1 tcp dport $rules_port drop"
  fi
}

# One table for each port, replaced atomically, so that the port is never open to all, nor closed to an admitted address.
# Arguments: the addresses, one per line.
firewall_text() {
  table="table inet umpire_qnetd_$rules_port"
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

# Admits only these addresses, now and after each boot. Arguments: the addresses, one per line.
put_firewall() {
  put_rules "$(firewall_text "$1")"
}
