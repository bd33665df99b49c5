# shellcheck shell=sh disable=SC2154
# Gives a standby everything that a take-over needs, except for the backups, and lets the first server ask whether that has happened.
# Prints its host keys and addresses for that. Arguments: SERVER (see become-copy.sh) ADDRESS (see boot-guard.sh) SSH-PORT DIGEST
# Payload: PROGRAM, QNETDS (see take-over-votes.sh), ABOUT, SETTINGS; FIRST, what put-ask.sh has printed; KEY_TOKEN, the key file or nothing.
require_copy
put() { install_file standby_copy_failed "$copy/$1" 600 "$2"; }
part() { printf '%s\n' "$PAYLOAD_FIRST" | sed -n "s/^$1 //p"; }

# That key gets one answer, and only while no take-over is deciding.
authorize_question() {
  user=$(login_users | tail -n 1)
  line="restrict,command=\"flock $standby_home/lock cat $standby_home/answers/$1\" $(part asks) umpire-standby-$1"
  file=$(key_files "$user" | head -n 1)
  (umask 077 && : >>"$standby_home/lock") && chown "$user" "$standby_home/lock" || return
  ! grep -qsxF "$line" "$file" || return 0
  printf '\n%s\n' "$line" >>"$file" && sync "$file"
}

authorize_question "$1" || refuse authorized_keys_not_written "the key of the first server cannot be added to $file"
put first-server "$1 $2 $3 $(guard_program | perl - network "$2")"
put first-addresses "$({ service_address && getent ahosts "$2"; } | cut -d ' ' -f 1 | sort -u)"
put first-keys "$(part host)"
put qnetds "$PAYLOAD_QNETDS"
put about.json "$PAYLOAD_ABOUT"
put settings "$PAYLOAD_SETTINGS"
if [ -n "$PAYLOAD_KEY_TOKEN" ]; then put key "$PAYLOAD_KEY_TOKEN"; else rm -f "$copy/key"; fi
put votes "$PAYLOAD_PROGRAM"
put digest "$4"
host_keys
ip -o addr show scope global | awk '{ sub("/.*", "", $4); print "address", $4 }'
