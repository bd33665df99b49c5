# shellcheck shell=sh disable=SC2154
# Rehearses the restore of a take-over with the standby's own Umpire. Prints `seen` if a take-over would notice that the first server runs.
# Arguments: the VERSION of the first server
require_copy
require_version "$1"
# The rehearsal takes long, and must not hold up the copies of the qnetds.
exec 9>&-
! systemctl -q is-active umpire || refuse standby_copy_failed 'its Umpire is running'
rm -rf "$copy/drill" && mkdir "$copy/drill"
said=$(TMPDIR=$copy/drill && export TMPDIR && installed_umpire restore --drill --without-key "$copy/backups/$(cat "$copy/newest")" 2>&1)
case $said in
# A damaged audit log is no reason against a take-over.
*'Nothing was changed.') ;;
*'made by a newer version'*) refuse standby_too_old "its Umpire ($(installed_version)) is too old for the backup" ;;
*) refuse standby_copy_failed "the backup cannot be restored there: $(printf '%s\n' "$said" | tail -n 1 | cut -c 1-200)" ;;
esac
if sh "$copy/votes" look; then echo seen; fi
