import { basename } from 'node:path';
import { STOCK_INSTANCE } from '../../src/corosync/qnetd/instance-place.ts';
import { DatabaseDirectory } from '../../src/corosync/qnetd/nss.ts';
import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import { DONE, instanceIn, linkOf, refusing, sha256, told, versionIn, type FakeNode } from './fake-cluster.ts';
import { obey, restartDevice, startDevice, swapBack, swapIn } from './fake-device.ts';
import { textOf, type ScriptRun } from './fake-payloads.ts';

/* What the scripts that change a node, or wait on it, do on a fake one. */

type NodeRun = ScriptRun & { readonly node: FakeNode };
type NodeScript = (run: NodeRun) => ToolOutput;

/** A script that never refuses, and prints nothing. */
const always =
  (change: (run: NodeRun) => unknown): NodeScript =>
  (run) => {
    change(run);
    return DONE;
  };

/** A script whose effect the fake does not store. */
const ignored: NodeScript = () => DONE;

const VOTES_MISSING = refusing('votes_missing');
const CONFIG_CHANGED = refusing('config_changed');

const sumOf = ({ config }: FakeNode): string => sha256(Buffer.from(config, 'latin1'));
const configIn = (base64: Parameters<typeof textOf>[0]): string =>
  Buffer.from(textOf(base64), 'base64').toString('latin1');

const PACKAGES: Record<string, NodeScript> = {
  'check-packages.sh': () => told(''),
  'install-packages.sh': ({ node, args: [record = '', ...names] }) => {
    const added = node.brought.get(record) ?? names.filter((name) => !node.packages.has(name)).toSorted();
    node.brought.set(record, added);
    for (const name of names) node.packages.add(name);
    return told(added.map((name) => `${name}\n`).join(''));
  },
  'remove-packages.sh': always(({ node, args: [record = ''] }) => {
    const added = node.brought.get(record) ?? [];
    node.brought.delete(record);
    // Another job may need them.
    if (node.brought.size === 0) for (const name of added) node.packages.delete(name);
  }),
  'forget-packages.sh': always(({ node, args: [record = ''] }) => node.brought.delete(record)),
  'purge-packages.sh': always(({ node, args }) => {
    for (const name of args) node.packages.delete(name);
  }),
};

const removeDeviceControl = ({ handOver }: FakeNode): void =>
  void Object.assign(handOver, { number: 0, claim: '-', isHeld: false, side: null });

const DATABASES: Record<string, NodeScript> = {
  'request-key.sh': ({ node }) => told(node.request),
  'build-database.sh': ignored,
  'complete-database.sh': ignored,
  'refuse-servers.sh': ignored,
  'trust-certificate.sh': ignored,
  'install-certificates.sh': ({ node, args: [stage = ''] }) => {
    if (node.hasCertificates && linkOf(node) !== basename(stage)) return refusing('foreign_nss_database');
    swapIn(node, basename(stage));
    return DONE;
  },
  'swap-database.sh': always(({ node, args: [stage = ''] }) => swapIn(node, basename(stage))),
  'remove-certificates.sh': always(({ node, args: [stage = ''] }) => {
    if (linkOf(node) === basename(stage)) swapBack(node);
  }),
  'adopt-certificate.sh': ({ cluster, node, args: [stage = '', , votes] }) => {
    if (node.database === basename(stage)) return DONE;
    if (!cluster.hasVotes(node, votes)) return VOTES_MISSING;
    node.copiedInto.set(basename(stage), linkOf(node) ?? '');
    swapIn(node, basename(stage));
    return DONE;
  },
  'give-back-database.sh': always(({ node, args: [stage = ''] }) => {
    if (node.database === basename(stage) && node.copiedInto.delete(node.database)) swapBack(node);
  }),
  'delete-old-databases.sh': always(({ node }) => (node.databaseBefore = null)),
  'set-aside-database.sh': always(({ node }) => (node.hasCertificates = false)),
  'put-back-database.sh': always(({ node }) => (node.hasCertificates = node.database !== null)),
  'delete-database.sh': always(({ node }) => {
    Object.assign(node, { hasCertificates: false, database: null, databaseBefore: null, hasSupport: false });
    removeDeviceControl(node);
  }),
};

const swapConfig: NodeScript = ({ node, args: [, expected, wanted], payload }) => {
  if (sumOf(node) !== expected && sumOf(node) !== wanted) return CONFIG_CHANGED;
  node.config = configIn(payload['PAYLOAD_CONFIG']);
  return DONE;
};

const CONFIG: Record<string, NodeScript> = {
  'swap-config.sh': swapConfig,
  'write-config.sh': (run) => swapConfig({ ...run, args: run.args.slice(-5) }),
  'disarm-restore.sh': ({ node, args: [, , kept, version, restored], payload }) => {
    if (kept === '-' || kept === sumOf(node)) return DONE;
    if (sumOf(node) !== restored) return CONFIG_CHANGED;
    if (node.runningVersion !== version) return refusing('config_restored');
    node.config = configIn(payload['PAYLOAD_KEPT']);
    return DONE;
  },
  'reload.sh': ({ cluster, node, args: [sum, version, votes, nodes] }) => {
    if (sumOf(node) !== sum) return CONFIG_CHANGED;
    if (node.runningVersion === version) return DONE;
    if (!cluster.hasVotes(node, votes, nodes)) return VOTES_MISSING;
    for (const each of cluster.nodes)
      Object.assign(each, { runningVersion: versionIn(each.config), named: instanceIn(each.config) });
    return DONE;
  },
  'await-config.sh': ({ node, args: [sum, version] }) =>
    sumOf(node) === sum && node.runningVersion === version ? DONE : refusing('config_not_running'),
  'await-pve-lock.sh': ignored,
};

const awaitCast: NodeScript = ({ cluster, node }) =>
  node.runsDevice && !cluster.arbiterIsDown ? DONE : refusing('vote_not_cast');

/** One refused certificate stands for all devices, because all certificates of a cluster are distrusted together. */
const isRefused = ({ cluster }: NodeRun): boolean =>
  cluster.distrusted.size > 0 || (cluster.revocations?.entries.length ?? 0) > 0;

const DEVICE: Record<string, NodeScript> = {
  'await-cast.sh': awaitCast,
  'start-qdevice.sh': (run) => {
    const { cluster, node, args } = run;
    node.startsAtBoot = true;
    startDevice(node);
    return args.length > 1 && !cluster.hasVotes(node, args[1]) ? VOTES_MISSING : awaitCast(run);
  },
  'start-stopped-device.sh': (run) => {
    const { node, args } = run;
    const { isHeld, side } = node.handOver;
    const port = node.named === STOCK_INSTANCE.key ? '5403' : node.named;
    if (isHeld || side !== null || port !== args[1]) return refusing('device_start_refused');
    node.startsAtBoot = true;
    startDevice(node);
    return awaitCast(run);
  },
  'restart-qdevice.sh': (run) => {
    const { cluster, node } = run;
    const [votes, stage = ''] = run.args;
    if (!node.runsDevice || node.restartedFor !== stage) {
      if (!cluster.hasVotes(node, votes)) return VOTES_MISSING;
      restartDevice(node);
      node.restartedFor = stage;
    }
    return awaitCast(run);
  },
  'stop-qdevice.sh': ({ cluster, node, args: [votes, keep] }) => {
    if (node.runsDevice && !cluster.hasVotes(node, votes)) return VOTES_MISSING;
    node.runsDevice = false;
    if (keep !== 'keep-enabled') node.startsAtBoot = false;
    return DONE;
  },
  'end-connection.sh': (run) => {
    const { cluster, node, args } = run;
    if (!node.runsDevice) return DONE;
    if (!cluster.hasVotes(node, args[0])) return VOTES_MISSING;
    restartDevice(node);
    if (isRefused(run)) cluster.disconnected.add(node.id);
    return DONE;
  },
  'restore-unit.sh': always(({ node, args: [, target] }) => (node.startsAtBoot = target !== '-')),
  'hold-qdevice.sh': always(({ node }) => (node.held = true)),
  'release-qdevice.sh': always(({ node }) => (node.held = false)),
  'try-port.sh': () => told('connected\n'),
  'try-certificate.sh': (run) =>
    told(
      isRefused(run) && run.args[0] === DatabaseDirectory.qdevice
        ? 'closed\nSSL_ERROR_ACCESS_DENIED_ALERT\n'
        : 'accepted\n',
    ),
};

const HAND_OVER: Record<string, NodeScript> = {
  'prepare-device.sh': always(({ node, args }) => {
    if (args.length > 0) node.handOver.side ??= args.join(' ');
  }),
  'claim-device.sh': ({ cluster, node, args }) => obey(cluster, node, args),
  'hold-device.sh': ({ cluster, node, args: [votes, ...order] }) =>
    cluster.hasVotes(node, votes) ? obey(cluster, node, order) : VOTES_MISSING,
  'release-device.sh': ({ cluster, node, args }) => obey(cluster, node, args),
  'finish-device.sh': always(({ node, args: [keep] }) => {
    if (keep !== 'keep-side') node.handOver.side = null;
  }),
  'remove-device-control.sh': always(({ node }) => removeDeviceControl(node)),
};

const SERVICES: Record<string, NodeScript> = {
  'install-support.sh': always(({ node }) => (node.hasSupport = true)),
  'remove-support.sh': always(({ node }) => (node.hasSupport = false)),
  'install-agent.sh': ({ node, args: [url = ''], payload }) => {
    if (!node.packages.has('curl')) return refusing('curl_missing');
    node.agent = { url, token: textOf(payload['PAYLOAD_TOKEN']) };
    return DONE;
  },
  'start-agent.sh': ({ node }) => (node.agent ? DONE : refusing('agent_not_started')),
  'remove-agent.sh': always(({ node }) => (node.agent = null)),
};

const askProxmox = ({ cluster, node }: NodeRun, command: string): void => {
  node.pveCommands.push(command);
  cluster.proxmox?.run(command);
};

const guestCommand = ([type, id, verb, value]: readonly string[]): string => {
  if (verb === 'ha') return `ha-manager set ${type}:${id} --state ${value}`;
  const move = `${value} ${type === 'vm' ? '--online --with-local-disks' : '--restart'}`;
  const options = verb === 'migrate' ? [move] : verb === 'shutdown' ? ['--timeout 300'] : [];
  return [type === 'vm' ? 'qm' : 'pct', verb, id, ...options].join(' ');
};

const REBOOT_LOCK: Record<string, NodeScript> = {
  'mark-lock.sh': ({ node, args: [lockId, name, former] }) => {
    const marked = node.lockMark?.split(' ')[0];
    if (name === undefined) node.lockMark = marked === lockId ? null : node.lockMark;
    else if ([undefined, lockId, former].includes(marked)) node.lockMark = `${lockId} ${name}`;
    else return refusing('lock_unknown');
    return DONE;
  },
  'set-maintenance.sh': always((run) =>
    askProxmox(run, `ha-manager crm-command node-maintenance ${run.args.join(' ')}`),
  ),
  'change-guest.sh': always((run) => askProxmox(run, guestCommand(run.args))),
};

export const NODE_SCRIPTS: Readonly<Record<string, NodeScript>> = {
  ...PACKAGES,
  ...DATABASES,
  ...CONFIG,
  ...DEVICE,
  ...HAND_OVER,
  ...SERVICES,
  ...REBOOT_LOCK,
};
