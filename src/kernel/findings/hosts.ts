import { onNode } from './actions.ts';
import { quoteScript, type Declarations } from './declaration.ts';

export const HOSTS = {
  missing_rights: {
    script: quoteScript,
    message: (subject: string) =>
      `The login on ${subject} cannot become root. Log in as root, or allow the user NOPASSWD sudo.`,
    remedy: 'The login cannot become root. Log in as root, or give the user sudo without a password.',
    see: ['how-to/add-clusters.md#what-a-host-needs'],
  },
  clock_skew: {
    message: (subject: string, { seconds }: { seconds: number }) =>
      `The clock of ${subject} is ${Math.abs(seconds)} s ${seconds > 0 ? 'ahead of' : 'behind'} Umpire's clock. Synchronise both with NTP.`,
    remedy:
      "Switch on NTP on that host and on Umpire's server. With clocks more than 30 s apart, no certificate is issued.",
  },
  clock_unknown: {
    message: (subject: string) => `${subject} did not report its time. Run "date" there to see why.`,
    remedy: 'The host did not report its time. Try `date +%s%N` there.',
  },
  disk_full: {
    message: (subject: string, { freeKiB, neededKiB }: { freeKiB: number; neededKiB: number }) =>
      `${subject} has only ${freeKiB} KiB of free disk space; a job needs ${neededKiB} KiB. Make room.`,
    remedy: 'Free some space: 50 MiB are needed for `/etc/corosync` and `/var/lib`.',
  },
  machine_id_missing: {
    message: (subject: string) => `${subject} has no machine id. Run systemd-machine-id-setup there.`,
    remedy: 'Run `systemd-machine-id-setup` on that host.',
    action: onNode('systemd-machine-id-setup'),
  },
  read_only: {
    message: (subject: string, { path }: { path: string }) =>
      `${path} on ${subject} is read-only. Check the journal for the reason (a failing disk?), and remount it.`,
    remedy:
      'The file system is read-only. `findmnt -T` with the path shows which, and `dmesg` whether its disk is failing. Then `mount -o remount,rw` it.',
  },
  package_manager_locked: {
    message: (subject: string, { name, pid, path }: { name: string; pid: string; path: string }) =>
      `${name} (process ${pid}) on ${subject} holds ${path}. Wait for its end, then try again.`,
    remedy: 'apt or dpkg is running, often unattended-upgrades. Wait until it has finished.',
  },
  other_tool_running: {
    message: (subject: string, { name, pid }: { name: string; pid: string }) =>
      `${name} (process ${pid}) is running on ${subject}. Wait for its end, then try again.`,
    remedy: '`pvecm`, `pcs`, `crm` or a certificate script of corosync is running. Wait until it has finished.',
  },
  other_umpire: {
    script: quoteScript,
    message: (subject: string, { ageS }: { ageS: number; about: string }) =>
      `Another installation of Umpire changed ${subject} ${ageS} s ago. Wait until its job has ended, or for two minutes, then try again.`,
    remedy:
      'Another installation of Umpire is changing that host, or did less than two minutes ago: see `cat /run/umpire/change` there. Decide which one manages the cluster, and stop using the other for it.',
  },
  host_going_down: {
    message: (subject: string, { path }: { path: string }) =>
      `${subject} is shutting down or still starting, according to ${path}. Cancel the shutdown (shutdown -c), or wait.`,
    remedy:
      'The host is shutting down, is about to, or is still starting. Wait until it is back, or cancel a planned shutdown with `shutdown -c`.',
  },
  host_in_maintenance: {
    message: (subject: string, { path }: { path: string }) =>
      `${subject} is in maintenance mode, according to ${path}. End it first with "ha-manager crm-command node-maintenance disable" and the name of the node.`,
    remedy:
      "A node of the cluster is in Proxmox VE's maintenance mode. End it with `ha-manager crm-command node-maintenance disable` and the name of the node.",
  },
  reboot_required: {
    message: (subject: string) =>
      `${subject} needs a reboot after an upgrade. Reboot it once the device’s vote is confirmed, and never while another node is offline.`,
    remedy: 'Reboot the host when it suits you, while all others are online.',
  },
  signs_unknown: {
    message: (subject: string) =>
      `${subject} did not report whether other tools are at work there. Try again. If this persists, check the log of sshd there.`,
    remedy:
      'The host did not answer every question. Try again. If it persists, see the transcript and the log of sshd there.',
  },
} satisfies Declarations;
