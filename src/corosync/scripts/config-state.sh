# shellcheck shell=sh
# Which configuration a node has and which one corosync runs. Changes nothing. Arguments: NONCE (see report.sh).
sum() { sha256sum <"$1" | cut -d ' ' -f 1; }
section file sum /etc/corosync/corosync.conf
section running corosync-cmapctl totem.config_version
if [ -e /etc/pve/corosync.conf ]; then section master sum /etc/pve/corosync.conf; fi
if [ -e /etc/pve/corosync.conf.new ]; then section draft sum /etc/pve/corosync.conf.new; fi
