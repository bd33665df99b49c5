import { beforeAll, expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { nextVersionOf } from '../lab/upgrade.ts';
import { expectDone } from './as-before.ts';
import { onEach } from './hand-edits.ts';
import { describeWorld, packagesAt, stepsOf } from './world.ts';

const THOROUGH = { tags: 'thorough' };
const HOOK = '/etc/apt/apt.conf.d/99own';
/** A hook such as administrators write, which has no switch. */
const OWN_HOOK = 'DPkg::Post-Invoke { "echo ran >>/run/hook; systemctl try-restart ssh"; };';

/** needrestart then restarts corosync without asking, because corosync uses a library that has been replaced. */
const RESTART_DUE = `set -e
  echo '$nrconf{restart} = "a";' >/etc/needrestart/conf.d/automatic.conf
  library=$(ls /usr/lib/*/libnss3.so)
  cp "$library" "$library.new" && mv "$library.new" "$library"`;

/** A repository with the next libnss3, and a libnss3-tools that needs it. */
const UPDATES = `set -e
  mkdir /srv/updates && cd /srv/updates
  cp /var/tmp/libnss3.deb /var/cache/umpire-lab/corosync-qdevice_*.deb .
  dpkg-deb -R /var/cache/umpire-lab/libnss3-tools_*.deb /var/tmp/tools
  sed -i -e 's/^Version: .*/&+1/' -e "s/^Depends: /&libnss3 (= $(dpkg-deb -f libnss3.deb Version)), /" /var/tmp/tools/DEBIAN/control
  dpkg-deb -Znone --build /var/tmp/tools tools.deb
  apt-ftparchive packages . >Packages
  echo 'deb [trusted=yes] file:/srv/updates ./' >/etc/apt/sources.list.d/updates.list`;

const printed = (hosts: readonly LabHost[], line: string) =>
  onEach(hosts, async (host) => (await host.run(line)).stdout);

describeWorld('On hosts that lack its packages, Umpire', {}, (world) => {
  let clusterId = '';
  const nodes = () => world().lab.cluster('raw').nodes;

  beforeAll(async () => {
    clusterId = await world().inventory.register('raw');
  });

  it('lets the hooks of apt run, but restart nothing (invariant 53)', async () => {
    const { inventory, lab } = world();
    const hosts = [...nodes(), lab.arbiter];
    const processes = () => printed(hosts, 'systemctl show -p MainPID corosync ssh');
    await printed(nodes(), RESTART_DUE);
    await onEach(hosts, (host) => host.writeFile(HOOK, OWN_HOOK));
    for (const due of await printed(nodes(), 'needrestart -b -l -r l')) expect(due).toContain('corosync.service');
    const before = await processes();

    expectDone(await inventory.prepareArbiter());
    expectDone(await inventory.onboard(clusterId));
    expect.soft(await processes()).toEqual(before);
    expectDone(await inventory.offboard(clusterId, { removePackages: true }));
    expect(await processes()).toEqual(before);
    expect(await printed(hosts, 'cat /run/hook')).toEqual(['ran\nran\n', 'ran\nran\n', 'ran\n']);
  });

  it('upgrades no package, and changes no node if one of them would need that (invariant 53)', THOROUGH, async () => {
    const { inventory, lab } = world();
    const [withChoice, withoutChoice] = [lab.host('raw-1'), lab.host('raw-2')];
    const libraryOn = (node: LabHost) => printed([node], 'dpkg-query -W libnss3');
    await onEach(nodes(), (node) => nextVersionOf(node, 'libnss3'));
    await printed(nodes(), UPDATES);
    await withoutChoice.run('rm /etc/apt/sources.list');
    const [packages, library] = [await packagesAt(lab, 'raw'), await libraryOn(withChoice)];
    const runs = await printed(nodes(), 'cat /run/hook');

    const job = await inventory.onboard(clusterId);
    expect(job, stepsOf(job)).toMatchObject({
      state: 'undone',
      finding: { code: 'packages_would_change', message: expect.stringContaining('upgrade libnss3') },
    });
    expect(await packagesAt(lab, 'raw')).toEqual(packages);
    expect(await printed(nodes(), 'cat /run/hook')).toEqual(runs);

    await withoutChoice.run('NEEDRESTART_SUSPEND=1 apt-get install --yes --only-upgrade libnss3');
    expectDone(await inventory.onboard(clusterId));
    expect(await libraryOn(withChoice)).toEqual(library);
  });
});
