# shellcheck shell=sh
# Removes the timer of arm-restore.sh and every trace of it. Arguments: NAME CONFIG-PATH KEPT-SHA256 KEPT-VERSION RESTORED-SHA256
# Keeps the configuration that corosync runs: if the timer has only replaced the file so far, that is reverted. KEPT-SHA256 is - if
# there is nothing to keep.
# Payload: the text to keep, in base64 (empty if there is none).
name=$1
path=$2
[ ! -L "$path" ] || path=$(readlink -f "$path")
if [ "$3" != - ] && [ "$(sha256sum <"$path")" != "$3  -" ]; then
  [ -e "$path" ] || refuse config_unreadable "$path cannot be read"
  [ "$(sha256sum <"$path")" = "$5  -" ] || refuse config_changed "$path was edited by another person or program during this job"
  case $(corosync-cmapctl -g totem.config_version 2>/dev/null) in
  *" = $4") ;;
  *) refuse config_restored 'the node has undone the change, because it was not confirmed in time' ;;
  esac
  # pmxcfs sets its own modes and owners; elsewhere they are copied from the old file.
  aside=$path.umpire-new
  case $path in /etc/pve/*) ;; *) cp -p "$path" "$aside" ;; esac
  printf '%s' "$PAYLOAD_KEPT" | base64 -d >"$aside" || refuse config_not_written "$aside cannot be written"
  [ "$(sha256sum <"$aside")" = "$3  -" ] || { rm -f "$aside"; refuse config_not_written "$aside is not what was sent"; }
  sync "$aside" 2>/dev/null || true
  mv -f "$aside" "$path" || refuse config_not_written "$path cannot be replaced"
fi
remove_timer "$name"
