import { ARBITER_CHECKS, type ArbiterSeen } from '../../../../src/conformance/rules/arbiter-checks.ts';
import { arbiterProbe } from '../../../../src/conformance/rules/arbiter-probe.ts';
import type { InstalledCertificate } from '../../../../src/conformance/rules/certificate-checks.ts';
import { runChecks, type CheckedNow } from '../../../../src/conformance/rules/check.ts';
import { INSTANCE_CHECKS, type InstanceSeen } from '../../../../src/conformance/rules/instance-checks.ts';
import { instanceProbe } from '../../../../src/conformance/rules/instance-probe.ts';
import { CLUSTER_CHECKS } from '../../../../src/conformance/rules/cluster-checks.ts';
import { NODE_CHECKS, type NodeSeen } from '../../../../src/conformance/rules/node-checks.ts';
import { nodeProbe } from '../../../../src/conformance/rules/node-probe.ts';
import { readRuleset, type Ruleset } from '../../../../src/conformance/rules/nft-ruleset.ts';
import { clusterJob, qnetdJob } from '../../../../src/kernel/findings/actions.ts';
import type { ToolOutput } from '../../../../src/kernel/tool-output.ts';
import { placeOf } from '../../../../src/corosync/qnetd/instance-place.ts';
import { DAY_MS, plus } from '../../../../src/kernel/time.ts';
import { faults, known, NOW, withStatus, world } from '../../votes/rules/worlds.ts';

export { NOW };

export const output = (stdout: string): ToolOutput => ({ exitCode: 0, stdout, stderr: '' });
const base64 = (text: string): string => Buffer.from(text, 'latin1').toString('base64');

/** A command line in the format of /proc/PID/cmdline, in base64. */
export const cmdline = (...words: readonly string[]): ToolOutput =>
  output(base64(words.map((word) => `${word}\0`).join('')));

/** The rule set of a host with only these input rules. */
export const rulesetOf = (
  rules: readonly (readonly object[])[],
  policy = 'accept',
  more: readonly object[] = [],
): string => {
  const place = { family: 'inet', table: 't' };
  return JSON.stringify({
    nftables: [
      { metainfo: { version: '1.0.6' } },
      { table: { family: 'inet', name: 't' } },
      { chain: { ...place, name: 'input', type: 'filter', hook: 'input', prio: 0, policy } },
      ...more,
      ...rules.map((expr) => ({ rule: { ...place, chain: 'input', expr } })),
    ],
  });
};

export const port = (right: unknown): object => ({
  match: { op: '==', left: { payload: { protocol: 'tcp', field: 'dport' } }, right },
});
export const source = (op: string, right: unknown, protocol = 'ip'): object => ({
  match: { op, left: { payload: { protocol, field: 'saddr' } }, right },
});
export const DROP = { drop: null };
export const ACCEPT = { accept: null };
export const NODES = ['10.77.1.1', '10.77.1.2'];
/** Exactly the nodes and the service reach the port. */
export const GUARDED = rulesetOf([
  [port(5403), source('!=', { set: [...NODES, '10.77.0.1'] }), DROP],
  [{ match: { op: '==', left: { meta: { key: 'nfproto' } }, right: 'ipv6' } }, port(5403), DROP],
]);
export const rules = (text: string): Ruleset => {
  const read = readRuleset(text);
  if (!read) throw new Error('no rule set');
  return read;
};

const HOST = {
  clock: output(String(NOW)),
  machine: output('a'.repeat(32)),
  addresses: output('2: eth0    inet 10.77.0.2/16 scope global eth0\n'),
};
const STATUS = 'Uid:\t997\t997\t997\t997\nCapEff:\t0000000000000000\n';

export const ARBITER_SECTIONS: Readonly<Record<string, ToolOutput>> = {
  ...HOST,
  packages: output('corosync-qnetd installed 3.0.3-1\n'),
  pidsBefore: output('MainPID=41\nId=corosync-qnetd.service\n'),
  qnetds: output('41 corosync-qnetd.service\n'),
  pidsAfter: output('MainPID=41\nId=corosync-qnetd.service\n'),
  keys: output('end'),
  service: output('10.77.0.1'),
  ruleset: output(GUARDED),
  oldTables: output(''),
  guard: output(`${'d'.repeat(64)} current`),
  restorer: output(`${'e'.repeat(64)} current`),
  restorerRuns: output(''),
};

export const INSTANCE_SECTIONS: Readonly<Record<string, ToolOutput>> = {
  ...HOST,
  pid: output('41'),
  identity: output(STATUS),
  arguments: cmdline('/usr/bin/corosync-qnetd', '-f', '-s', 'req'),
  openFiles: output('4096'),
  restarts: output('0'),
  age: output('600'),
  boot: output('ready'),
  environment: output('NSS_DISABLE_PKIX_VERIFY=1'),
  packages: output('libnss3 installed 2:3.110-1+deb13u5\n'),
};

export const CONFIG = `totem {
  cluster_name: c1
  config_version: 8
}
nodelist {
  node {
    nodeid: 1
    ring0_addr: 10.77.1.1
  }
  node {
    nodeid: 2
    ring0_addr: 10.77.1.2
  }
}
quorum {
  provider: corosync_votequorum
  device {
    model: net
    votes: 1
    net {
      host: 10.77.0.2
      tls: required
      algorithm: ffsplit
    }
  }
}
`;

export const NODE_SECTIONS: Readonly<Record<string, ToolOutput>> = {
  clock: HOST.clock,
  machine: output('b'.repeat(32)),
  addresses: output('2: eth0    inet 10.77.1.1/16 scope global eth0\n'),
  packages: output('corosync-qdevice installed 3.0.3-1\n'),
  config: output(base64(CONFIG)),
  cmap: output('quorum.device.net.host (str) = 10.77.0.2\nquorum.device.net.tls (str) = required\n'),
  boot: output('ready'),
  keyDigest: output('none'),
  support: output(`files ${'c'.repeat(64)}\nalone\nsupervisor\n`),
  modes: output('770 /etc/corosync/qdevice/net/nssdb\n660 /etc/corosync/qdevice/net/nssdb/key4.db\n'),
};

export const configWith = (from: string, to: string): ToolOutput => output(base64(CONFIG.replace(from, to)));

export const certificate = (change: Partial<InstalledCertificate> = {}): InstalledCertificate => ({
  nickname: 'QNetd Cert',
  trust: 'u,u,u',
  sha256: 'ab'.repeat(32),
  subject: 'CN=x',
  isCa: false,
  validity: { notBefore: plus(NOW, -DAY_MS), notAfter: plus(NOW, 90 * DAY_MS) },
  origin: 'ours',
  belongs: true,
  revoked: false,
  replaced: false,
  ...change,
});
const ca = certificate({ nickname: 'QNet CA', trust: 'T,,', isCa: true });

type SectionsOf = Readonly<Record<string, ToolOutput>>;
const sections = (all: SectionsOf, change: SectionsOf) => new Map(Object.entries({ ...all, ...change }));

export const instanceSeen = (change: SectionsOf = {}, guard: Partial<InstanceSeen['guard']> = {}): InstanceSeen => {
  const arbiter = faults(withStatus({}))(world({ nodeCount: 2 })).arbiter;
  if (arbiter?.reading.kind !== 'known' || arbiter.status?.kind !== 'known') throw new Error('no arbiter');
  const probe = instanceProbe(sections(INSTANCE_SECTIONS, change), 'north');
  return {
    arbiter: 'north',
    place: placeOf({ customerId: null, port: 5403 }),
    now: NOW,
    rotation: qnetdJob('rotate', 'north', null),
    repair: qnetdJob('prepare-arbiter', 'north', null),
    redirect: null,
    firewall: { port: 5403, admit: [], command: 'umpire firewall north', nodes: [] },
    facts: {
      ...probe,
      status: 'status' in change ? probe.status : known({ ...arbiter.status.value, tls: 'required' }),
      clusters: 'clients' in change ? probe.clusters : arbiter.reading,
    },
    database: { host: 'north', path: '/db', certificates: [certificate(), ca] },
    clusters: [{ name: 'c1', nodes: NODES.map((address, at) => ({ nodeId: at + 1, addresses: [address] })) }],
    guard: {
      arbiter: 'north',
      port: 5403,
      nodes: NODES,
      others: ['10.77.0.1'],
      ruleset: rules(GUARDED),
      oldTables: false,
      firewall: qnetdJob('firewall', 'north', null),
      ...guard,
    },
  };
};

export const arbiterSeen = (change: SectionsOf = {}, more: Partial<ArbiterSeen> = {}): ArbiterSeen => {
  const probe = arbiterProbe(sections(ARBITER_SECTIONS, change), NOW);
  const keys = (probe.keys?.keys ?? []).map((key) => ({ ...key, fingerprint: `SHA256:${key.blob.slice(0, 12)}` }));
  return {
    name: 'north',
    probe,
    keys,
    customerKeys: new Set(),
    nodeNames: new Set(['pve1']),
    update: qnetdJob('prove-arbiter', 'north', null),
    ...more,
  };
};

export const nodeSeen = (change: SectionsOf = {}, more: Partial<NodeSeen> = {}): NodeSeen => ({
  address: '10.77.1.1',
  now: NOW,
  rotation: clusterJob('rotate', 'c1'),
  supportDigest: 'c'.repeat(64),
  repair: clusterJob('reconcile', 'c1'),
  instance: { host: '10.77.0.2', port: 5403 },
  probe: nodeProbe(sections(NODE_SECTIONS, change), NOW),
  arbiter: { addresses: ['10.77.0.2'], machineId: 'a'.repeat(32), hardwareIds: ['bc:24:11:00:00:01'] },
  database: {
    host: '10.77.1.1',
    path: '/db',
    certificates: [certificate({ nickname: 'Cluster Cert' }), { ...ca, trust: 'C,,' }],
  },
  ...more,
});

export const ofInstance = (seen: InstanceSeen): readonly CheckedNow[] =>
  runChecks(INSTANCE_CHECKS, 'north:5403', { seen });
export const ofArbiter = (seen: ArbiterSeen): readonly CheckedNow[] => runChecks(ARBITER_CHECKS, 'north', { seen });
export const ofNode = (seen: NodeSeen): readonly CheckedNow[] => runChecks(NODE_CHECKS, '10.77.1.1', { seen });
export const ofCluster = (...nodes: Readonly<Record<string, ToolOutput>>[]): readonly CheckedNow[] =>
  runChecks(CLUSTER_CHECKS, 'c1', { seen: new Map(nodes.map((node, at) => [`n${at}`, { seen: nodeSeen(node) }])) });

/** The result of each check by its code. */
export const results = (checked: readonly CheckedNow[]): Record<string, string> =>
  Object.fromEntries(checked.map(({ code, result }) => [code, result]));
/** The checks that are not met, with their results. */
export const unmet = (checked: readonly CheckedNow[]): string[] =>
  checked.filter(({ result }) => result !== 'met').map(({ code, result }) => `${result} ${code}`);
