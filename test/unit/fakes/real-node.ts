import { dirname } from 'node:path';
import { ARBITER_ADDRESS, NO_DEVICE, type FakeNode } from '../../features/fake-cluster.ts';
import type { FakeHosts } from '../../features/fake-hosts.ts';
import { STATE, type Sandbox } from '../corosync/scripts/sandbox/sandbox.ts';
import {
  addLogin,
  addPlainDatabase,
  linesIn,
  namesIn,
  realHostState,
  restartCounter,
  stagePlainDatabase,
} from './real-host.ts';
import { CONFIG, LIVE, type NodeState } from './case.ts';

const DEVICE = 'corosync-qdevice.service';
const WANTED = `/etc/systemd/system/multi-user.target.wants/${DEVICE}`;
const HOME = '/etc/corosync/qdevice';
/** A file for each installed package. */
const PACKAGES = `${STATE}/packages`;
/** The port that the running device uses. */
const PORT = `${STATE}/port`;

const APT_GET = `for word; do
  case $word in install | purge) verb=$word && continue ;; esac
  case $1,\${verb:-} in
  -s,install) [ -e "${PACKAGES}/$word" ] || echo "Inst $word (1.0 Debian)" ;;
  -s,purge) echo "Purg $word [1.0]" ;;
  *,install) : >"${PACKAGES}/$word" ;;
  *,purge) rm "${PACKAGES}/$word" ;;
  esac
done
exit 0`;

const DPKG_QUERY = `shift 3
cd ${PACKAGES} && [ $# -gt 0 ] || set -- *
for name; do [ ! -e "$name" ] || echo "installed $name"; done`;

/** What systemd does with the drop-in of prepare-device.sh. */
const START_DEVICE = `if [ ! -s ${STATE}/units/${DEVICE} ]; then
  [ ! -e ${HOME}/umpire-hold ] || exit 0
  port=5403
  [ ! -e ${HOME}/umpire-side ] || read -r _ port _ <${HOME}/umpire-side
  echo "$port" >${PORT}
fi`;

const SHOW_UNITS = `[ -s ${STATE}/units/${DEVICE} ] && device=active || device=inactive
printf 'Id=corosync.service\\nActiveState=active\\n\\nId=${DEVICE}\\nActiveState=%s\\n' $device
exit`;

const ASK_STOPPED_DEVICE = `[ -s ${STATE}/units/${DEVICE} ] || { cat ${STATE}/no-device >&2 && exit 3; }`;

const START_AGENT = `[ -e /etc/systemd/system/umpire-agent.service ] || exit 5
mkdir -p /run/umpire-agent && echo 204 >/run/umpire-agent/answer`;

const addPackages = (host: Sandbox, { packages }: FakeNode): void => {
  for (const name of packages) host.write(`${PACKAGES}/${name}`);
  const entries = [...packages].map((name) => `Package: ${name}\nStatus: install ok installed\nVersion: 1.0\n`);
  host.write('/var/lib/dpkg/status', entries.join('\n'));
  host.on('apt-get', '*', APT_GET);
  host.on('dpkg-query', '*', DPKG_QUERY);
  if (!packages.has('curl')) host.uninstall('curl');
};

/** The tools print what those of the fake do. How real ones print is tested with their parsers. */
const addCorosync = (host: Sandbox, { cluster }: FakeHosts, node: FakeNode): void => {
  const { quorum, device } = cluster.viewOf(node);
  const members = cluster.nodes.flatMap(({ id, address }) => [
    `nodelist.node.${id - 1}.nodeid (u32) = ${id}`,
    `nodelist.node.${id - 1}.ring0_addr (str) = ${address}`,
    `runtime.members.${id}.status (str) = ${cluster.down.has(id) ? 'left' : 'joined'}`,
  ]);
  const own = [`totem.config_version (u64) = ${node.runningVersion}`, 'runtime.votequorum.this_node_id (u32) = 1'];
  host.write(CONFIG, node.config);
  host.prints('hostname', '-I', `${node.address} `);
  const ofDevice = node.runsDevice ? ['quorum.device.model (str) = net', 'quorum.device.votes (u32) = 1'] : [];
  const qnetd = node.hasCertificates ? [`quorum.device.net.host (str) = ${ARBITER_ADDRESS}`] : [];
  host.write(`${STATE}/cmap`, [...own, ...members, ...ofDevice, ...qnetd, ''].join('\n'));
  host.write(`${STATE}/quorum`, quorum.stdout);
  host.start('corosync.service');
  if (cluster.down.size > 0) host.prints('journalctl', '* -u corosync.service', cluster.membershipLogOf(node).stdout);
  host.on('systemctl', `start ${DEVICE}`, START_DEVICE);
  host.on(
    'corosync-qdevice-tool',
    '-s',
    `[ ! -s ${STATE}/units/${DEVICE} ] || echo "QNetd host: ${ARBITER_ADDRESS}:$(cat ${PORT})"`,
  );
  host.on('systemctl', 'show -p Id,*', SHOW_UNITS);
  host.write(`${STATE}/no-device`, NO_DEVICE.stderr);
  host.on('corosync-qdevice-tool', '*', ASK_STOPPED_DEVICE);
  if (node.startsAtBoot) host.link(WANTED, `/lib/systemd/system/${DEVICE}`);
  if (!node.runsDevice) return;
  host.start(DEVICE);
  host.write(PORT, '5403\n');
  host.write(`${STATE}/device`, device.stdout);
  host.on('corosync-qdevice-tool', '-sv', `[ ! -s ${STATE}/units/${DEVICE} ] || exec cat ${STATE}/device`);
};

/** Builds a real node in the state of a fake one. @returns a function that reads its state, to be called after each script */
export const buildNode = (host: Sandbox, hosts: FakeHosts, node: FakeNode, hasNss: boolean): (() => NodeState) => {
  addLogin(host, hosts.authorizedKeys.get(node.address));
  addPackages(host, node);
  addCorosync(host, hosts, node);
  host.on('systemctl', 'start umpire-agent.service', START_AGENT);
  host.write(`/lib/systemd/system/${DEVICE}`);
  host.write('/proc/sys/kernel/random/boot_id', `${node.bootId}\n`);
  // The age of a hold is that of its file, so the clock must agree with the file system.
  host.on('date', '+%s', 'exec stat -c %Y /proc/uptime');
  if (!hasNss) stagePlainDatabase(host, LIVE);
  if (node.database !== null) {
    addPlainDatabase(host, LIVE, node.database);
    host.link(LIVE, node.database);
  }
  const restarts = restartCounter(host, DEVICE);
  return () => stateOf(host, restarts());
};

const withSuffix = (names: readonly string[], suffix: string): string[] =>
  names.filter((name) => name.endsWith(suffix)).map((name) => name.slice(0, -suffix.length));

const stateOf = (host: Sandbox, restarts: number): NodeState => {
  const [port = ''] = linesIn(host, PORT);
  const [number = '0', claim = '-'] = linesIn(host, `${HOME}/umpire-number`)[0]?.split(' ') ?? [];
  const [, url, token] = /^url = "(.*)"\n.*Bearer (.*)"/.exec(host.read('/etc/umpire-agent/curl.conf') ?? '') ?? [];
  return {
    ...realHostState(host, LIVE, restarts),
    config: host.read(CONFIG) ?? '',
    runningVersion: /^totem.config_version .* = (\d+)$/m.exec(host.read(`${STATE}/cmap`) ?? '')?.[1] ?? '',
    packages: namesIn(host, PACKAGES),
    records: withSuffix(namesIn(host, '/var/lib/umpire'), '.brought').map((name) => `/var/lib/umpire/${name}`),
    adopted: withSuffix(namesIn(host, dirname(LIVE)), '.kept')[0] ?? null,
    device: host.isActive(DEVICE) ? port.replace('5403', 'stock') : null,
    startsAtBoot: host.exists(WANTED),
    held: host.exists(`/run/systemd/system/${DEVICE}.d/umpire-hold.conf`),
    hasSupport: host.exists('/usr/local/sbin/umpire-supervisor'),
    gate: host.exists('/usr/local/sbin/umpire-gate')
      ? `${host.read('/etc/umpire-gate/identity')}${host.read('/etc/umpire-gate/signers')}`
      : null,
    handOver: {
      number: Number(number),
      claim,
      isHeld: host.exists(`${HOME}/umpire-hold`),
      side: linesIn(host, `${HOME}/umpire-side`)[0] ?? null,
    },
    agent: url && token ? { url, token } : null,
    lockMark: linesIn(host, '/run/umpire/reboot-lock')[0] ?? null,
    lastPveCommand:
      host
        .commands()
        .flatMap((line) => /\b(?:ha-manager|qm|pct) .*/.exec(line) ?? [])
        .at(-1) ?? null,
  };
};
