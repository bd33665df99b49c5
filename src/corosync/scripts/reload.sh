# shellcheck shell=sh
# Makes corosync reload its configuration on all nodes. Arguments: SHA256 CONFIG-VERSION VOTES NODES RESTORE-TIMER (its name, or -)
[ "$(sha256sum </etc/corosync/corosync.conf)" = "$1  -" ] || refuse config_changed 'corosync.conf has changed since it was written'
case $(timeout -s KILL 5 corosync-cmapctl -g totem.config_version 2>/dev/null) in *" = $2") exit 0 ;; esac
# Never reload without the restore timer, or once it may have fired.
if [ "$5" != - ]; then
  read -r deadline <"/var/lib/umpire/$5/deadline" || refuse restore_not_armed 'the timer that would undo the change no longer exists'
  [ "$(date +%s)" -lt "$deadline" ] || refuse restore_due 'it is too late to reload: the node is about to undo the change'
fi
demand_votes "$3" "$4"
said=$(corosync-cfgtool -R 2>&1) && exit 0
printf '%s\n' "$said" >&2
# Some reasons are only in the journal.
said="$said $(journalctl -q -u corosync.service -p err --since -5s -n 1 -o cat 2>/dev/null)"
[ "$said" != ' ' ] || said='it gave no reason'
refuse reload_failed "corosync-cfgtool -R failed: $(printf '%s' "$said" | tr '\n' ' ' | tail -c 240)"
