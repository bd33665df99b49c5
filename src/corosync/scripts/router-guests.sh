# shellcheck shell=sh
# The guests that have the MAC address of the gateway on this node's way to the arbiter, as guests.sh lists them. Fails if that
# gateway cannot be found out. Arguments: the arbiter's address or name; by default that of the device in corosync.conf
router_guests() (
  arbiter=${1:-$(awk '$1 == "host:" { print $2 }' /etc/corosync/corosync.conf)}
  address=$(timeout 1 getent ahosts "$arbiter" | awk 'NR == 1 { print $1 }')
  # Without a name server, the default route is the best guess.
  if [ -n "$address" ]; then ip route get "$address"; else ip route show default; fi | {
    read -r route || exit
    gateway=$(printf '%s\n' "$route" | sed -n 's/.* via \(inet6 \)\{0,1\}\([^ ]* dev [^ ]*\).*/\2/p')
    if [ -n "$gateway" ]; then
      # shellcheck disable=SC2086 # three words
      mac=$(mac_of $gateway) || mac=$(ip neighbour replace $gateway use && sleep 0.3 && mac_of $gateway) || exit
      guests | grep -e " $mac" -e '^end$'
    else
      echo end
    fi
  }
)

# The kernel forgets a neighbour that it has not used for a while; `use` above makes it ask again. Arguments: ADDRESS dev INTERFACE
mac_of() { ip neighbour show to "$@" | sed -n 's/.* lladdr \([0-9a-f:]*\).*/\1/p' | grep .; }
