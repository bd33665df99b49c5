# shellcheck shell=sh
# What one node knows about its cluster. Changes nothing. Arguments: NONCE (see report.sh).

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

section config base64 -w0 /etc/corosync/corosync.conf
section self timeout -s KILL 3 corosync-cmapctl -g runtime.votequorum.this_node_id
section ownAddresses hostname -I
section resolved resolved
if [ -e /etc/pve/corosync.conf ]; then section members members; fi
