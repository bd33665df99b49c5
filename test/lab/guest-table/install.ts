import { dirname } from 'node:path';

import type { Sync } from '../guests.ts';
import {
  configPathOf,
  rrdOn,
  setHardware,
  startCommandOf,
  vmidOf,
  writeReplicationState,
  writeVolumes,
} from '../guests.ts';
import { guestOf, guestsOn, serviceStatesOn, startHa } from '../ha.ts';
import type { LabHost } from '../host.ts';
import { until } from '../waiting.ts';
import type { Row } from './rows.ts';
import { guestsWhere, ROWS, SECRET } from './rows.ts';

export interface Pair {
  readonly survivor: LabHost;
  /** The node that runs the guests of the table, and that the test is going to power off. */
  readonly lost: LabHost;
}

/** What a disk holds now, and what its copy holds. */
export const [CURRENT_DATA, COPIED_DATA] = ['current', 'as of the last sync'];

const PATIENTLY = { withinMs: 180_000 };
const [NIC, GPU] = ['0000:01:00.0', '0000:02:00.0'];
const USB_PORT = '/sys/bus/usb/devices/1-1';
const SHARED_STORAGES = ['nas', 'narrow', 'export'];

/**
 * Gives a Proxmox-shaped pair the guests of `startHa`, and `lost` those of `ROWS`. Returns once `.rrd` shows on both nodes that they run.
 * @returns the state of each replication job
 */
export async function installGuestTable(pair: Pair): Promise<readonly Sync[]> {
  const { survivor, lost } = pair;
  await setHardware(survivor, { processors: 4, memoryMiB: 8192, pciDevices: [NIC] });
  await setHardware(lost, { memoryMiB: 65_536, pciDevices: [NIC, GPU] });
  await lost.run(`mkdir -p /srv/plans ${USB_PORT}; echo 1209 >${USB_PORT}/idVendor; echo 0001 >${USB_PORT}/idProduct`);
  await lost.run(
    'mkdir /sys/bus/usb/devices/1-2; cd /sys/bus/usb/devices/1-2; echo 0529 >idVendor; echo 0001 >idProduct',
  );
  await startHa([survivor, lost]);
  const syncs = syncsTo(survivor.name);
  const guests = ROWS.map((row) => [configPathOf(row.guest, lost.name), configOf(row)] as const);
  await writeFiles(lost, { ...clusterFiles(pair, syncs), ...Object.fromEntries(guests) });
  await fillStorages(pair, syncs);
  await writeReplicationState(lost, syncs);
  await lost.run('cat >>/etc/pve/ha/resources.cfg', { input: ROWS.map(resourceOf).join('') });
  const unmanaged = guestsWhere(({ fate, isOff }) => fate === 'unmanaged' && !isOff);
  await lost.run(unmanaged.map(startCommandOf).join(' && '));
  for (const node of [lost, survivor]) await node.run('mkdir -p /dev/net; mknod /dev/net/tun c 10 200');
  await lost.run(`echo 'lock: backup' >>${configPathOf('vm:123', lost.name)}`);
  await untilReported(pair);
  return syncs;
}

/** Whether HA has started or given up each of its guests. It asks nothing about which of the two. */
export async function hasRecoveryEnded(survivor: LabHost): Promise<boolean> {
  const [states, running] = [await serviceStatesOn(survivor), await guestsOn(survivor)];
  return Object.entries(states).every(([guest, state]) => state !== 'started' || running.includes(guest));
}

function syncsTo(target: string): Sync[] {
  const now = Math.floor(Date.now() / 1000);
  return [
    { vmid: 109, target, syncedAt: now - 120, failures: 0 },
    { vmid: 111, target, syncedAt: now - 120, failures: 0 },
    { vmid: 112, target, syncedAt: now - 3 * 86_400, failures: 140 },
    { vmid: 143, target, syncedAt: null, failures: 3 },
    { vmid: 144, target, syncedAt: now - 120, failures: 0 },
  ];
}

const section = (header: string, ...lines: readonly string[]): string =>
  `${header}\n${lines.map((line) => `\t${line}\n`).join('')}\n`;

function clusterFiles({ survivor, lost }: Pair, syncs: readonly Sync[]): Record<string, string> {
  const comment = `comment ${SECRET}-comment`;
  const nfs = (name: string, server: string, ...more: readonly string[]): string =>
    section(`nfs: ${name}`, `export /${name}`, `path /mnt/pve/${name}`, `server ${server}`, 'content images', ...more);
  const pci = ({ name }: LabHost, path: string): string => `map id=8086:1521,iommugroup=1,node=${name},path=${path}`;
  const onBoth = (entry: string): string[] => [survivor, lost].map(({ name }) => `map node=${name},${entry}`);
  const files = {
    'storage.cfg': [
      section('dir: local', 'path /var/lib/vz', 'content iso,images,rootdir'),
      section('dir: marked', 'path /srv/marked', 'content images', 'shared 1'),
      section('zfspool: tank', 'pool tank', 'content images,rootdir'),
      section(
        'cifs: nas',
        'path /mnt/pve/nas',
        'server 192.0.2.10',
        'share guests',
        'content images,rootdir',
        `username ${SECRET}-user`,
        `password ${SECRET}-share`,
      ),
      nfs('narrow', '192.0.2.10', `nodes ${lost.name}`),
      nfs('export', lost.address),
    ],
    'priv/storage/nas.pw': [`password=${SECRET}-share\n`],
    'replication.cfg': syncs.map(({ vmid, target }) =>
      section(`local: ${vmid}-0`, comment, `target ${target}`, `source ${lost.name}`),
    ),
    'ha/rules.cfg': [
      section('node-affinity: prefers', `nodes ${lost.name}`, 'resources vm:115', 'strict 0'),
      section('node-affinity: strict', comment, `nodes ${lost.name}`, 'resources vm:130', 'strict 1'),
      section('node-affinity: disabled', 'disable 1', `nodes ${lost.name}`, 'resources vm:110', 'strict 1'),
      section('resource-affinity: apart', comment, 'affinity negative', `resources ${guestOf(0)},vm:132`),
    ],
    'ha/groups.cfg': [section('group: only-here', comment, `nodes ${lost.name}`, 'restricted 1')],
    'mapping/pci.cfg': [
      section('nic', pci(survivor, NIC), pci(lost, NIC)),
      section('gpu', `description ${SECRET}-mapping`, pci(lost, GPU)),
    ],
    'mapping/usb.cfg': [
      section('dongle', `map id=0529:0001,node=${lost.name}`),
      section('licence', ...onBoth('id=1209:0001')),
    ],
    'mapping/directory.cfg': [
      section('files', `map node=${lost.name},path=/srv`),
      section('plans', ...onBoth('path=/srv/plans')),
    ],
  };
  return Object.fromEntries(Object.entries(files).map(([path, parts]) => [`/etc/pve/${path}`, parts.join('')]));
}

function configOf({ guest, name, config }: Row): string {
  const notes = config.filter((line) => line.startsWith('#'));
  const memory = config.some((line) => line.startsWith('memory:')) ? [] : ['memory: 512'];
  const own = config.filter((line) => !notes.includes(line));
  return [...notes, `${guest.startsWith('ct:') ? 'hostname' : 'name'}: ${name}`, ...memory, ...own, ''].join('\n');
}

function resourceOf({ guest, fate, resource }: Row): string {
  if (fate === 'unmanaged' && resource === undefined) return '';
  return `\n${section(guest.replace(':', ': '), `comment ${SECRET}-resource`, ...(resource ?? ['state started'])).trimEnd()}\n`;
}

async function writeFiles(node: LabHost, files: Readonly<Record<string, string>>): Promise<void> {
  await node.run(['mkdir', '-p', ...new Set(Object.keys(files).map((path) => dirname(path)))]);
  const script = 'while [ $# != 0 ]; do printf %s "$2" >"$1"; shift 2; done';
  await node.run(['sh', '-ec', script, 'sh', ...Object.entries(files).flat()]);
}

const disksOf = (lines: readonly string[]): string[] =>
  lines.flatMap((line) => /^(?:scsi\d+|rootfs): ([^,]+)/.exec(line)?.[1] ?? []);

/** Shared disks are on both nodes, so that only the settings of their storage can keep a guest from starting. */
async function fillStorages({ survivor, lost }: Pair, syncs: readonly Sync[]): Promise<void> {
  const disks = disksOf(ROWS.flatMap(({ config }) => config));
  const shared = disks.filter((volume) => SHARED_STORAGES.some((storage) => volume.startsWith(`${storage}:`)));
  const synced = syncs.filter(({ syncedAt }) => syncedAt !== null).map(({ vmid }) => vmid);
  const replicated = ROWS.filter(({ guest }) => synced.includes(vmidOf(guest))).flatMap(({ config }) => config);
  await writeVolumes(lost, [...disks, 'local:iso/both.iso', 'local:iso/one.iso'], CURRENT_DATA);
  await until('the survivor knows the storages', async () => {
    return (await survivor.run('test -s /etc/pve/storage.cfg', { allowFailure: true })).exitCode === 0;
  });
  await writeVolumes(survivor, [...shared, 'local:iso/both.iso'], CURRENT_DATA);
  await writeVolumes(survivor, disksOf(replicated.filter((line) => !line.includes('replicate=0'))), COPIED_DATA);
}

async function untilReported({ survivor, lost }: Pair): Promise<void> {
  const running = [guestOf(0), guestOf(1), ...guestsWhere(({ isOff }) => !isOff)];
  const failed = guestsWhere(({ fate, isOff }) => fate === 'error' && isOff === true);
  const isReportedOn = async (node: LabHost): Promise<boolean> => {
    const [rows, states] = [await rrdOn(node), await serviceStatesOn(node)];
    return (
      running.every((guest) => rows[`pve-vm-9.0/${vmidOf(guest)}`]?.[2] === 'running') &&
      failed.every((guest) => states[guest] === 'error') &&
      `pve-storage-9.0/${survivor.name}/tank` in rows
    );
  };
  for (const node of [survivor, lost])
    await until(`${node.name} reports the guests`, () => isReportedOn(node), PATIENTLY);
}
