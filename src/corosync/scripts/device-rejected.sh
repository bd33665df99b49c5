# shellcheck shell=sh
# Whether the device's last attempt reached qnetd, and then failed in the TLS handshake. Its tool says "Connecting" both for that and for
# a blocked port; only its log tells them apart.
device_is_rejected() {
  timeout -s KILL 1 journalctl -q -b -o cat -n 50 -u corosync-qdevice.service |
    grep -E "^(Unhandled error when reading from server|Connect timeout|Can't connect to qnetd|Server didn't send|Starting )" |
    tail -n 1 | grep -q '^Unhandled'
}
