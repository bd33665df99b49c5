# shellcheck shell=sh disable=SC2154
# Functions for scripts that start qnetd or may lead to a restart. They need qnetd-instance.sh and duplicate-address.sh. They write
# qnetd's startup settings, which do not affect a running process.
#
# From version 3.102 on, NSS makes qnetd keep refusing a certificate that was distrusted once, until qnetd is restarted, unless
# NSS_DISABLE_PKIX_VERIFY is set. An undo that trusts a certificate again depends on that.
qnetd_template=/etc/systemd/system/umpire-qnetd@.service
qnetd_defaults=/etc/default/corosync-qnetd
# `-s req` refuses clients without TLS; the daemon rejects the manual's "required". With the default backlog of 10, some of a few hundred
# devices time out when all reconnect at once.
# shellcheck disable=SC2089 # the quotes belong in the file
qnetd_options='COROSYNC_QNETD_OPTIONS="-s req -S listen_backlog=1024"'

# Updates the settings that an earlier release wrote, so that the next restart of qnetd picks them up. This is a side task and never
# fails the script.
renew_settings() {
  may_be_replaced || (waive_guard) 2>/dev/null || true
  renew_files
}

# The same for a script that may still refuse, and must then leave the guard as it is.
renew_files() {
  (
    if [ "$qnetd_unit" != corosync-qnetd.service ]; then
      [ ! -e "$qnetd_template" ] || put_template
    elif grep -qxF -e 'COROSYNC_QNETD_OPTIONS="-s req"' -e "$qnetd_options" "$qnetd_defaults"; then
      put_defaults
    fi
  ) 2>/dev/null || true
}

# The line of a unit that runs boot-guard.sh's check. Arguments: PORT
guard_condition() {
  echo "ExecCondition=+/bin/sh -c 'perl /etc/umpire-guard/check $1; [ \$\$? -ne 75 ]'"
}

# That the service reaches this host does not make it the arbiter: it may be the Umpire of a server that was replaced (invariant 32).
may_be_replaced() { [ ! -e /run/umpire/unrivalled ] && has_duplicate_address; }

require_own_address() { ! may_be_replaced || refuse duplicate_address "another host answers for $guarded_address too"; }

# This host is the arbiter, so the check is not needed before the next boot.
waive_guard() {
  : >/run/umpire/unrivalled
}

put_defaults() {
  put_default NSS_DISABLE_PKIX_VERIFY=1
  put_default "$qnetd_options"
}

# Sets a variable in the environment file of Debian's unit and keeps the original for an undo. Files are written atomically:
# otherwise a full disk would leave an empty one, which an undo would keep. Arguments: NAME=VALUE
put_default() {
  file=$qnetd_defaults
  ! grep -qxF "$1" "$file" 2>/dev/null || return 0
  if [ ! -e "$file.before-umpire" ] && [ -e "$file" ]; then
    if ! { cp -p "$file" "$file.umpire-new" && mv -f "$file.umpire-new" "$file.before-umpire"; }; then
      rm -f "$file.umpire-new"
      refuse options_not_written "$file cannot be copied"
    fi
  fi
  { grep -v "^${1%%=*}=" "$file" 2>/dev/null; printf '%s\n' "$1"; } >"$file.umpire-new"
  if ! { grep -qxF "$1" "$file.umpire-new" && mv -f "$file.umpire-new" "$file"; }; then
    rm -f "$file.umpire-new"
    refuse options_not_written "$file cannot be written"
  fi
}

# There is no configuration file: all settings are arguments, visible in `ps`. `-s req` refuses clients that do not use TLS with a
# certificate from this database's CA. The user exists only while the instance runs and owns nothing else (DynamicUser), so a
# compromised instance sees neither the databases nor the processes of the others. Memory and task limits and per-instance OOM
# handling keep one instance from taking down the rest. An instance that keeps crashing is always restarted: if systemd gave up,
# that customer would have no vote until an operator stepped in.
put_template() {
  cat >"$qnetd_template.umpire-new" <<UNIT
[Unit]
Description=Corosync Qdevice Network daemon of one customer, on port %i
Documentation=man:corosync-qnetd(8)
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0

[Service]
Type=notify
Environment=NSS_DISABLE_PKIX_VERIFY=1
$(guard_condition %i)
ExecStart=/usr/bin/corosync-qnetd -f -p %i -s req -S listen_backlog=1024,nss_db_dir=/var/lib/umpire-qnetd/%i/nssdb,lock_file=/run/umpire-qnetd/%i/qnetd.pid,local_socket_file=/run/umpire-qnetd/%i/qnetd.sock
StandardError=null
Restart=always
RestartSec=1
DynamicUser=yes
User=umpire-qnetd-%i
StateDirectory=umpire-qnetd/%i
StateDirectoryMode=0750
RuntimeDirectory=umpire-qnetd/%i
RuntimeDirectoryMode=0750
ReadOnlyPaths=/var/lib/private/umpire-qnetd/%i
UMask=0077
MemoryMax=256M
MemorySwapMax=0
TasksMax=16
LimitNOFILE=4096
LimitCORE=0
OOMPolicy=stop
CapabilityBoundingSet=
PrivateDevices=yes
PrivateIPC=yes
ProtectHome=yes
ProtectClock=yes
ProtectHostname=yes
ProtectControlGroups=yes
ProtectKernelLogs=yes
ProtectKernelModules=yes
ProtectKernelTunables=yes
ProtectProc=invisible
RestrictAddressFamilies=AF_UNIX AF_INET AF_INET6 AF_NETLINK
RestrictNamespaces=yes
RestrictRealtime=yes
LockPersonality=yes
MemoryDenyWriteExecute=yes
SystemCallArchitectures=native
SystemCallFilter=@system-service
SystemCallFilter=~@privileged @resources

[Install]
WantedBy=multi-user.target
UNIT
  if cmp -s "$qnetd_template.umpire-new" "$qnetd_template"; then
    rm -f "$qnetd_template.umpire-new"
    return
  fi
  if ! { sync "$qnetd_template.umpire-new" && mv -f "$qnetd_template.umpire-new" "$qnetd_template"; }; then
    rm -f "$qnetd_template.umpire-new"
    refuse unit_not_written "$qnetd_template cannot be written"
  fi
  systemctl daemon-reload
}
