# shellcheck shell=sh
# Runs on a server whose standby has a copy of Umpire, once in each boot, before any qnetd or Umpire starts. Exits with 75 if the standby
# has taken over (invariants 32 and 46). With `replaced`, it stops them for good without asking.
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

# While the standby is silent, only DNS can show that no node is sent there. Without a name, the boot guard has to be enough.
is_name_unmoved() {
  [ -n "$name" ] || return 0
  found=$(timeout 5 getent -s dns ahosts "$name" | cut -d ' ' -f 1)
  [ -n "$found" ] && ! printf '%s\n' "$found" | grep -qxFf "$home/addresses"
}

# Fails if the standby has taken over, also on a disk that cannot store that.
ask() {
  await_sshd
  until [ -e /run/umpire/unrivalled ]; do
    case $(ssh -n -F "$home/ssh_config" standby 2>/dev/null | tail -n 1) in
    standby) break ;;
    took-over) remember_replacement; return 1 ;;
    esac
    ! is_name_unmoved || break
    echo "umpire: waiting, because the standby does not answer, and $name may lead to it. If it has not taken over: touch /run/umpire/unrivalled"
    sleep 5
  done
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
