# shellcheck shell=sh
# What outside corosync keeps a node from its vote. Each function prints one word or nothing: a figure would make every reading a new one.

# corosync exits when it cannot store its ring id there (corosync_ring_id_store in main.c).
obstacle_to_daemons() {
  timeout -s KILL 1 df -P -k /var/lib/corosync | awk 'NR == 2 && $4 < 1024 { print "disk_full" }'
}

device_has_connection() { timeout -s KILL 1 ss -Htnp state established | grep -qF '"corosync-qdevic"'; }

# The device has a hosts file of its own, so only its log tells whether it can resolve the name. Such an attempt logs three lines
# (qdevice_model_net_run), and may first wait half a minute for name servers.
obstacle_to_connection() {
  attempts=$(timeout -s KILL 1 journalctl -q -b -o cat -n 50 --since=-45s -u corosync-qdevice.service |
    grep -E "^(Can't initialize non blocking|Can't connect to qnetd|Connect timeout|Unhandled error|Starting )" | tail -n 3)
  case $attempts in
  *"Can't initialize"*) echo name_not_resolved ;;
  # A blocked port gives the same line, but no connection. One that is still there after a second has not just been opened.
  *'Connect timeout')
    device_has_connection && sleep 1 && device_has_connection &&
      timeout -s KILL 1 corosync-qdevice-tool -s | grep -q '^State:.*Connecting$' && echo handshake_stalls
    ;;
  esac
  return 0
}
