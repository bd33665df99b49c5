# shellcheck shell=sh
# Functions for the timer that runs restore-rules.sh for all ports. They need unit-hardening.sh and put-file.sh.
restorer=/etc/umpire-rules/restore
restorer_service=/etc/systemd/system/umpire-rules.service
restorer_timer=/etc/systemd/system/umpire-rules.timer

# nftables.service flushes every table when it starts, so this follows it at once. The log level keeps each run out of the journal.
restorer_service_text() {
  cat <<UNIT
[Unit]
Description=Restores the firewalls and redirects of Umpire after they were flushed
After=nftables.service
StartLimitIntervalSec=0

[Service]
Type=oneshot
ExecStart=/bin/sh $restorer
TimeoutStartSec=60
SyslogLevel=warning
LogLevelMax=notice
$(hardening_text CAP_NET_ADMIN 'AF_UNIX AF_NETLINK')
IPAddressDeny=any

[Install]
WantedBy=nftables.service
UNIT
}

restorer_timer_text() {
  cat <<UNIT
[Unit]
Description=Checks every ten seconds that the firewalls and redirects of Umpire are loaded

[Timer]
OnActiveSec=10
OnUnitInactiveSec=10
AccuracySec=1

[Install]
WantedBy=timers.target
UNIT
}

restorer_is_current() {
  restore_rules_text | cmp -s - "$restorer" &&
    restorer_service_text | cmp -s - "$restorer_service" &&
    restorer_timer_text | cmp -s - "$restorer_timer"
}

restorer_runs() { systemctl -q is-enabled umpire-rules.timer && systemctl -q is-active umpire-rules.timer; }

put_restorer() {
  ! { restorer_is_current && restorer_runs; } || return 0
  mkdir -p "${restorer%/*}" &&
    restore_rules_text | put_file "$restorer" &&
    restorer_service_text | put_file "$restorer_service" &&
    restorer_timer_text | put_file "$restorer_timer" &&
    systemctl -q enable umpire-rules.service umpire-rules.timer &&
    systemctl start umpire-rules.timer
}

drop_restorer() {
  [ -e "$restorer" ] || return 0
  systemctl -q disable --now umpire-rules.timer umpire-rules.service
  rm -rf "${restorer%/*}" "$restorer_service" "$restorer_timer"
  systemctl daemon-reload
}
