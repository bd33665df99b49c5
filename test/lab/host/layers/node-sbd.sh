#!/bin/sh
# On top of `node`: Pacemaker and diskless sbd with the settings that Debian ships, and a watchdog device that does nothing.
# sbd then resets its own host only: reboot(2) in a pid namespace ends that namespace.
set -eu

# The chroot has the machine's own /dev and /proc: nothing may start while the packages are installed.
printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
chmod 755 /usr/sbin/policy-rc.d
files=$(/usr/lib/umpire-lab-package-files sbd pacemaker)
# shellcheck disable=SC2086 # a list of files
apt-get install -y -qq --no-install-recommends $files >/dev/null
rm /usr/sbin/policy-rc.d

install -d /etc/systemd/system/sbd.service.d
cat >/etc/systemd/system/sbd.service.d/lab.conf <<'UNIT'
[Service]
# Debian's settings, except for -T: this watchdog device accepts no timeout.
ExecStart=
ExecStart=/usr/sbin/sbd -T $SBD_OPTS -p /run/sbd.pid watch
# Refuses to start if sbd could reset the machine itself; init.sh masks the file.
ExecStartPre=/bin/sh -c '[ ! -e /proc/sysrq-trigger ] || [ /proc/sysrq-trigger -ef /dev/null ]'
ExecStartPre=/bin/sh -c '[ -e /dev/watchdog ] || mknod /dev/watchdog c 1 3'
UNIT

# Nodes that boot together elect their coordinator after 20 s by default (dc-deadtime); sbd guards nothing before that.
cat >/var/lib/pacemaker/cib/cib.xml <<'XML'
<cib validate-with="pacemaker-3.0" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="lab">
        <nvpair id="lab-dc-deadtime" name="dc-deadtime" value="2s"/>
      </cluster_property_set>
    </crm_config>
    <nodes/>
    <resources/>
    <constraints/>
  </configuration>
  <status/>
</cib>
XML
chown hacluster:haclient /var/lib/pacemaker/cib/cib.xml
chmod 600 /var/lib/pacemaker/cib/cib.xml
