# shellcheck shell=sh disable=SC2034,SC2154
# Makes Umpire's own server ask its standby at each boot whether that has taken over.
#   key       prints the key with which it asks, and its host keys
#   put NAME SSH-PORT USER STANDBY STANDBY-PORT VOTE-ADDRESS
#             prints the answer of the standby. Payload: PROGRAM (ask-standby.sh); STANDBY, what put-copy.sh has printed
home=$guard_home/standby
put() { install_file standby_copy_failed "$home/$1" 600 "$2"; }
part() { printf '%s\n' "$PAYLOAD_STANDBY" | sed -n "s/^$1 //p"; }

case $1 in
key)
  # From now on it can be replaced itself, also by the server that it has taken over from.
  rm -f "$took_over"
  install -d -m 0755 "$guard_home" "$home"
  [ -e "$home/key" ] || ssh-keygen -q -t ed25519 -N '' -C '' -f "$home/key" || refuse standby_copy_failed "$home/key cannot be created"
  echo "asks $(ssh-keygen -y -f "$home/key" | cut -d ' ' -f 1,2)"
  host_keys
  ;;
put)
  put known_hosts "$(part host | sed 's/^/standby /')"
  put addresses "$({ part address && getent ahosts "$5" "$7"; } | cut -d ' ' -f 1 | sort -u)"
  # At boot, the name of the standby may not resolve.
  put ssh_config "Host standby
  HostName $(getent ahosts "$5" | awk -v name="$5" 'NR == 1 { name = $1 } END { print name }')
  Port $6
  User $4
  IdentityFile $home/key
  IdentitiesOnly yes
  BatchMode yes
  HostKeyAlias standby
  UserKnownHostsFile $home/known_hosts
  GlobalKnownHostsFile /dev/null
  StrictHostKeyChecking yes
  UpdateHostKeys no
  RequestTTY no
  ConnectTimeout 5
  ServerAliveInterval 5"
  case $2 in *:*) ;; *[!0-9.]*) timeout 5 getent -s dns ahosts "$2" >/dev/null && in_dns=$2 ;; esac
  put place "$3 ${in_dns:-}"
  put ask "$PAYLOAD_PROGRAM"
  qnetd_unit=
  put_guard "$2"
  timeout 20 ssh -n -F "$home/ssh_config" standby 2>/dev/null | tail -n 1
  ;;
esac
