import { sha256 } from '../platform/crypto/digest.ts';
import type { Script } from '../platform/ssh/script.ts';
import { UMPIRE_ALONE, UMPIRE_SUPERVISOR } from './scripts.ts';

/* The files with which an onboarded node looks after its vote without the service. scripts/support-files.sh has their paths. */

const UNIT = `# Written by Umpire.
[Unit]
Description=Keeps corosync-qdevice running, and independent of name servers (Umpire)
BindsTo=corosync.service
After=corosync.service
StartLimitIntervalSec=0

[Service]
ExecStart=/usr/local/sbin/umpire-supervisor supervise
Restart=always
RestartSec=5

[Install]
WantedBy=corosync.service`;

/**
 * systemd stops units in the reverse of their order, and nothing orders the device against those that need its vote. The device starts
 * this unit when it runs itself. An order in the device's own unit would also make a boot wait for the device.
 */
const STOP_ORDER_UNIT = `# Written by Umpire.
[Unit]
Description=Stops corosync-qdevice only after the guests and HA (Umpire)
After=corosync-qdevice.service umpire-supervisor.service
Before=pve-guests.service pve-ha-lrm.service pve-ha-crm.service pacemaker.service dlm.service
PartOf=corosync.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true`;

/** With `+`, a command sees the node's own files. With `-`, nothing that fails or is missing keeps the device from starting. */
const DEVICE_DROP_IN = `# Written by Umpire. See /usr/local/sbin/umpire-supervisor.
[Service]
ExecStartPre=-+/usr/local/sbin/umpire-supervisor before-start
ExecStartPost=-+/usr/bin/systemctl start --no-block umpire-stop-order.service
ExecStopPost=-+/usr/local/sbin/umpire-supervisor after-stop
BindReadOnlyPaths=-/run/umpire-supervisor/hosts:/etc/hosts -/run/umpire-supervisor/nsswitch.conf:/etc/nsswitch.conf
InaccessiblePaths=-/run/nscd`;

const program = ({ text }: Script): string => `#!/bin/sh\n${text.trimEnd()}`;

/** The payload of `installSupport`, in the order in which `support_state` reads the files. */
export const SUPPORT_FILES = {
  PAYLOAD_SUPERVISOR: program(UMPIRE_SUPERVISOR),
  PAYLOAD_UNIT: UNIT,
  PAYLOAD_DROP_IN: DEVICE_DROP_IN,
  PAYLOAD_ALONE: program(UMPIRE_ALONE),
  PAYLOAD_STOP_ORDER: STOP_ORDER_UNIT,
} as const;

/** What `support_state` prints on a node whose files are up to date. */
export const SUPPORT_DIGEST: string = sha256(`${Object.values(SUPPORT_FILES).join('\n')}\n`);
