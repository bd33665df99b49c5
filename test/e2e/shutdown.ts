import { expect } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { until } from '../lab/waiting.ts';

const SAMPLES = '/var/tmp/quorum-while-stopping';

/** How Pacemaker's last stop has ended. A node that is reset before that does not write it. */
export const PACEMAKER_RESULT = '/var/tmp/pacemaker-result';
const NOTE_RESULT = `ExecStopPost=/bin/sh -c 'echo $$SERVICE_RESULT >${PACEMAKER_RESULT}'`;

/** Takes this many seconds, and notes five times a second whether the node has quorum. */
const STOP_SLOWLY = `#!/bin/sh
for _ in $(seq $(($1 * 5))); do
  corosync-quorumtool -s | sed -n 's/^Quorate: *//p' | grep . >>${SAMPLES} || echo silent >>${SAMPLES}
  sleep 0.2
done`;

/** The order of Proxmox VE's own units (pve-ha-manager's and pve-manager's `*.service`). None of them knows of the device. */
const PROXMOX_UNITS = {
  'pve-ha-crm': 'pve-cluster.service corosync.service',
  'pve-ha-lrm': 'pve-cluster.service corosync.service pve-ha-crm.service',
  'pve-guests': 'pve-ha-crm.service pve-ha-lrm.service',
};

const install = async (node: LabHost, units: Record<string, string>): Promise<void> => {
  await node.writeFile('/usr/local/bin/stop-slowly', STOP_SLOWLY, 0o755);
  for (const [name, text] of Object.entries(units)) await node.writeFile(`/etc/systemd/system/${name}`, text);
  await node.run(`rm -f ${SAMPLES}; systemctl daemon-reload`);
};

/** Gives a node stand-ins for the units of Proxmox VE. Its guests take this long to stop, and each HA manager a second. */
export const withProxmoxUnits = async (node: LabHost, seconds: number): Promise<void> => {
  const units = Object.entries(PROXMOX_UNITS).map(([name, after]) => [
    `${name}.service`,
    `[Unit]\nAfter=${after}\n[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=/bin/true\n` +
      `ExecStop=/usr/local/bin/stop-slowly ${name === 'pve-guests' ? seconds : 1}\n[Install]\nWantedBy=multi-user.target\n`,
  ]);
  await install(node, Object.fromEntries(units) as Record<string, string>);
  await node.run(`systemctl -q enable --now ${Object.keys(PROXMOX_UNITS).join(' ')}`);
};

export const withoutProxmoxUnits = async (node: LabHost): Promise<void> => {
  const names = Object.keys(PROXMOX_UNITS);
  await node.run(
    `systemctl -q disable ${names.join(' ')}; cd /etc/systemd/system; rm ${names.join('.service ')}.service`,
  );
  await node.run('systemctl daemon-reload');
};

/** With the name and the order of Debian's unit. Its stop takes away the route to this address. */
export const withVpn = async (node: LabHost, unit: string, { address }: LabHost): Promise<void> => {
  const text =
    `[Unit]\nAfter=network-online.target nss-lookup.target\n[Service]\nType=oneshot\nRemainAfterExit=yes\n` +
    `ExecStart=/bin/sh -c 'while [ -e /etc/vpn-hangs ]; do sleep 0.2; done'\nExecStop=/bin/sh -c 'ss -K dst ${address}; ip route replace unreachable ${address}'\n` +
    '[Install]\nWantedBy=multi-user.target\n';
  await install(node, { [`${unit.replace(/@.*/, '@')}.service`]: text });
  await node.run(`systemctl -q enable --now ${unit}`);
};

/** The real Pacemaker then needs this much longer to stop, as it does for a resource. */
export const withSlowPacemaker = async (node: LabHost, seconds: number): Promise<void> => {
  await node.run('mkdir -p /etc/systemd/system/pacemaker.service.d');
  await install(node, {
    'pacemaker.service.d/slow.conf': `[Service]\nExecStop=/usr/local/bin/stop-slowly ${seconds}\n${NOTE_RESULT}\n`,
  });
};

/** All at once, as a UPS does. */
export const shutDown = async (nodes: readonly LabHost[]): Promise<void> => {
  await Promise.all(nodes.map((node) => node.run('systemctl poweroff --no-block', { allowFailure: true })));
  for (const node of nodes)
    await until(`${node.name} is off`, async () => (await node.pid()) === null, { withinMs: 120_000 });
};

/** Call it after the next boot. A node that was reset meanwhile has too few samples. */
export const expectQuorumWhileStopping = async (node: LabHost, seconds: number): Promise<void> => {
  const samples = (await node.run(`cat ${SAMPLES} && rm ${SAMPLES}`)).stdout.trim().split('\n');
  expect(samples, `quorum on ${node.name}`).toEqual(Array.from({ length: seconds * 5 }, () => 'Yes'));
};
