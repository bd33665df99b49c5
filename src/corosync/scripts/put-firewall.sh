# shellcheck shell=sh disable=SC2154
# Restricts a qnetd port to these addresses and this service; existing connections stay open. Prints this service's source address.
# Arguments: INSTANCE PORT (see qnetd-instance.sh) [keep|remove]. With `keep`, addresses that are already admitted stay. With
# `remove`, all stay except the given ones, and a port without a firewall gets none.
# Payload: the addresses and ranges, one per line.
qnetd_instance "$1"
firewall_of "$2"
service=$(service_address)
case ${3:-} in
  keep) asked=$(printf '%s\n' "$PAYLOAD_ADMITTED" && firewall_admitted) ;;
  remove)
    [ -e "$rules_file" ] || exit 0
    asked=$(firewall_admitted | grep -vFx -e "$PAYLOAD_ADMITTED" || true)
    ;;
  *) asked=$PAYLOAD_ADMITTED ;;
esac
asked=$(printf '%s\n%s\n' "$asked" "$service" | sed '/^$/d' | sort -u)
if systemctl -q is-active "$qnetd_unit"; then
  clients=$(qnetd_count)
  connected=$(timeout -s KILL 5 corosync-qnetd-tool -p "$qnetd_socket" -l 2>/dev/null |
    sed -n 's/^[[:space:]]*Client address:[[:space:]]*\(::ffff:\)\{0,1\}\(.*\):[0-9]*$/\2/p' | sort -u)
  # Under many concurrent queries, qnetd answers with an empty list.
  [ "${clients:-unknown}" = 0 ] || [ -n "$connected" ] || refuse qnetd_silent 'qnetd does not list its clients'
  for address in $connected; do
    case $address in 127.* | ::1) continue ;; esac
    firewall_covers "$address" "$asked" && continue
    # An address that is admitted and in use may belong to a node without being registered, so it stays admitted.
    firewall_covers "$address" "$(firewall_admitted)" || refuse firewall_shuts_out "$address is connected to qnetd, but the new firewall would block it"
    asked=$(printf '%s\n%s\n' "$asked" "$address" | sort -u)
  done
fi
put_firewall "$asked"
echo "service $service"
