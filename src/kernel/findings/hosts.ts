import { onNode } from './actions.ts';
import { type Declarations } from './declaration.ts';

export const HOSTS = {
  missing_rights: {
    remedy: 'The login cannot become root. Log in as root, or give the user sudo without a password.',
    see: ['security.md#ssh'],
  },
  clock_skew: { remedy: 'Use NTP. With clocks more than 30 s apart, no certificate is issued.' },
  clock_unknown: { remedy: 'The host did not report its time. Try `date +%s%3N` there.' },
  disk_full: { remedy: 'Free some space: 50 MiB are needed for `/etc/corosync` and `/var/lib`.' },
  machine_id_missing: { remedy: 'Run `systemd-machine-id-setup`.', action: onNode('systemd-machine-id-setup') },
  read_only: {
    remedy:
      'The file system is read-only. `findmnt -T` with the path shows which, and `dmesg` whether its disk is failing. Then `mount -o remount,rw` it.',
  },
  package_manager_locked: {
    remedy: 'apt or dpkg is running, often unattended-upgrades. Wait until it has finished.',
  },
  other_tool_running: {
    remedy: '`pvecm`, `pcs`, `crm` or a certificate script of corosync is running. Wait until it has finished.',
  },
  other_umpire: {
    remedy:
      'Another installation of Umpire is changing that host, or did less than two minutes ago. Only one should manage a cluster: decide which. `cat /run/umpire/change` there.',
  },
  host_going_down: { remedy: 'The host is shutting down, is about to, or is still starting. `shutdown -c`, or wait.' },
  host_in_maintenance: {
    remedy:
      "A node of the cluster is in Proxmox VE's maintenance mode. End it with `ha-manager crm-command node-maintenance disable` and the name of the node.",
  },
  reboot_required: { remedy: 'A warning. Reboot the host at some time while all others are online.' },
  signs_unknown: {
    remedy:
      'The host did not answer every question. Try again. If it persists, see the transcript and the log of sshd there.',
  },
} satisfies Declarations;
