#!/bin/sh
# What every lab host has in common, run in a chroot over the root tree. Files of this lab (keys) come with the hosts' seeds.
set -eu

install -d /var/lib/apt/lists/partial /var/log/corosync

# systemd: only the lab's own services. Mask whatever needs hardware or a seat, or would touch the machine's time or kernel.
rm -rf /etc/systemd/system/*.wants /etc/systemd/system/*.requires /etc/systemd/system/dbus-org.*
install -d /etc/systemd/system/multi-user.target.wants /etc/systemd/system-generators
for unit in ssh corosync corosync-qnetd; do
  ln -s "/lib/systemd/system/$unit.service" "/etc/systemd/system/multi-user.target.wants/$unit.service"
done
for unit in systemd-udevd.service systemd-udevd-control.socket systemd-udevd-kernel.socket systemd-udev-trigger.service \
  systemd-udev-settle.service systemd-timesyncd.service systemd-logind.service \
  systemd-sysctl.service systemd-modules-load.service proc-sys-fs-binfmt_misc.automount systemd-binfmt.service \
  dev-hugepages.mount dev-mqueue.mount sys-kernel-debug.mount sys-kernel-tracing.mount sys-fs-fuse-connections.mount \
  sys-kernel-config.mount systemd-remount-fs.service systemd-random-seed.service systemd-pstore.service \
  systemd-firstboot.service systemd-machine-id-commit.service systemd-journal-flush.service systemd-update-utmp.service \
  systemd-update-utmp-runlevel.service systemd-tmpfiles-setup-dev.service systemd-sysusers.service \
  systemd-tmpfiles-clean.timer systemd-ask-password-wall.path systemd-ask-password-console.path getty.target \
  console-getty.service apt-daily.timer apt-daily-upgrade.timer dpkg-db-backup.timer e2scrub_all.timer e2scrub_reap.service \
  fstrim.timer man-db.timer rsyslog.service cron.service polkit.service packagekit.service; do
  ln -sf /dev/null "/etc/systemd/system/$unit"
done
for generator in /usr/lib/systemd/system-generators/*; do
  ln -sf /dev/null "/etc/systemd/system-generators/${generator##*/}"
done
ln -sf /lib/systemd/system/multi-user.target /etc/systemd/system/default.target
install -d /etc/systemd/journald.conf.d /etc/systemd/system.conf.d
cat >/etc/systemd/journald.conf.d/lab.conf <<'CONF'
[Journal]
Storage=persistent
RateLimitIntervalSec=0
SystemMaxUse=32M
CONF

# corosync spins for up to a millisecond before each timer, because libqb rounds its waits down. With dozens of nodes on one
# machine that adds up to a tenth of its processors. Timer slack ends the spinning, but real-time threads get none, so the main
# thread gets a high ordinary priority instead. Not the highest: corosync also spins while it waits for its device, and two such
# nodes would leave each other session on two cores 1 % of a core, in every lab.
cat >/usr/lib/umpire-lab-timer-slack <<'SCRIPT'
#!/bin/sh
chrt --other --pid 0 "$1"
echo 2000000 >"/proc/$1/timerslack_ns"
echo -10 >"/proc/$1/autogroup"
SCRIPT
chmod 755 /usr/lib/umpire-lab-timer-slack
install -d /usr/lib/systemd/system/corosync.service.d
cat >/usr/lib/systemd/system/corosync.service.d/lab.conf <<'CONF'
[Service]
ExecStartPost=-/usr/lib/umpire-lab-timer-slack $MAINPID
CONF

cat >/usr/lib/systemd/system/umpire-lab-sampler.service <<'UNIT'
[Unit]
Description=Lab: records the quorum of this node
ConditionPathExists=/run/umpire-lab/sampling
# In a shutdown it then ends after corosync, and sees it stop.
Before=corosync.service
StartLimitIntervalSec=0

[Service]
# The sampler stamps real time even where the lab has moved the host's clock.
Environment=FAKETIME=+0
ExecStart=/usr/bin/python3 -I /run/umpire-lab/lib/sampler.py /run/umpire-lab/sampling
# A real-time priority: on a busy machine the sampler still runs on time. It needs 1 % of a core.
CPUSchedulingPolicy=rr
CPUSchedulingPriority=1
Restart=always
RestartSec=100ms

[Install]
WantedBy=multi-user.target
UNIT
ln -s /lib/systemd/system/umpire-lab-sampler.service /etc/systemd/system/multi-user.target.wants/

# A reboot ends a host, as a power-off does. This mark tells the two apart (test/lab/reboots.ts).
cat >/usr/lib/systemd/system/umpire-lab-reboot.service <<'UNIT'
[Unit]
Description=Lab: asks for the next boot
DefaultDependencies=no
Before=systemd-reboot.service

[Service]
Type=oneshot
ExecStart=/bin/cp /proc/sys/kernel/random/boot_id /run/umpire-lab/rebooted
UNIT
install -d /usr/lib/systemd/system/reboot.target.wants
ln -s ../umpire-lab-reboot.service /usr/lib/systemd/system/reboot.target.wants/

# sshd: the lab's key logs in as root, a sudoer and an unprivileged user.
rm -f /etc/ssh/ssh_host_*
cat >/etc/ssh/sshd_config.d/lab.conf <<'CONF'
HostKey /etc/ssh/ssh_host_ed25519_key
UseDNS no
CONF
install -d /etc/systemd/system/ssh.service.d
cat >/etc/systemd/system/ssh.service.d/lab.conf <<'CONF'
[Service]
Environment="FAKETIME_SHARED=/umpire-lab /umpire-lab"
ExecStartPre=-/bin/sh /run/umpire-lab/lib/clock.sh
CONF
# Five processes at each login, for a message that nobody reads.
sed -i '/pam_motd/d' /etc/pam.d/sshd
# Like the other users, root has no start-up files unless a test writes them.
rm /root/.bashrc /root/.profile
for user in umpire nosudo; do
  useradd --create-home --shell /bin/bash --skel /nonexistent "$user"
  install -d -m 700 -o "$user" -g "$user" "/home/$user/.ssh"
done
install -d -m 700 /root/.ssh
printf 'umpire ALL=(ALL:ALL) NOPASSWD: ALL\n' >/etc/sudoers.d/umpire
chmod 440 /etc/sudoers.d/umpire

# Prints the files that must be installed for these packages of `extra-packages`. It needs no network, and leaves apt's lists alone.
cat >/usr/lib/umpire-lab-package-files <<'SCRIPT'
#!/bin/sh
set -eu
repository=/var/cache/umpire-lab
plan=$(apt-get --simulate --no-install-recommends --with-source $repository/Packages install "$@")
for package in $(echo "$plan" | awk '$1 == "Inst" { print $2 }'); do ls "$repository/$package"_*.deb; done
SCRIPT
chmod 755 /usr/lib/umpire-lab-package-files

: >/etc/resolv.conf
: >/etc/fstab
rm -f /etc/machine-id /var/lib/dbus/machine-id
