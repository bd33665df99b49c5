#!/bin/sh
# On top of a node: the imitation of Proxmox VE. Its programs are in ../pve.
set -eu

install -d -m 750 /etc/pve /var/lib/pve-cluster /var/lib/lab-zvols
install -d /var/log/pve/tasks /usr/lib/pve-lab-guests
: >/var/log/pve/tasks/active
for program in kvm lxc-start; do ln -s /bin/echo "/usr/lib/pve-lab-guests/$program"; done
cat >/usr/lib/pve-lab <<'SCRIPT'
#!/bin/sh
program=$1
shift
PYTHONPATH=/run/umpire-lab/lib exec /usr/bin/python3 -S -u "/run/umpire-lab/lib/pve/$program.py" "$@"
SCRIPT
cat >/usr/bin/pvecm <<'SCRIPT'
#!/bin/sh
exec /usr/lib/pve-lab pvecm "$@"
SCRIPT
cat >/usr/sbin/qm <<'SCRIPT'
#!/bin/sh
exec /usr/lib/pve-lab guest_command vm "$@"
SCRIPT
cat >/usr/sbin/pct <<'SCRIPT'
#!/bin/sh
exec /usr/lib/pve-lab guest_command ct "$@"
SCRIPT
cat >/usr/bin/pveversion <<'SCRIPT'
#!/bin/sh
echo 'pve-manager/8.2.4/faa83925c9641325 (running kernel: 6.8.12-1-pve)'
SCRIPT
chmod 755 /usr/lib/pve-lab /usr/bin/pveversion /usr/bin/pvecm /usr/sbin/qm /usr/sbin/pct

cd /usr/lib/systemd/system
cat >pve-cluster.service <<'UNIT'
[Unit]
Description=Lab: imitation of the Proxmox VE cluster filesystem
Wants=corosync.service
After=network.target
Before=corosync.service

[Service]
Type=notify
# Plain files stand for these devices. /dev is new at each boot, and the volumes are not.
ExecStartPre=/bin/sh -c 'touch /dev/kvm && ln -sfn /var/lib/lab-zvols /dev/zvol'
# Empty cgroups of guests outlive a shutdown, because the machine's kernel does.
ExecStartPre=-/bin/sh -c 'rmdir /sys/fs/cgroup/lxc/*/ /sys/fs/cgroup/qemu.slice/*/ 2>/dev/null'
ExecStart=/usr/lib/pve-lab pmxcfs
ExecStopPost=-/bin/umount --lazy --no-canonicalize /etc/pve
Restart=on-failure
TimeoutStopSec=10

[Install]
WantedBy=multi-user.target
UNIT
cat >pve-ha.path <<'UNIT'
[Path]
PathExists=/usr/sbin/ha-manager
UNIT
cat >pve-ha.service <<'UNIT'
[Unit]
Description=Lab: imitation of the Proxmox VE HA managers
Wants=pve-ha-crm.service pve-ha-lrm.service
After=pve-cluster.service corosync.service

[Service]
# The real managers take 10 seconds.
Environment=ROUND_SECONDS=1
ExecStart=/usr/lib/pve-lab ha_daemon
UNIT
# These two only have the names and the order of the real units. pve-ha.service does their work.
cat >pve-ha-crm.service <<'UNIT'
[Unit]
After=pve-cluster.service corosync.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true
UNIT
cat >pve-ha-lrm.service <<'UNIT'
[Unit]
After=pve-cluster.service corosync.service pve-ha-crm.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true
ExecStop=-/usr/lib/pve-lab ha_stop
TimeoutStopSec=infinity
UNIT
# What `pvecm updatecerts` does to root's keys before pveproxy starts (setup_ssh_keys and ssh_merge_keys in PVE/Cluster/Setup.pm).
cat >/usr/lib/pve-lab-keys <<'SCRIPT'
#!/bin/sh -e
own=/root/.ssh/authorized_keys
shared=/etc/pve/priv/authorized_keys
[ ! -L $own ] || exit 0
timeout 80 sh -c "until find $shared -perm -200 2>/dev/null | grep -q .; do sleep 0.2; done" || exit 0
[ ! -f $own ] || cat $own >>$shared
ln -sf $shared $own
SCRIPT
chmod 755 /usr/lib/pve-lab-keys
cat >pveproxy.service <<'UNIT'
[Unit]
Description=Lab: imitation of the start of pveproxy
After=pve-cluster.service corosync.service

[Service]
ExecStart=/usr/lib/pve-lab-keys
UNIT
for unit in pve-cluster.service pve-ha.path pveproxy.service; do
  ln -s "/lib/systemd/system/$unit" /etc/systemd/system/multi-user.target.wants/
done
