# shellcheck shell=sh disable=SC2329
# What it takes to bring back a node with an outdated corosync.conf, from that node and from the members. Changes nothing.
# Arguments: NONCE (see report.sh).
conf=/etc/corosync/corosync.conf

# The same on all nodes of a cluster. The key cannot be worked out from it.
key_digest() {
  keyfile=$(sed -n 's/^[[:space:]]*keyfile[[:space:]]*:[[:space:]]*//p' "$conf" | head -n 1)
  keyfile=${keyfile:-/etc/corosync/authkey}
  [ -s "$keyfile" ] && { echo umpire && cat "$keyfile"; } | sha256sum | cut -d ' ' -f 1
}

own_names() { hostname -I && hostname && hostname -s; }

section config base64 -w0 "$conf"
section runningVersion timeout -s KILL 3 corosync-cmapctl totem.config_version totem.cluster_name
corosync_has_lasted || section versionExit version_exit
section keyDigest key_digest
section ownNames own_names
