# shellcheck shell=sh
# Sets a timer that makes this node restore its own configuration unless disarm-restore.sh runs in time. It survives a reboot, and
# restore.sh obeys the same gate as we do. The next part of the script gets the remaining arguments.
# Arguments: NAME SECONDS CONFIG-PATH ROLE BEFORE-SHA256 BEFORE-VERSION AFTER-SHA256 AFTER-VERSION RESTORED-SHA256
#   RESTORED-VERSION NODES VOTES DEVICE (see restore.sh)
# Payload: the previous text and the text to restore, in base64, and restore.sh.
arm() {
  name=$1
  seconds=$2
  shift 2
  home=/var/lib/umpire/$name
  case $(sha256sum <"$1") in
  "$3  -" | "$5  -") ;;
  *) refuse config_changed "$1 has changed since the plan was made" ;;
  esac
  # Already armed by an earlier run.
  [ ! -e "$home/armed" ] || return 0
  mkdir -p "$home" || refuse restore_not_armed "$home cannot be created"
  printf '%s' "$PAYLOAD_BEFORE" | base64 -d >"$home/before"
  printf '%s' "$PAYLOAD_RESTORED" | base64 -d >"$home/restored"
  printf '%s\n' "$PAYLOAD_RESTORE" >"$home/restore.sh" || refuse restore_not_armed "$home/restore.sh cannot be written"
  # A full disk may truncate a file, which the node would then restore.
  for kept in "$3 before" "$7 restored"; do
    [ "$(sha256sum <"$home/${kept#* }")" = "${kept% *}  -" ] || refuse restore_not_armed "$home/${kept#* } is not what was sent"
  done
  # The others put the file in place first; the node that reloads for all of them waits until they must have finished.
  late=0
  [ "$2" != reloads ] || late=90
  due=$(($(date +%s) + seconds))
  # The deadline for reloading is 30 seconds, the maximum clock skew, before any node starts to undo the change.
  echo $((due - 30)) >"$home/deadline"
  start_timer "$name" $((due + late)) $((30 + late)) 'Takes an unconfirmed change of corosync.conf back' \
    "/bin/sh $home/restore.sh $name $*" || refuse restore_not_armed "$name.timer cannot be written or started"
  : >"$home/armed"
}
arm "$@"
[ "$4" != waits ] || exit 0
shift 13
