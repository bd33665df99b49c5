# shellcheck shell=sh
# Functions for scripts that look at a node that may run Proxmox VE.

has_pve_cluster() { [ -e /lib/systemd/system/pve-cluster.service ]; }

# /etc/pve is empty while pve-cluster is stopped, so a missing file there says nothing about the kind of node.
is_proxmox() { has_pve_cluster || [ -e /etc/pve/corosync.conf ]; }

pve_cluster_is_stopped() { has_pve_cluster && [ ! -e /etc/pve/.members ]; }

# A status of HA's managers, in JSON. There is none until HA has been used. `ha-manager status` prints the same, but takes seconds on a
# busy node. Arguments: PATH
ha_status() { [ ! -e "$1" ] || head -c 200000 "$1"; }
