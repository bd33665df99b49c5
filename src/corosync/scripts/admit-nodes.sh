# shellcheck shell=sh disable=SC2154
# Adds these addresses and this service to the firewall of a qnetd port, if it has one. It never removes an address, so concurrent
# jobs cannot block each other's nodes. Prints this service's source address.
# Arguments: PORT. Payload: the addresses, one per line.
firewall_of "$1"
[ -e "$rules_file" ] || exit 0
service=$(service_address)
before=$(firewall_admitted)
admitted=$(printf '%s\n%s\n%s\n' "$before" "$PAYLOAD_ADMITTED" "$service" | sed '/^$/d' | sort -u)
[ "$admitted" = "$before" ] || put_firewall "$admitted"
echo "service $service"
