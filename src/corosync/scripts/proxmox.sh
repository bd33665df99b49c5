# shellcheck shell=sh
# Functions for scripts that look at a node that may run Proxmox VE.

has_pve_cluster() { [ -e /lib/systemd/system/pve-cluster.service ]; }

# /etc/pve is empty while pve-cluster is stopped, so a missing file there says nothing about the kind of node.
is_proxmox() { has_pve_cluster || [ -e /etc/pve/corosync.conf ]; }

pve_cluster_is_stopped() { has_pve_cluster && [ ! -e /etc/pve/.members ]; }

# A status of HA's managers, in JSON. There is none until HA has been used. `ha-manager status` prints the same, but takes seconds on a
# busy node. Arguments: PATH
ha_status() { [ ! -e "$1" ] || head -c 200000 "$1"; }

# Whether HA is disarmed, has frozen a guest, or keeps a node in maintenance. All are rare, so healthy nodes run only this.
ha_is_paused() { grep -qsE '"disarm"|"freeze"|"maintenance":' /etc/pve/ha/manager_status; }

# One fact on each line, sorted: the status itself has a time and its keys in random order, so every reading would be a new one.
ha_pause() {
  {
    grep -q '"disarm"' /etc/pve/ha/manager_status && echo disarmed
    grep -oE '"(vm|ct):[0-9]+":\{[^}]*"state":"freeze"[^}]*' /etc/pve/ha/manager_status |
      sed -E 's/^"([^"]*)".*"node":"([^"]*)".*/frozen \1 \2/'
    # From `node_request`, which outlasts reboots. `node_status` also says "maintenance" after any shutdown with the policy `migrate`.
    grep -oE '"[^"]+":\{[^{}]*"maintenance":"?1' /etc/pve/ha/manager_status | sed -E 's/^"([^"]*)".*/maintenance \1/'
    awk '/^[a-z]+:/ { guest = $1 $2 } $1 == "state" && $2 != "started" && $2 != "enabled" { print "unwanted", guest }' /etc/pve/ha/resources.cfg
    sed -nE 's/^ *"([^"]*)": \{.*"online": 1.*/online \1/p' /etc/pve/.members
  } | sort
}
