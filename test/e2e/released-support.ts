import { execFileSync } from 'node:child_process';
import type { LabHost } from '../lab/host.ts';
import { PROJECT } from '../machine/build.ts';
import { COMMITS } from '../package/released-tree.ts';

const sourceOf = (path: string): string =>
  execFileSync('git', ['show', `${COMMITS['1.1.0']}:src/corosync/${path}`], { cwd: PROJECT, encoding: 'utf8' });

/** Replaces the support files of a node with those that version 1.1.0 has installed. */
export const installSupportOf1_1 = async (node: LabHost): Promise<void> => {
  const [unit, dropIn] = sourceOf('node-support.ts').match(/(?<=`)# Written by Umpire[^]*?(?=`;)/g) ?? [];
  const units = '/etc/systemd/system';
  await node.run(`systemctl stop umpire-supervisor umpire-stop-order umpire-vpn-order
    find ${units} -name 'umpire-*-order.*' -delete -o -name 'umpire-ha-wait.*' -delete; rm -f /run/umpire-alone.*`);
  for (const name of ['umpire-supervisor', 'umpire-alone'])
    await node.writeFile(`/usr/local/sbin/${name}`, `#!/bin/sh\n${sourceOf(`scripts/${name}.sh`)}`, 0o755);
  await node.writeFile(`${units}/umpire-supervisor.service`, `${unit}\n`);
  await node.writeFile(`${units}/corosync-qdevice.service.d/umpire-supervisor.conf`, `${dropIn}\n`);
  await node.run('systemctl daemon-reload && systemctl start umpire-supervisor');
};
