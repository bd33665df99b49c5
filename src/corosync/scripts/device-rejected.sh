# shellcheck shell=sh
# Whether the device's last attempt reached qnetd, and then failed in the TLS handshake. Its tool says "Connecting" both for that and for
# a blocked port; only its log tells them apart. Returns 2 if the log shows no attempt that has ended. Arguments: options for journalctl
device_is_rejected() {
  last=$(timeout -s KILL 1 journalctl -q -b -o cat -n 50 -u corosync-qdevice.service "$@" |
    grep -E "^(Unhandled error when reading from server|Connect timeout|Can't connect to qnetd|Server didn't send|Starting )" |
    tail -n 1)
  case $last in
  Unhandled*) return 0 ;;
  Starting* | '') return 2 ;;
  *) return 1 ;;
  esac
}
