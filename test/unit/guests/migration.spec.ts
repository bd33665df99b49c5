import { describe, expect, it } from 'vitest';
import { decideGuests } from '../../../src/changes/kinds/drain-node/rules/guests.ts';
import { Site } from './site.ts';

const SHARED = 'scsi0: nas:100/vm-100-disk-0.raw';
const REPLICATED = 'scsi0: tank:vm-100-disk-0';
const ISO = '/var/lib/vz/template/iso/setup.iso';

/** What a drain of pve1 does to each guest, and its findings with their reasons. */
const drain = (site: Site, mayStop: number[] = [], confirmed: number[] = []) => {
  const running = [...site.guests].filter(([, { startedAt }]) => startedAt !== null).map(([id]) => id);
  const { departures, findings } = decideGuests({ ...site.read(), confirmed }, { node: 'pve1', running, mayStop });
  return {
    targets: Object.fromEntries(departures.map(({ guest, target }) => [guest.id, target])),
    findings: findings.map(({ code, params }) => [code, params['guestId'], params['reasons'] ?? []].flat().join(' ')),
  };
};

describe('A guest that would restart on the other node', () => {
  it('moves if it is a VM on shared storage, and stays if it is off', () => {
    using site = new Site().guest(100, SHARED).guest(101, 'hostpci0: 01:00', { startedAt: null });
    expect(drain(site)).toEqual({ targets: { 100: 'pve2' }, findings: [] });
  });

  it.each<[string, string, string, (site: Site, node: string) => unknown]>([
    [
      'an image that both nodes have',
      'ide2: local:iso/setup.iso,media=cdrom',
      'image_not_shared',
      (site, node) => site.writeOn(node, ISO),
    ],
    ['a USB device that is given by its id', 'usb0: host=046d:c52b', 'device_in_guest', () => {}],
    [
      'a device that is mapped on both',
      'hostpci0: mapping=card',
      'device_in_guest',
      (site, node) =>
        site
          .plugPci(node, '0000:01:00.0', '8086:1521')
          .write(
            'mapping/pci.cfg',
            `card\n${[1, 2].map((at) => `\tmap id=8086:1521,node=pve${at},path=0000:01:00.0\n`).join('')}`,
          ),
    ],
    [
      'the features of another processor',
      'cpu: host',
      'processor_differs',
      (site, node) => site.writeOn(node, '/proc/cpuinfo', `model name\t: Xeon ${node}\nflags\t\t: fpu\n`),
    ],
    ['more memory than is free there', 'memory: 40960', 'memory_short', () => {}],
  ])('cannot move with %s', (_, setting, reason, prepare) => {
    using site = new Site().guest(100, `${SHARED}\n${setting}`);
    for (const node of ['pve1', 'pve2']) prepare(site, node);
    expect(site.losing('pve1').predictions).toMatchObject([{ outcome: 'restarts' }]);
    expect(drain(site)).toEqual({ targets: { 100: null }, findings: [`guest_cannot_move 100 ${reason}`] });
  });

  it('needs `mayStop` if it is a container, and then moves', () => {
    using site = new Site().guest(100, 'rootfs: nas:100/vm-100-disk-0.raw', { type: 'ct' });
    expect(drain(site).findings).toEqual(['guest_cannot_move 100 stops_to_move']);
    expect(drain(site, [100])).toEqual({ targets: { 100: 'pve2' }, findings: ['guest_will_stop 100 stops_to_move'] });
  });

  it('moves with a replicated disk, unless its replication is failing', () => {
    using site = new Site().guest(100, REPLICATED);
    expect(drain(site.replicated(100, { last_sync: site.now - 60 }))).toEqual({
      targets: { 100: 'pve2' },
      findings: [],
    });
    site.replicated(100, { last_sync: site.now - 60, fail_count: 1 });
    expect(drain(site, [100]).findings).toEqual(['replication_failing 100']);
  });
});

describe('The drain of a node', () => {
  it('is refused for what would also keep a guest from restarting', () => {
    using site = new Site().guest(100, 'scsi0: local-lvm:vm-100-disk-0', { ha: null }).guest(101, SHARED);
    site.write('ha/rules.cfg', 'node-affinity: home\n\tresources vm:101\n\tnodes pve1\n\tstrict 1\n');
    expect(drain(site).findings).toEqual([
      'guest_cannot_move 100 local_disk',
      'guest_cannot_move 101 restricted_to_node',
    ]);
  });

  it('is refused for a setting that is not understood, until a person has confirmed the guest', () => {
    using site = new Site().guest(100, `${SHARED}\nargs: -no-hpet`);
    expect(drain(site).findings).toEqual(['guest_cannot_move 100 setting_unknown']);
    expect(drain(site, [], [100]).findings).toEqual([]);
  });

  it('gives the free memory first to the guests that must not stop', () => {
    using site = new Site().guest(100, `${SHARED}\nmemory: 30000`).guest(101, `${SHARED}\nmemory: 20000`);
    expect(drain(site, [100])).toEqual({
      targets: { 100: null, 101: 'pve2' },
      findings: ['guest_will_stop 100 memory_short'],
    });
  });

  it('is refused if the node serves the storage of a guest elsewhere, whatever may stop', () => {
    using site = new Site().guest(100, SHARED, { node: 'pve2' });
    site.write('storage.cfg', 'nfs: nas\n\texport /srv\n\tpath /mnt/pve/nas\n\tserver 192.0.2.1\n');
    expect(drain(site, [100]).findings).toEqual(['guest_needs_node 100 storage_needs_node']);
  });

  it('picks a fitting node for a guest outside HA, but does not count on HA to do so', () => {
    using site = new Site(['pve1', 'pve2', 'pve3', 'pve4']);
    site.guest(100, `${SHARED}\ncores: 16`, { ha: null }).guest(101, `${SHARED}\ncores: 16`);
    site.nodes['pve3'] = { processors: 16 };
    expect(drain(site).targets).toEqual({ 100: 'pve3', 101: null });
  });
});
