#!/bin/sh
# Installed as /usr/sbin/ha-manager, this gives a node the imitation of Proxmox VE's HA: pve-ha.path then starts its managers.
exec /usr/lib/pve-lab ha "$@"
