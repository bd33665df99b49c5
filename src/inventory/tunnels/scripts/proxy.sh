# shellcheck shell=sh disable=SC2154
# ssh's ProxyCommand: connects through an HTTP proxy. Umpire sets proxy, port and request before it.
# It travels in the pasted line, without its comments, and so is short.
# shellcheck disable=SC3025 # No POSIX tool opens a connection, so bash runs this.
exec 3<>"/dev/tcp/$proxy/$port" || exit
printf '%b' "$request" >&3
read -r _ code text <&3
[ "$code" = 200 ] || { echo "The proxy answered: $code $text" >&2 && exit 1; }
while read -r text <&3 && [ ${#text} -gt 1 ]; do :; done
cat <&0 >&3 &
exec cat <&3
