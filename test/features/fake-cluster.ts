import { createHash, generateKeyPairSync } from 'node:crypto';
import type { ToolOutput } from '../../src/kernel/tool-output.ts';
import type { RevocationListReading } from '../../src/certificates/rules/revocation-list-reading.ts';
import { STOCK_INSTANCE } from '../../src/corosync/qnetd/instance-place.ts';
import { printQdeviceStatus } from '../unit/corosync/tools/print-qdevice-tool.ts';
import { printQnetdList, printQnetdStatus } from '../unit/corosync/tools/print-qnetd-tool.ts';
import { linesOf } from '../unit/corosync/tools/print-ss.ts';
import { printQuorumStatus } from '../unit/corosync/tools/print-quorumtool.ts';
import { addressOf, CLUSTER, faults, withClusters, withStatus, world } from '../unit/votes/rules/worlds.ts';
import { named, request } from '../unit/certificates/x509/request-builder.ts';
import type { FakeProxmox } from './fake-proxmox.ts';

export const ARBITER_ADDRESS = '10.77.0.2';
export const CLUSTER_NAME: string = CLUSTER;
export { addressOf };

const FORMAT = { hexadecimalIds: false, decimalRingId: false, quorateIsExitCode1: false };
export const NO_DEVICE: ToolOutput = {
  exitCode: 3,
  stdout: '',
  stderr: "corosync-qdevice-tool: Can't connect to QDevice socket (is QDevice running?): No such file or directory\n",
};

export const told = (stdout: string): ToolOutput => ({ exitCode: 0, stdout, stderr: '' });

/** The refusal of a changing script (see change.sh). */
export const refusing = (code: string, sentence = 'it cannot be'): ToolOutput => ({
  exitCode: 70,
  stdout: '',
  stderr: `umpire: ${code}: ${sentence}\n`,
});

export const DONE = told('');

export const sha256 = (bytes: string | Buffer): string => createHash('sha256').update(bytes).digest('hex');

/** What a node has and runs. */
export interface FakeNode {
  readonly id: number;
  readonly address: string;
  config: string;
  runningVersion: string;
  readonly packages: Set<string>;
  /** The packages that each job has added, by the path of its record. */
  readonly brought: Map<string, readonly string[]>;
  /** Whether qdevice's NSS database is in place. */
  hasCertificates: boolean;
  /** The directory in which its certificate was staged, and the previous one while it is kept. */
  database: string | null;
  databaseBefore: string | null;
  /** For a certificate that was copied into the live database, the directory of that database. */
  readonly copiedInto: Map<string, string>;
  /** How often its device was restarted. */
  restarts: number;
  /** The staged database for which the running device was restarted. */
  restartedFor: string | null;
  runsDevice: boolean;
  startsAtBoot: boolean;
  /** The qnetd instance that its device connects to, as named in script arguments, and the one that the running configuration names. */
  instance: string;
  named: string;
  /** systemd would not start the device again. */
  held: boolean;
  hasSupport: boolean;
  /** The files of `umpire-device`. The side is `HOST PORT TLS`. */
  readonly handOver: { number: number; claim: string; isHeld: boolean; side: string | null };
  /** What its agent was installed with; null without one. */
  agent: { readonly url: string; readonly token: string } | null;
  bootId: string;
  /** `LOCK NODE`, as in /run/umpire/reboot-lock. */
  lockMark: string | null;
  /** What it has asked of Proxmox VE, such as `qm start 100`. */
  readonly pveCommands: string[];
  /** PKCS#10 of the key that it made, in base64. */
  readonly request: string;
}

/** The directory that a node's live NSS database is a link to. */
export const linkOf = ({ database, copiedInto }: FakeNode): string | null => copiedInto.get(database ?? '') ?? database;

const certificateRequest = (): string =>
  request(generateKeyPairSync('ec', { namedCurve: 'P-256' }), { subject: named(CLUSTER_NAME) }).toString('base64');

const configText = (nodeCount: number): string => {
  const node = (id: number) => `  node {\n    nodeid: ${id}\n    ring0_addr: ${addressOf(id)}\n  }\n`;
  const nodes = Array.from({ length: nodeCount }, (_, index) => node(index + 1)).join('');
  const twoNode = nodeCount === 2 ? '  two_node: 1\n' : '';
  return `totem {\n  cluster_name: ${CLUSTER_NAME}\n  config_version: 7\n}\nnodelist {\n${nodes}}\nquorum {\n  provider: corosync_votequorum\n${twoNode}}\n`;
};

/** The script argument for the instance whose port a file names. */
export const instanceIn = (config: string): string => /\bport: (\d+)/.exec(config)?.[1] ?? STOCK_INSTANCE.key;

export const versionIn = (config: string): string => /config_version: (\d+)/.exec(config)?.[1] ?? '?';

/** qnetd lists a cluster only while one of its clients is connected. */
const onlyConnected = withClusters((clusters) => clusters.filter(({ clients }) => clients.length > 0));

/** A cluster and its arbiter that exist in this process only, and print what real ones would. */
export class FakeCluster {
  readonly nodes: readonly FakeNode[];
  /** Nodes that are switched off. */
  readonly down = new Set<number>();
  /** Those of them that were shut down, and did not crash. */
  readonly shutDown = new Set<number>();
  arbiterIsDown = false;
  /** Nicknames of the certificates that qnetd refuses. */
  readonly distrusted = new Set<string>();
  /** The directory that qnetd's NSS database is a link to, and the one before it; how often qnetd was restarted. */
  readonly qnetd = { database: 'nssdb.umpire-1', before: null as string | null, restarts: 0 };
  /** PKCS#10 of the key that the arbiter made, in base64. */
  readonly serverRequest = certificateRequest();
  /** What `gather-certificates.sh` prints, by address; nothing if a host has no database. */
  readonly databases = new Map<string, string>();
  /** The list of revoked certificates in qnetd's database. */
  revocations: (RevocationListReading & { readonly der: Uint8Array }) | null = null;
  /** Nodes whose connection to qnetd has ended, and which it no longer accepts. */
  readonly disconnected = new Set<number>();
  /** Nodes that cannot reach the arbiter, and so lack its vote. */
  readonly unconnected = new Set<number>();
  /** Set by one that is made for this cluster. */
  proxmox: FakeProxmox | null = null;
  private readonly nodeCount: number;

  constructor(nodeCount: number) {
    this.nodeCount = nodeCount;
    this.nodes = Array.from({ length: nodeCount }, (_, index) => ({
      id: index + 1,
      address: addressOf(index + 1),
      config: configText(nodeCount),
      runningVersion: '7',
      packages: new Set(['corosync']),
      brought: new Map(),
      hasCertificates: false,
      database: null,
      databaseBefore: null,
      copiedInto: new Map(),
      restarts: 0,
      restartedFor: null,
      runsDevice: false,
      startsAtBoot: false,
      instance: STOCK_INSTANCE.key,
      named: STOCK_INSTANCE.key,
      held: false,
      hasSupport: false,
      handOver: { number: 0, claim: '-', isHeld: false, side: null },
      agent: null,
      bootId: `00000000-0000-4000-8000-${String(index + 1).padStart(12, '0')}`,
      lockMark: null,
      pveCommands: [],
      request: certificateRequest(),
    }));
  }

  /** How many nodes are switched on. */
  get online(): number {
    return this.nodeCount - this.down.size;
  }

  get config(): string {
    return configText(this.nodeCount);
  }

  node(address: string): FakeNode {
    const node = this.nodes.find((candidate) => candidate.address === address);
    if (!node) throw new Error(`no node at ${address}`);
    return node;
  }

  /** What `corosync-quorumtool -s` and `corosync-qdevice-tool -sv` print on a node. */
  viewOf(node: FakeNode): Record<'quorum' | 'device', ToolOutput> {
    const { quorum, device } = this.statusOf(node);
    return {
      quorum: told(printQuorumStatus(quorum, FORMAT)),
      device: device.kind === 'known' ? told(printQdeviceStatus(device.value)) : NO_DEVICE,
    };
  }

  /** What corosync has logged on a node when the others left, as in test/fixtures/outages. */
  membershipLogOf(node: FakeNode): ToolOutput {
    const { representative, sequence } = this.statusOf(node).quorum.ringId;
    const { clean = [], failed = [] } = Object.groupBy(this.down, (id) => (this.shutDown.has(id) ? 'clean' : 'failed'));
    const lines = [
      ...clean.map((id) => `[CFG   ] Node ${id} was shut down by sysadmin`),
      `[TOTEM ] A new membership (${representative}.${sequence}) was formed. Members left: ${[...this.down].join(' ')}`,
      ...(failed.length > 0 ? [`[TOTEM ] Failed to receive the leave message. failed: ${failed.join(' ')}`] : []),
      '[MAIN  ] Completed service synchronization, ready to provide service.',
    ];
    return told(lines.map((line) => `  ${line}\n`).join(''));
  }

  /** Whether a node would be quorate without the device. Takes the arguments of `has_votes` (count-votes.sh). */
  hasVotes(node: FakeNode, votes = '0', nodes = '0'): boolean {
    const { quorate, quorum } = this.statusOf(node).quorum;
    const needed = votes.startsWith('=') ? Number(votes.slice(1)) : Math.max(Number(votes), quorum);
    return quorate && this.online >= Math.max(needed, Number(nodes));
  }

  /** What `corosync-qnetd-tool -s -v` and `-l -v` print on the arbiter for one of its instances. */
  arbiterView(instance: string = STOCK_INSTANCE.key): Record<'status' | 'clients', ToolOutput> {
    const { arbiter } = faults(this.stillConnected(instance), onlyConnected, withStatus({}))(this.evidence());
    if (arbiter?.status?.kind !== 'known' || arbiter.reading.kind !== 'known') throw new Error('no arbiter here');
    return {
      status: told(printQnetdStatus(arbiter.status.value)),
      clients: told(printQnetdList(arbiter.reading.value)),
    };
  }

  /** The sections of `look-arbiter.sh`. */
  instanceViews(keys: readonly string[]): Record<string, ToolOutput> {
    const sections = keys.flatMap((key) =>
      Object.entries(this.arbiterView(key)).map(([name, output]) => [`${name}.${key}`, output] as const),
    );
    return Object.fromEntries(sections);
  }

  /** The sections of `look-lines.sh`. */
  lineViews(keys: readonly string[]): Record<string, ToolOutput> {
    return linesOf(Object.fromEntries(keys.map((key) => [key, this.arbiterView(key).clients.stdout])));
  }

  private statusOf({ id }: FakeNode) {
    const view = this.evidence().nodes[id - 1];
    if (!view || !('quorum' in view) || view.quorum.kind !== 'known') throw new Error(`node ${id} is switched off`);
    return { quorum: view.quorum.value, device: view.device };
  }

  private stillConnected(instance: string) {
    const elsewhere = this.nodes.filter((node) => node.instance !== instance).map(({ id }) => id);
    return withClusters((clusters) =>
      clusters.map((cluster) => ({
        ...cluster,
        clients: cluster.clients.filter(({ nodeId }) => ![...this.disconnected, ...elsewhere].includes(nodeId)),
      })),
    );
  }

  /** The device is there once it runs everywhere; until then the cluster counts as it did before. */
  private evidence() {
    const voting = this.nodes.every((node) => node.runsDevice || this.down.has(node.id));
    const nodeCount = this.nodeCount;
    const down = [...this.down];
    const twoNode = this.nodes.some(({ config }) => /\btwo_node: 1/.test(config));
    return voting
      ? world({ nodeCount, down, disconnected: [...this.unconnected], arbiter: this.arbiterIsDown ? 'down' : 'up' })
      : world({ nodeCount, down, device: null, twoNode });
  }
}
