import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

import { configPathOf, writeVolumes } from './guests.ts';
import type { LabHost } from './host.ts';
import { until } from './waiting.ts';

/* What gets in the way of a drain of a Proxmox-shaped node. Each function returns another, which undoes it. */

export type Undo = () => Promise<void>;

/** For a VM. Only `hidden` also works for a container. */
export type Obstacle = 'local-iso' | 'mapped-device' | 'own-storage' | 'hidden';

const SETTINGS = {
  'local-iso': 'ide2: local:iso/installer.iso,media=cdrom',
  'mapped-device': 'hostpci0: mapping=card',
  'own-storage': 'scsi9: own:1/disk.raw,size=1G',
};

/** Backs a guest up until it is told to end: a task runs, `/run/vzdump.lock` is held, and the guest has `lock: backup`. */
export async function startBackup(node: LabHost, guest: string): Promise<Undo> {
  await node.run(['systemd-run', '--collect', '--unit=lab-backup', '/usr/lib/pve-lab', 'backup', guest]);
  const config = () => node.readFile(configPathOf(guest, node.name));
  await until(`the backup has locked ${guest}`, async () => (await config()).includes('lock: backup'));
  return async () => void (await node.run('systemctl stop lab-backup'));
}

/** Makes each migration of a running guest from this node fail. Its configuration shows why, unless the obstacle is `hidden`. */
export async function makeUnmovable(node: LabHost, guest: string, obstacle: Obstacle): Promise<Undo> {
  if (obstacle === 'hidden') {
    await mkdir(join(node.shared, 'migration-fails'), { recursive: true });
    return mark(node, `migration-fails/${guest}`);
  }
  const setting = SETTINGS[obstacle];
  const config = configPathOf(guest, node.name);
  const define = (file: string, header: string, body: string) =>
    node.run(`grep -qsx '${header}' ${file} || printf '\\n${header}\\n${body}' >>${file}`);
  if (obstacle === 'local-iso') await writeVolumes(node, ['local:iso/installer.iso'], '');
  if (obstacle === 'mapped-device') {
    await node.run('mkdir -p /etc/pve/mapping');
    await define('/etc/pve/mapping/pci.cfg', 'card', `\\tmap id=8086:1521,node=${node.name},path=0000:01:00.0\\n`);
  }
  if (obstacle === 'own-storage') {
    await define('/etc/pve/storage.cfg', 'dir: own', `\\tpath /srv/own\\n\\tcontent images\\n\\tnodes ${node.name}\\n`);
    await writeVolumes(node, ['own:1/disk.raw'], '');
  }
  await node.run(`echo '${setting}' >>${config}`);
  return async () => node.writeFile(config, (await node.readFile(config)).replace(`${setting}\n`, ''));
}

/** Migrations from this node then wait halfway, with `lock: migrate` and a running task. */
export const holdMigrations = (node: LabHost): Promise<Undo> => mark(node, 'migrations-held');

async function mark(node: LabHost, name: string): Promise<Undo> {
  const path = join(node.shared, name);
  await writeFile(path, '');
  return () => rm(path, { force: true });
}
