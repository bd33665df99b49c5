# shellcheck shell=sh disable=SC2034
# Runs before every script that changes a host. Arguments: SUBJECT FENCE INSTALLATION, then the script's own.

# Ends the script with a code for the service and a sentence for users.
refuse() {
  printf 'umpire: %s: %s\n' "$1" "$2" >&2
  exit 70
}

# Saves a line as /run/umpire/NAME, through a temporary file. A crash or a full /run leaves the old content, never an empty file,
# which would fence off every runner.
remember() {
  if printf '%s\n' "$2" >/run/umpire/new && mv /run/umpire/new "/run/umpire/$1"; then return; fi
  refuse run_not_written "/run/umpire/$1 cannot be written: is /run full?"
}

# Only one change at a time per host, also between installations. The script and the programs that it starts hold the lock until it ends.
[ -d /run/umpire ] || mkdir -p /run/umpire
exec 9>>/run/umpire/lock
flock -w 20 9 || refuse change_in_progress 'another job has been running on this host for more than 20 seconds'

# A fencing number is a time in milliseconds. Arguments: two such numbers. The limit is MOST_FENCE_AHEAD_MS in the service.
is_far_ahead() { [ "$1" -gt $(($2 + 600000)) ]; }

# Nobody has signed the arguments of a routine call, so it must store nothing that blocks later calls for long.
if [ "${UMPIRE_GATE:-}" = routine ]; then
  ! is_far_ahead "$2" "$(date +%s)000" || refuse fenced "the fencing number ($2) is more than ten minutes ahead of the clock of this node"
  read -r installation </etc/umpire-gate/identity
  [ "$3" = "$installation" ] || refuse other_umpire "the gate belongs to another installation of Umpire ($installation)"
fi

# The highest fencing number that this host has seen wins: a runner that was paused and wakes up after its lease was taken over is
# refused here. A number that is far ahead of both clocks is not that of a newer runner.
seen=0
[ ! -e "/run/umpire/$1.fence" ] || read -r seen <"/run/umpire/$1.fence"
[ "$2" -ge "$seen" ] || { is_far_ahead "$seen" "$2" && is_far_ahead "$seen" "$(date +%s)000"; } ||
  refuse fenced "a newer runner ($seen) has taken over from this one ($2)"

# Installations of the service do not know each other, so the one that last changed this host keeps it for two minutes. The time is
# measured since boot, because the clock may be set; /run does not survive a reboot either.
read -r up _ </proc/uptime
up=${up%%.*}
if [ -e /run/umpire/change ] && read -r installation subject since </run/umpire/change; then
  if [ "$installation" != "$3" ] && [ $((up - since)) -lt 120 ]; then
    refuse other_umpire "another installation of Umpire ($installation) is changing $subject on this host"
  fi
fi
[ "$2" = "$seen" ] || remember "$1.fence" "$2"
remember change "$3 $1 $up"
shift 3

# The final check happens on the node: would it still be quorate without the votes of the device?
# Arguments: those of has_votes (count-votes.sh).
demand_votes() {
  has_votes "$@"
  case $? in
  0) ;;
  137) refuse corosync_hung 'corosync does not answer within 5 seconds' ;;
  *) refuse votes_missing "without the device, the online nodes have too few votes, so quorum could be lost" ;;
  esac
}
