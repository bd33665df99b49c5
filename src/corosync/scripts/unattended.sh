# shellcheck shell=sh
# Takes the place of change.sh in a script that a timer runs (see timer.sh).
PATH=/usr/sbin:/usr/bin:/sbin:/bin
LC_ALL=C
export PATH LC_ALL

# The same lock as every change of a job.
mkdir -p /run/umpire
exec 9>>/run/umpire/lock
flock -w 20 9 || exit 0

say() { echo "umpire: $1"; }

# Ends this attempt. The timer makes the next one.
postpone() {
  say "not now: $1"
  exit 0
}

# /etc/pve is empty while pve-cluster is stopped. Without quorum it has no write permission, and may be out of date.
require_pve() {
  [ -n "$(find /etc/pve/corosync.conf -perm -u+w 2>/dev/null)" ] || postpone '/etc/pve is not mounted, or has no quorum'
}
