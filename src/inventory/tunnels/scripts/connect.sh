# shellcheck shell=sh
# Opens this host's tunnel to Umpire, and follows sshd to another port. Arguments: sshd's address and port when the tunnel was set up.
PATH=$PATH:/usr/sbin:/sbin
address=$1
port=$2

# Umpire's key is valid only from one address, so only the ports at that address count.
configured_ports() {
  sshd -T 2>/dev/null | sed -n 's/^listenaddress //Ip' | sed 's/^0\.0\.0\.0:/127.0.0.1:/; s/^\[::\]:/[::1]:/' |
    while read -r at; do [ "${at%:*}" != "$address" ] || echo "${at##*:}"; done
}

listens() { [ -n "$(ss -Hltn "sport = :$1" 2>/dev/null)" ]; }

# The port stays while sshd is stopped, or has not yet loaded its new settings.
find_port() {
  ports=$(configured_ports)
  for candidate in $(echo "$ports" | grep -x "$port") $ports; do
    ! listens "$candidate" || { echo "$candidate" && return; }
  done
  echo "$port"
}

port=$(find_port)
# This ends ssh when sshd has moved. systemd then starts the tunnel again. Asking sshd costs more than looking at its port, so while
# that is open it is asked only every five minutes: another program may have taken the port.
round=0
while sleep 15 && kill -0 $$ 2>/dev/null; do
  round=$(((round + 1) % 20))
  if [ "$round" = 0 ] || ! listens "$port"; then [ "$(find_port)" = "$port" ] || kill $$; fi
done &
exec ssh -F /etc/umpire-tunnel/ssh_config -N -R "22:$address:$port" umpire
