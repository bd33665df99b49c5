# shellcheck shell=sh
# A minimal check for changes since the plan, run before a step that can affect quorum. Changes nothing.
# Arguments: NONCE INSTALLATION (see report.sh).
installation=${1:-}
sum() { sha256sum </etc/corosync/corosync.conf; }
signs() {
  going_down
  foreign_edits
  other_umpire "$installation"
}
section unitNeeds unit_needs corosync-qdevice.service
section quorum timeout -s KILL 3 corosync-quorumtool -s
section hash sum
section signs signs
