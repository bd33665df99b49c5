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

/** With `+`, a command sees the node's own files. With `-`, nothing that fails or is missing keeps the device from starting. */
const DEVICE_DROP_IN = `# Written by Umpire. See /usr/local/sbin/umpire-supervisor and /usr/local/sbin/umpire-alone.
[Service]
ExecCondition=/usr/bin/test ! -e /run/umpire-alone
ExecStartPre=-+/usr/local/sbin/umpire-supervisor before-start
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
} as const;

/** What `support_state` prints on a node whose files are up to date. */
export const SUPPORT_DIGEST: string = sha256(`${Object.values(SUPPORT_FILES).join('\n')}\n`);
