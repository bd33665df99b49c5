# shellcheck shell=sh disable=SC2154
# The units of the tunnel listener, the process that strangers reach. It runs as a user of its own, who has no file. systemd starts it when
# the service connects to its socket, so it runs only while tunnels are on. It needs installation.sh, and hardening.sh to write the units.

write_listener_units() {
  has_account "$LISTENER" || create_account "$LISTENER" /nonexistent || return
  cat >"$LISTENER_UNIT.socket" <<TEXT || return
# Written by "umpire install".
[Unit]
Description=Link between Umpire and its tunnel listener

[Socket]
ListenStream=$LISTENER_SOCKET
SocketUser=umpire
SocketMode=0600
RemoveOnStop=yes
# The service asks for a new listener at most once a second. Anything faster is a listener that cannot start.
TriggerLimitIntervalSec=10
TriggerLimitBurst=20
TEXT
  cat >"$LISTENER_UNIT.service" <<TEXT
# Written by "umpire install". Put changes into "systemctl edit $LISTENER".
[Unit]
Description=Umpire's tunnel listener, which nodes behind a router call
Requires=$LISTENER.socket
PartOf=umpire.service
# So it stops after the service, whose jobs need their tunnels until then.
Before=umpire.service
StartLimitIntervalSec=0

[Service]
User=$LISTENER
ExecStart=$BASE/current/node $BASE/current/dist/src/listener.js
TimeoutStopSec=5
OOMScoreAdjust=500
# Its port is 443 by default.
AmbientCapabilities=CAP_NET_BIND_SERVICE
$(hardening CAP_NET_BIND_SERVICE ProtectSystem=strict ProtectHome=yes PrivateDevices=yes "InaccessiblePaths=-$DATA -$BACKUPS -$KEY -$SETTINGS -$TLS")
# It only accepts connections. A database or Redis on this server may trust whoever connects.
SystemCallFilter=~connect
TEXT
}

remove_listener_units() {
  if [ -e "$LISTENER_UNIT.socket" ]; then
    systemctl stop "$LISTENER.socket" "$LISTENER.service" 2>/dev/null || :
    systemctl reset-failed "$LISTENER.socket" "$LISTENER.service" 2>/dev/null || :
  fi
  rm -f "$LISTENER_UNIT.socket" "$LISTENER_UNIT.service"
  remove_account "$LISTENER"
}
