import { sha256 } from '../platform/crypto/digest.ts';
import type { Script } from '../platform/ssh/script.ts';
import { composed } from './compose-scripts.ts';

/* The files with which an onboarded node looks after its vote without the service. scripts/support-files.sh has their paths. */

/** The command with which a person gives the last node quorum. It stays on every onboarded node. */
export const UMPIRE_ALONE = composed('umpire-alone', 'describe-wait', 'umpire-alone');

/** Starts the device of a node when it may run, and stores the address of its arbiter. */
export const UMPIRE_SUPERVISOR = composed('umpire-supervisor', 'boot-wait', 'umpire-supervisor');

const UNIT = `# Written by Umpire.
[Unit]
Description=Keeps corosync-qdevice running, and independent of name servers (Umpire)
BindsTo=corosync.service
After=corosync.service
Before=corosync-qdevice.service
StartLimitIntervalSec=0

[Service]
ExecStartPre=-/usr/local/sbin/umpire-supervisor before-supervising
ExecStart=/usr/local/sbin/umpire-supervisor supervise
Restart=always
RestartSec=5

[Install]
WantedBy=corosync.service`;

/** Only HA's own unit starts it, so it does nothing on other nodes. HA starts even if it fails or times out. */
const HA_WAIT_UNIT = `# Written by Umpire.
[Unit]
Description=Starts HA once this node no longer waits for the other nodes (Umpire)
After=corosync.service umpire-supervisor.service
Before=pve-ha-crm.service

[Service]
Type=oneshot
ExecStart=-/usr/local/sbin/umpire-supervisor before-ha
TimeoutStartSec=11min

[Install]
WantedBy=pve-ha-crm.service`;

const NEED_THE_VOTE = 'pve-guests.service pve-ha-lrm.service pve-ha-crm.service pacemaker.service dlm.service';

/**
 * systemd stops units in the reverse of their order, and nothing orders the device against those that need its vote. The device starts
 * this unit when it runs itself. An order in the device's own unit would also make a boot wait for the device.
 */
const STOP_ORDER_UNIT = `# Written by Umpire.
[Unit]
Description=Stops corosync-qdevice only after the guests and HA (Umpire)
After=corosync-qdevice.service umpire-supervisor.service
Before=${NEED_THE_VOTE}
PartOf=corosync.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/bin/true`;

/**
 * The vote may pass through a VPN. This unit is started without regard to its order, so that a boot does not wait for one. It is apart
 * from the one above, which must also work if this order is impossible.
 */
const VPN_ORDER_UNIT = `# Written by Umpire.
[Unit]
Description=Stops VPNs only after the guests and HA (Umpire)
After=tailscaled.service netbird.service zerotier-one.service strongswan.service strongswan-starter.service openvpn.service
Before=${NEED_THE_VOTE}
PartOf=corosync.service

[Service]
Type=oneshot
RemainAfterExit=true
ExecCondition=/usr/local/sbin/umpire-supervisor can-order-vpns
ExecStart=/bin/true`;

const VPN_DROP_IN = `# Written by Umpire. In a shutdown, this VPN stops after the guests and HA, which may need it for the vote.
[Unit]
Before=umpire-vpn-order.service`;

/** With `+`, a command sees the node's own files. With `-`, nothing that fails or is missing keeps the device from starting. */
const DEVICE_DROP_IN = `# Written by Umpire. See /usr/local/sbin/umpire-supervisor.
[Service]
ExecCondition=/usr/bin/test ! -e /run/umpire-alone.booting -a ! -e /run/umpire-alone.waiting
ExecStartPre=-+/usr/local/sbin/umpire-supervisor before-start
ExecStartPost=-+/usr/bin/systemctl start --no-block umpire-stop-order.service
ExecStartPost=-+/usr/bin/systemctl start --no-block --job-mode=ignore-dependencies umpire-vpn-order.service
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
  PAYLOAD_HA_WAIT: HA_WAIT_UNIT,
  PAYLOAD_VPN_ORDER: VPN_ORDER_UNIT,
  PAYLOAD_VPN_DROP_IN: VPN_DROP_IN,
} as const;

/** What `support_state` prints on a node whose files are up to date. */
export const SUPPORT_DIGEST: string = sha256(`${Object.values(SUPPORT_FILES).join('\n')}\n`);
