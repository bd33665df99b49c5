import { existsSync, globSync, readFileSync } from 'node:fs';
import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { command } from '../../lab/command.ts';
import { HOST_ENVIRONMENT, type LabHost } from '../../lab/host.ts';
import { Lab } from '../../lab/lab.ts';
import { silentProgress } from '../../lab/progress.ts';
import { buildImageTree } from '../../lab/roots.ts';
import { OUTSIDE_NPM } from '../../package/package.ts';

/*
 * Gives a lab host a container engine and stand-ins for the two base images, and then builds there with buildah:
 * `build-image.ts HOST USER ARGUMENT…`, with the arguments of `docker build`. It needs Debian's and npm's packages, so it must run in
 * the machine's network. No image registry is asked. Only the files of the base images outlive the lab.
 */

const SLOW = { timeoutMs: 30 * 60_000 };
const SHARED = '/run/umpire-lab';
const PROXIES = Object.fromEntries(Object.entries(process.env).filter(([name]) => /^(https?|no)_proxy$/i.test(name)));

/** Runs on the host, but in the machine's network. */
const runOnline = async (host: LabHost, argv: readonly string[]): Promise<void> => {
  const entering = (await host.enter([])).filter((word) => word !== '-n');
  await host.writeFile('/etc/resolv.conf', readFileSync('/etc/resolv.conf'));
  await command([...entering, ...argv], { ...SLOW, env: { ...HOST_ENVIRONMENT, ...PROXIES } });
  await host.writeFile('/etc/resolv.conf', '');
};

const npm = async (...args: string[]): Promise<string> =>
  (
    await command(['npm', ...args], {
      ...SLOW,
      env: OUTSIDE_NPM,
    })
  ).stdout.trim();

/** The Node that runs this, and the npm that comes with it. conda-forge's Node loads its libraries from beside its directory. */
const installNode = async (prefix: string): Promise<void> => {
  const { sharedObjects } = process.report.getReport() as { sharedObjects: string[] };
  await npm('install', '--global', '--prefix', prefix, '--no-audit', 'npm@11');
  await copyFile(process.execPath, join(prefix, 'bin/node'));
  for (const library of sharedObjects.filter((path) => path.startsWith(`${dirname(process.execPath)}/../lib/`)))
    await copyFile(library, join(prefix, 'lib', basename(library)));
};

/** @param files arguments of tar */
const importImage = async (host: LabHost, name: string, files: readonly string[], start: string): Promise<void> => {
  await command(['tar', '--create', '--numeric-owner', '--file', join(host.shared, 'image.tar'), ...files], SLOW);
  const changes = [`ENV PATH=${HOST_ENVIRONMENT.PATH}`, `CMD ["${start}"]`].map((change) => `--change=${change}`);
  await host.run(['podman', 'import', ...changes, `${SHARED}/image.tar`, `docker.io/library/${name}`], SLOW);
  await host.run(['rm', `${SHARED}/image.tar`]);
};

/** The machine's registry, and the certificates that it trusts. @returns the arguments that mount them during the build */
const npmSettingsOn = async (host: LabHost): Promise<string[]> => {
  const files = ['/etc/ssl/certs/ca-certificates.crt', process.env['NODE_EXTRA_CA_CERTS'] ?? ''].filter(existsSync);
  await mkdir(join(host.shared, 'npm'), { recursive: true });
  await writeFile(join(host.shared, 'npm/ca.pem'), files.map((file) => readFileSync(file, 'utf8')).join('\n'));
  await writeFile(
    join(host.shared, 'npm/npmrc'),
    `registry=${await npm('config', 'get', 'registry')}\ncafile=/usr/local/etc/ca.pem\n`,
  );
  return ['--volume', `${SHARED}/npm:/usr/local/etc:ro`];
};

const [name = '', user = '', ...buildArguments] = process.argv.slice(2);
const host = (await Lab.attach()).host(name);
const node = await buildImageTree('node', 'bookworm', silentProgress);
const postgres = await buildImageTree('postgres', 'trixie', silentProgress);

// That tree has the machine's mirrors for the host's release.
await host.writeFile('/root/sources.list', readFileSync(join(postgres, 'etc/apt/sources.list')));
await runOnline(host, [
  'sh',
  '-c',
  readFileSync(join(import.meta.dirname, 'engine.sh'), 'utf8'),
  'sh',
  user,
  '/root/sources.list',
]);

const added = join(host.shared, 'node');
await installNode(join(added, 'usr/local'));
const nodeFiles = ['-C', node, '.', '-C', added, ...globSync('usr/local/*/*', { cwd: added })];
await importImage(host, 'node:26-bookworm-slim', nodeFiles, 'node');
await importImage(host, 'postgres:17-bookworm', ['-C', postgres, '.'], 'start-postgres');

// Only Docker's format has a health check.
const build = [
  'buildah',
  'build',
  '--isolation=chroot',
  '--pull=never',
  '--format=docker',
  ...(await npmSettingsOn(host)),
];
await runOnline(host, ['env', '-C', `/home/${user}/umpire`, ...build, ...buildArguments]);
