# shellcheck shell=sh
# Replaces the settings of sbd, unless someone else has changed them, and restarts sbd and Pacemaker, which both read them only at
# their start. corosync keeps running, so no node loses a vote.
# Arguments: SECONDS (the new timeout) NODES (how many run Pacemaker; 0 if this one does not). Payload: both texts in base64.
file=$(readlink -f /etc/default/sbd)
found=$(base64 -w0 "$file")
[ "$found" = "$PAYLOAD_FROM" ] || [ "$found" = "$PAYLOAD_TO" ] ||
  refuse sbd_settings_changed "$file has changed since the plan was made"

if [ -n "$(running quorum.device.model)" ]; then
  sync_ms=$(running quorum.device.sync_timeout)
  [ "$1" -ge $((${sync_ms:-30000} / 1000)) ] ||
    refuse sbd_timeout_too_short "corosync still has a device, so sbd would reset the node with a timeout of $1 s"
fi

is_stopped() { systemctl is-active "$1" | grep -qxE 'inactive|failed'; }

stop_daemons() {
  [ "$(running quorum.two_node)" != 1 ] || refuse sbd_not_restarted 'two_node is in force again, so the other node would be reset'
  if systemctl -q is-active pacemaker.service; then
    in_maintenance || refuse sbd_not_restarted 'Pacemaker has left maintenance mode, so it would stop resources'
  fi
  systemctl stop pacemaker.service || refuse sbd_not_restarted 'systemctl stop pacemaker failed'
  # systemd stops sbd only together with corosync. This is the signal that it would send: sbd closes the watchdog and exits.
  is_stopped sbd.service || systemctl kill --kill-who=main --signal=TERM sbd.service
  tries=100
  until is_stopped sbd.service; do
    tries=$((tries - 1))
    [ "$tries" -gt 0 ] || refuse sbd_not_restarted 'sbd does not stop'
    sleep 0.1
  done
}

# The file changes only while both are stopped, so whatever runs has read it, wherever an earlier run was interrupted.
aside=$file.umpire-new
trap 'rm -f "$aside"' EXIT
if [ "$found" != "$PAYLOAD_TO" ] || [ -n "$(find "$file" -cnewer /run/sbd.pid 2>/dev/null)" ]; then
  { cp -p "$file" "$aside" && printf '%s' "$PAYLOAD_TO" | base64 -d >"$aside" && sync "$aside"; } ||
    refuse sbd_not_restarted "$aside cannot be written"
  if [ "$2" -gt 0 ]; then stop_daemons; fi
  is_stopped sbd.service || refuse sbd_not_restarted 'sbd has been started since the plan was made'
  mv -f "$aside" "$file" || refuse sbd_not_restarted "$file cannot be replaced"
fi
[ "$2" -gt 0 ] || exit 0

# Pacemaker requires sbd, so this starts both.
systemctl reset-failed sbd.service pacemaker.service
{ systemctl start pacemaker.service && systemctl -q is-active sbd.service; } ||
  refuse sbd_not_restarted "sbd or Pacemaker does not start: check that the watchdog supports a timeout of $1 s"
await_pacemaker "$2"
