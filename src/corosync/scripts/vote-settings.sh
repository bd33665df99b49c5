# shellcheck shell=sh
# Prints what the votes should be according to the running configuration, so that votes that a person has set can be told from those
# of a changed cluster. Also prints whether umpire-alone is in effect, and the votes of the device in corosync.conf.
vote_settings() {
  [ ! -e /run/umpire-alone ] || echo 'alone (u8) = 1'
  timeout -s KILL 3 corosync-cmapctl quorum. nodelist. &&
    sed -n 's/^[[:space:]]*votes[[:space:]]*:[[:space:]]*\([0-9]*\).*/file.votes (u32) = \1/p' /etc/corosync/corosync.conf
}
