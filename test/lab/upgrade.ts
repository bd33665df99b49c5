import type { HostControls } from './controls.ts';

/** Hosts have no network, so the next version is packed from the installed one, with Debian's own maintainer scripts. */
const REPACK = `set -e
  name=$1 tree=/var/tmp/repack info=/var/lib/dpkg/info
  rm -rf $tree; mkdir -p $tree/DEBIAN
  dpkg -L "$name" | grep '^/.' | tar -c --no-recursion --dereference --ignore-failed-read -T - 2>/dev/null | tar -x -C $tree
  for part in preinst postinst prerm postrm conffiles triggers; do [ ! -e "$info/$name.$part" ] || cp "$info/$name.$part" $tree/DEBIAN/$part; done
  dpkg -s "$name" | sed -E -e '/^(Status|Config-Version|Conffiles):/d' -e '/^ \\//d' -e 's/^Version: .*/&+1/' >$tree/DEBIAN/control
  dpkg-deb -Znone --build $tree "/var/tmp/$name.deb"`;

/** @returns the path on the host of a package that is one version ahead of the installed one */
export async function nextVersionOf(host: HostControls, name: string): Promise<string> {
  await host.run(['sh', '-c', REPACK, 'sh', name]);
  return `/var/tmp/${name}.deb`;
}

/** Upgrades packages in one run of apt. */
export async function upgrade(host: HostControls, ...names: readonly string[]): Promise<void> {
  const files: string[] = [];
  for (const name of names) files.push(await nextVersionOf(host, name));
  await host.run(['env', 'DEBIAN_FRONTEND=noninteractive', 'apt-get', 'install', '-qq', ...files], {
    timeoutMs: 300_000,
  });
}
