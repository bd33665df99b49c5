# shellcheck shell=sh
# Runs before start-qdevice.sh, for a device that no job has stopped. systemd would skip the start of a held device without a word.
# Arguments: HOST PORT of the qnetd that the other nodes use, `others-are-off` if a person has stated that, then those of start-qdevice.sh.
setting() { timeout -s KILL 5 corosync-cmapctl -g "quorum.device.$1" 2>/dev/null | sed 's/.* = //'; }

if [ -e /etc/corosync/qdevice/umpire-hold ] || [ -e /etc/corosync/qdevice/umpire-side ]; then
  refuse device_start_refused 'a hand-over has not finished on this node'
fi
[ ! -e /run/umpire-alone ] || refuse device_start_refused 'this node runs alone'
# The device reads its address from the running corosync, which may differ from the file.
host=$(setting net.host)
port=$(setting net.port)
[ -n "$host" ] || refuse device_start_refused 'corosync does not answer, or runs without a device'
[ "$host:${port:-5403}" = "$1:$2" ] || refuse device_start_refused "the device would use the qnetd at $host:${port:-5403} instead of $1:$2"
shift 2
if [ "$1" = others-are-off ]; then
  ! device_waits || (lock_device && end_wait)
  shift
fi
! device_waits || refuse device_start_refused 'the device waits for other nodes, which may be running'
