# shellcheck shell=sh
# Runs on a server whose standby has a copy of Umpire, once in each boot, before any qnetd or Umpire starts. Exits with 75 if the standby
# has taken over (invariants 32 and 46). With `replaced`, it stops them for good without asking. It needs duplicate-address.sh.
PATH=/usr/sbin:/usr/bin:/sbin:/bin
export PATH
home=/etc/umpire-guard/standby
asked=/run/umpire/standby-asked

remember_replacement() {
  echo 'The standby has taken over from this server.' >"$home/replaced" && sync "$home/replaced" "$home"
  rm -f /run/umpire/unrivalled
}

# A take-over that has not looked yet finds it, and refuses (take-over-votes.sh).
await_sshd() {
  for _ in $(seq 60); do
    [ -z "$(ss -Hltn "sport = :$ssh_port")" ] || return 0
    sleep 0.5
  done
}

# The standby may have given up its own address for the one that nodes dial. Only its host key is accepted there.
answer() {
  ssh -n -F "$home/ssh_config" standby ||
    { read -r dialled _ </etc/umpire-guard/address && ssh -n -F "$home/ssh_config" -o "HostName=$dialled" standby; }
}

# No answer reaches this server from a standby that has its address. That is stored, because the standby may be off at the next boot.
is_address_unmoved() {
  if has_duplicate_address; then
    touch "$home/duplicate" && sync "$home"
    return 1
  fi
  [ ! -e "$home/duplicate" ]
}

# While the standby is silent, only DNS can show that no node is sent there.
is_name_unmoved() {
  [ -n "$name" ] || return 0
  found=$(timeout 5 getent -s dns ahosts "$name" | cut -d ' ' -f 1)
  [ -n "$found" ] && ! printf '%s\n' "$found" | grep -qxFf "$home/addresses"
}

# Fails if the standby has taken over, also on a disk that cannot store that.
ask() {
  await_sshd
  until [ -e /run/umpire/unrivalled ]; do
    case $(answer 2>/dev/null | tail -n 1) in
    standby) break ;;
    took-over) remember_replacement; return 1 ;;
    esac
    if ! is_address_unmoved; then
      doubt='another host has had the address of this server'
    elif ! is_name_unmoved; then
      doubt="$name may lead to it"
    else
      break
    fi
    echo "umpire: waiting, because the standby does not answer, and $doubt. If it has not taken over: touch /run/umpire/unrivalled"
    sleep 5
  done
  rm -f "$home/duplicate"
}

mkdir -p /run/umpire
if [ "${1:-}" = replaced ]; then
  remember_replacement
  [ ! -e /etc/systemd/system/corosync-qnetd.service.d/umpire-guard.conf ] || systemctl stop --no-block corosync-qnetd.service
  systemctl stop --no-block 'umpire-qnetd@*' umpire.service
  exit
fi
exec 8<"$home/key"
flock 8
read -r ssh_port name <"$home/place"
if [ ! -e "$home/replaced" ] && { [ -e "$asked" ] || ask; }; then
  touch "$asked"
  exit 0
fi
echo 'umpire: not started, because the standby has taken over from this server'
exit 75
