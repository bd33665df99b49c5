# shellcheck shell=sh disable=SC2154
# Runs after the facts of a node or arbiter are gathered: looks for other reasons not to change this host. Changes nothing.
# Arguments: NONCE INSTALLATION (see report.sh, which has already consumed the nonce).
installation=${1:-}
# shellcheck disable=SC2329 # called by section
signs() {
  read_only
  going_down
  foreign_edits
  locks
  tools
  other_umpire "$installation"
  young_qnetd
}
section signs signs
kill "$watchdog" 2>/dev/null || true
