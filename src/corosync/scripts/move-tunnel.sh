# shellcheck shell=sh
# Sets the address at which this node calls the tunnel server from its next call on. The open tunnel stays. Arguments: HOST PORT
etc=/etc/umpire-tunnel
unit=/etc/systemd/system/umpire-tunnel.service
host=$1 port=$2
case $host in
*:*) target="[$host]:$port" ;;
*) target=$host:$port ;;
esac
# The proxy's program may contain a password.
umask 077
trap 'rm -f /run/umpire/proxy' EXIT

config=$(sed "s/^  HostName .*/  HostName $host/; s/^  Port .*/  Port $port/" "$etc/ssh_config")
[ "$(printf '%s\n' "$config" | grep -cxF -e "  HostName $host" -e "  Port $port")" = 2 ] ||
  refuse tunnel_address_not_written "$etc/ssh_config is not as Umpire has written it"

set -- -o "HostName=$host" -o "Port=$port"
proxy=
if [ -e "$etc/proxy" ]; then
  # With a proxy, only its request decides where the call goes.
  proxy=$(sed "/^request=/s|CONNECT [^ ]* \(HTTP/1.1....Host:\) [^\\]*|CONNECT $target \1 $target|" "$etc/proxy")
  case $proxy in
  *"CONNECT $target "*) ;;
  *) refuse tunnel_address_not_written "$etc/proxy is not as Umpire has written it" ;;
  esac
  remember proxy "$proxy"
  set -- "$@" -o 'ProxyCommand=bash /run/umpire/proxy'
fi
test_call "$@" || refuse tunnel_address_not_proven "a test call to the tunnel server at $target failed (${said:-no answer})"

[ -z "$proxy" ] || install_file tunnel_address_not_written "$etc/proxy" 600 "$proxy"
install_file tunnel_address_not_written "$etc/ssh_config" 600 "$config"
# The unit names the server only in a comment, so a failure here does no harm.
{ sed -i "1s/^# Lets Umpire at [^ ]* /# Lets Umpire at $host /" "$unit" && systemctl daemon-reload; } 2>/dev/null || :
