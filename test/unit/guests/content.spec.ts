import { expect, it } from 'vitest';
import { outcomesIn, Site } from './site.ts';

it.each([
  ['vm', 'scsi0: nas:100/vm-100-disk-0.raw', 'iso,rootdir', 'unknown setting_unknown'],
  ['vm', 'scsi0: nas:100/vm-100-disk-0.raw', 'iso,images', 'restarts'],
  ['vm', 'ide2: nas:100/vm-100-cloudinit.qcow2,media=cdrom', 'iso', 'unknown setting_unknown'],
  ['vm', 'ide2: nas:iso/a.iso,media=cdrom', 'images', 'unknown setting_unknown'],
  ['vm', 'ide2: nas:iso/a.iso,media=cdrom', 'iso', 'restarts'],
  ['vm', 'unused0: nas:100/vm-100-disk-0.raw', 'iso', 'restarts'],
  ['ct', 'rootfs: nas:100/vm-100-disk-0.raw', 'images', 'unknown setting_unknown'],
  ['ct', 'rootfs: nas:100/vm-100-disk-0.raw', 'rootdir', 'restarts'],
  ['ct', 'rootfs: nas:100/subvol-100-disk-0.subvol', 'images', 'restarts'],
] as const)('a %s with %j on a storage for %s: %s', (type, config, content, expected) => {
  using site = new Site();
  site
    .write('storage.cfg', `nfs: nas\n\tserver 192.0.2.50\n\tcontent ${content}\n`)
    .writeOn('pve2', '/mnt/pve/nas/template/iso/a.iso')
    .guest(100, config, { type });
  expect(outcomesIn(site.losing('pve1'))[100]).toBe(expected);
});
