# shellcheck shell=sh
# What one node knows about its cluster. Changes nothing. Arguments: NONCE INSTALLATION (see report.sh) [SSH-PORT…]
shift

# NAME ADDRESS for each name in corosync.conf. Such names are often only in the /etc/hosts of the nodes.
resolved() {
  sed -nE 's/^[[:space:]]*(name|ring[0-7]_addr)[[:space:]]*:[[:space:]]*([[:alnum:]][[:alnum:]._-]*)[[:space:]]*$/\2/p' \
    /etc/corosync/corosync.conf | sort -u | head -n 300 | {
    while read -r host; do
      timeout 3 getent ahosts "$host" | awk -v host="$host" '$2 == "STREAM" { print host, $1 }' &
    done
    wait
  } | cat
}

# The same for the management addresses of Proxmox VE.
members() { sed -nE 's/^ *"([^"]+)": \{.*"ip": "([^"]+)".*/\1 \2/p' /etc/pve/.members; }

# The key that the service would be shown, which prefers the types in this order. Each type takes a connection of its own, and firewalls
# may limit their number. Arguments: ADDRESS PORT
host_key() {
  for type in ed25519 ecdsa rsa; do
    scanned=$(timeout 9 ssh-keyscan -T 10 -t "$type" -p "$2" "$1" 2>/dev/null)
    # A host that is only slow may well have this type, so a key of the next one would make it look like a stranger.
    [ $? != 124 ] || return
    printf '%s' "$scanned" | grep -v '^#' && return
  done
}

# ID TYPE KEY for each SSH host key that this node sees at a ring address of another member. Arguments: PORT…
peer_keys() {
  printf '%s\n' "$ring" | awk '$1 == "self" { self = $2; next } NF == 3 && $1 != self { print $1, $2 }' | {
    while read -r id address; do
      for port; do host_key "$address" "$port" | awk -v id="$id" '{ print id, $2, $3 }' & done
    done
    wait
  } | cat
}

ring=$(ring_members)
section ring echo "$ring"
section peerKeys peer_keys "$@"
section config base64 -w0 /etc/corosync/corosync.conf
section ownAddresses hostname -I
section resolved resolved
if is_proxmox; then
  section pveStopped pve_cluster_is_stopped
  section members members
fi
