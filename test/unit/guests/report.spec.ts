import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { NodeReport } from '../../../src/guests/rules/evidence/evidence.ts';
import { evidenceFrom, reportIn } from '../../../src/guests/rules/evidence/read-report.ts';
import { chanceOf } from '../../faults/chance.ts';
import { mutatedText, textSeeds } from '../../fuzz/mutate-text.ts';
import { forEachTest } from '../../runner/set-up.ts';
import { everyKind, FILES } from './every-kind.ts';
import { Site, STORAGES } from './site.ts';

const site = forEachTest(() => new Site());

it('lets no password, note, key or file name leave the node', () => {
  const vm = [
    '#root password: hunter2',
    'description: hunter2',
    'cipassword: hunter2',
    'ciuser: hunter2',
    'sshkeys: ssh-ed25519%20hunter2',
    'args: -object secret,data=hunter2',
    'smbios1: uuid=1,serial=hunter2',
    'tags: hunter2',
    'ide2: local:iso/hunter2.iso,media=cdrom',
    'scsi1: /dev/disk/by-id/hunter2',
    'scsi2: iscsi://user%hunter2@192.0.2.9/t/1',
    'net0: virtio=BC:24:11:00:00:01,bridge=vmbr0',
    'hunter2 is the password',
  ];
  site
    .guest(100, vm.join('\n'), { ha: '\tcomment hunter2' })
    .guest(101, 'env: TOKEN=hunter2\nlxc.environment: TOKEN=hunter2\nmp0: /srv/hunter2,mp=/hunter2', { type: 'ct' })
    .write(
      'storage.cfg',
      `${STORAGES}\ncifs: smb\n\tserver 192.0.2.7\n\tshare hunter2\n\tusername hunter2\n\tpassword hunter2\n`,
    )
    .write('ha/rules.cfg', 'node-affinity: a\n\tcomment hunter2\n\tnodes pve1\n\tresources vm:100\n\tlater hunter2\n')
    .write('mapping/usb.cfg', 'dongle\n\tdescription hunter2\n\tmap node=pve1,id=1:1,description=hunter2\n')
    .write('ceph.conf', '[global]\n\tmon_host = 192.0.2.1 # hunter2\n\tkey = hunter2\n')
    .replicated(100, { last_sync: 1, error: 'hunter2' }, '\tcomment hunter2');
  const { stdout, stderr, exitCode } = site.printedOn('pve1');
  expect(stdout).toMatch(/^need 100 key=args kind=unknown$/m);
  expect([exitCode, /hunter2|bc:24/i.test(stdout + stderr)]).toEqual([0, false]);
});

it('runs no text of a file as a command, and changes no file', () => {
  const touch = `$(touch ${site.root}/ran)`;
  site
    .write('storage.cfg', `nfs: a\n\tserver x${touch.replace(' ', '${IFS}')}\n\nnfs: b\n\tserver -V\n`)
    .guest(100, `name: ${touch}\nide2: local:iso/"${touch}.iso,media=cdrom\nnet0: bridge=${touch}`);
  const config = join(site.root, 'pve/nodes/pve1/qemu-server/100.conf');
  const before = readFileSync(config, 'utf8');
  expect(site.reportOf('pve1').node.unresolvedServers).toHaveLength(2);
  expect([readdirSync(site.root).toSorted(), readFileSync(config, 'utf8')]).toEqual([
    ['hosts', 'pve', 'pve1', 'pve2'],
    before,
  ]);
});

it.each(['=HYPERLINK("x")', '<img/src=x>', '@here', '-rf', 'a\u001b[2Jb'])(
  'takes %j for no name, as Proxmox VE does',
  (name) => {
    site.guest(100, `name: ${name}`).guest(101, 'name: Mail-01.example');
    expect(site.reportOf('pve1').setup.guests.map((guest) => guest.name)).toEqual([null, 'Mail-01.example']);
  },
);

it('gives the same evidence while only the times and the memory change', () => {
  site.guest(100, 'scsi0: tank:vm-100-disk-0').replicated(100, { last_sync: site.now - 60 });
  const { setup, nodes } = site.read();
  site.now += 900;
  site.replicated(100, { last_sync: site.now - 30 }).nodes['pve2'] = { freeGiB: 31 };
  expect(site.read()).toMatchObject({ setup, nodes });
});

it('does not take the last status from a failed node for that of a guest that runs here', () => {
  site.guest(100, '').guest(101, '', { node: 'pve2' }).move(100, 'pve2');
  const text = site.printedOn('pve2').stdout.trim();
  const failed = text.replace(/^((?:peer pve1|status 100) .*time=)\d+/gm, `$1${site.now - 25}`);
  const runningIn = (one: string) => [...(reportIn(one, site.at) as NodeReport).startedAt.keys()];
  expect([runningIn(text), runningIn(failed)]).toEqual([[100, 101], [101]]);
});

it('still tells which guests run while a mount hangs, but is no evidence', () => {
  site.guest(100, 'mp0: /mnt/pve/nas/data,mp=/data', { type: 'ct' }).isMountHanging = true;
  const reports = ['pve1', 'pve2'].map((node) => site.reportOf(node));
  expect([reports[0]?.startedAt.has(100), evidenceFrom(reports, 2)]).toEqual([true, null]);
});

it('prints what the fuzzer starts from', () => {
  using whole = everyKind();
  const lines = (text: string) => text.trim().split('\n').toSorted();
  for (const node of ['pve1', 'pve2'])
    expect(lines(whole.printedOn(node).stdout)).toEqual(
      lines(readFileSync(new URL(`../../fixtures/guests/${node}.txt`, import.meta.url), 'utf8')),
    );
});

it('prints a report that can be read, whatever is in the files', () => {
  using whole = everyKind();
  const chance = chanceOf(Number(process.env['UMPIRE_FUZZ_SEED'] ?? 1));
  const seeds = textSeeds(Object.values(FILES), ['[', ']', '\\', '\r', '\t', '=', ':', ',', '%s', '"', 'é', '\0']);
  for (let round = 0; round < Number(process.env['UMPIRE_FUZZ_ROUNDS'] ?? 60); round += 1) {
    const damaged = Object.entries(FILES).map(([path, text]) => [path, mutatedText(text, chance, seeds)] as const);
    for (const [path, text] of damaged) whole.write(path, text.slice(0, 100_000));
    const { stdout, stderr } = whole.printedOn('pve1');
    const report = reportIn(stdout.trim(), whole.at);
    expect([stderr, report === 'unreadable' && stdout.slice(0, 5_000)], `round ${round}`).toEqual(['', false]);
  }
}, 600_000);

it('reads a thousand guests, and refuses more', () => {
  for (let id = 100; id < 1_100; id += 1)
    site.guest(id, `scsi0: nas:${id}/vm-${id}-disk-0.raw`, { type: id % 2 ? 'vm' : 'ct' });
  expect(site.reportOf('pve1').setup.guests).toHaveLength(1_000);
  for (const count of [1, 50]) {
    for (let more = 0; more < count; more += 1) site.guest(2_000 + more, '');
    expect(reportIn(site.printedOn('pve1').stdout.trim(), site.at)).toBe('too_large');
  }
});

it.each([
  ['rules', 301, 'rule r type=node-affinity'],
  ['nodes in a rule', 1, `rule r nodes=${'a,'.repeat(300)}`],
  ['values in a line', 1, `pci gpu${' nodes=a'.repeat(300)}`],
  ['guests in all rules', 6, `rule r resources=${'vm:100,'.repeat(1_000)}`],
])('is refused with too many %s, whatever the script allows', (_, times, line) => {
  expect(reportIn(`node pve1 time=1\n${`${line}\n`.repeat(times)}end`, site.at)).toBe('too_large');
});

it('is not used if a line is missing at its end, or damaged (invariant 45)', () => {
  const text = site.guest(100, 'hostpci0: 01:00').printedOn('pve1').stdout.trim();
  const damaged = [text.replace(/\nend$/, ''), text.replace('key=hostpci0', 'key=host pci0'), ''];
  expect(damaged.map((one) => reportIn(one, site.at))).toEqual(['unreadable', 'unreadable', 'unreadable']);
});
