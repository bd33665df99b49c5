# shellcheck shell=sh disable=SC2034
# Functions for the unit that loads nft rules for the port of a qnetd. Each kind of rules has its own table, file and unit. They need
# rules-timer.sh.

# Sets `rules_…` to the locations of such rules. Arguments: KIND TABLE PORT PURPOSE
rules_of() {
  rules_kind=$1 rules_table=$2 rules_port=$3 rules_purpose=$4
  rules_unit=umpire-$1@$3.service
  rules_file=/etc/umpire-$1/$3.nft
  rules_template=/etc/systemd/system/umpire-$1@.service
  rules_wanted=/etc/systemd/system/multi-user.target.wants/$rules_unit
}

# Reloading nftables.service flushes every table, so it reloads this unit too. Stopping it must not stop this one: votes would be lost.
rules_template_text() {
  cat <<UNIT
[Unit]
Description=$rules_purpose
After=nftables.service
ReloadPropagatedFrom=nftables.service
Before=umpire-qnetd@%i.service corosync-qnetd.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/sbin/nft -f /etc/umpire-$rules_kind/%i.nft
ExecReload=/usr/sbin/nft -f /etc/umpire-$rules_kind/%i.nft
ExecStop=-/usr/sbin/nft delete table inet ${rules_table}_%i
$(hardening_text CAP_NET_ADMIN 'AF_UNIX AF_NETLINK')
IPAddressDeny=any

[Install]
WantedBy=multi-user.target
UNIT
}

# Rules that are loaded stay as they are.
put_rules_template() {
  ! rules_template_text | cmp -s - "$rules_template" || return 0
  rules_template_text | put_file "$rules_template" || return
  systemctl daemon-reload || true
}

# Updates the units that an earlier release wrote. This is a side task and never fails the script.
renew_rules_units() {
  [ ! -e "$rules_template" ] || { put_restorer && put_rules_template; } || true
}
