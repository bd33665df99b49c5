import type { Sections } from '../../../src/corosync/facts/sections.ts';
import { DatabaseDirectory } from '../../../src/corosync/qnetd/nss.ts';
import type { Payload, Script } from '../../../src/platform/ssh/script.ts';
import type { FakeCluster, FakeNode } from '../../features/fake-cluster.ts';
import type { FakeHosts } from '../../features/fake-hosts.ts';
import type { Sandbox } from '../corosync/scripts/sandbox/sandbox.ts';

/** What both a fake host and a real one can tell about themselves. */
export interface HostState {
  readonly authorizedKeys: readonly string[];
  /** The directory that the live NSS database is a link to, and the one that an undo would put back. */
  readonly database: string | null;
  readonly databaseBefore: string | null;
  /** Of qdevice on a node, of qnetd on an arbiter. */
  readonly restarts: number;
}

export interface NodeState extends HostState {
  readonly config: string;
  readonly runningVersion: string;
  readonly packages: readonly string[];
  /** The records of the packages that jobs have added. */
  readonly records: readonly string[];
  /** The staged database whose certificate was copied into the live one, while that can be undone. */
  readonly adopted: string | null;
  /** The instance that the device uses; null if it does not run. */
  readonly device: string | null;
  readonly startsAtBoot: boolean;
  readonly held: boolean;
  readonly hasSupport: boolean;
  readonly handOver: FakeNode['handOver'];
  readonly agent: FakeNode['agent'];
  readonly lockMark: string | null;
  readonly lastPveCommand: string | null;
  /** The identity and the signers of its gate. */
  readonly gate: string | null;
}

export interface ArbiterState extends HostState {
  readonly distrusted: readonly string[];
  readonly revocations: { readonly number: number; readonly serials: readonly string[] } | null;
}

export interface Call {
  readonly script: Script;
  /** Its own, without those of change.sh or report.sh. */
  readonly args: readonly string[];
  readonly payload: Payload;
  readonly fence?: number;
  readonly installation?: string;
}

interface Arguments {
  readonly args: readonly (string | number)[];
  readonly payload?: Payload;
}

/** A call that depends on the cluster, or on the previous call and what that has printed. */
export interface LateCall {
  readonly script: Script;
  prepare(known: { cluster: FakeCluster; previous?: Call; printed: string }): Arguments | Promise<Arguments>;
}

export type Step = Call | LateCall;

export interface Expected<State> {
  /** The code of the refusal; none for a success. */
  readonly refuses?: string;
  /** The standard output, or what `reads` makes of it; none for no output. */
  readonly prints?: unknown;
  /** Everything else must stay as it is. */
  readonly changes?: Partial<State>;
}

/** Changes the fake hosts of a new cluster of two nodes. The real host is then built to match the first node, or the arbiter. */
export type Given = (hosts: FakeHosts, node: FakeNode) => unknown;

export interface SharedCase<State> extends Expected<State> {
  readonly script: Script;
  readonly title: string;
  readonly nodeCount?: number;
  readonly given?: readonly Given[];
  /** Scripts that run first, and must succeed. */
  readonly earlier?: readonly Step[];
  readonly call: Step;
  /** How the service reads the output. */
  readonly reads?: (stdout: string) => unknown;
  /** Each call is made twice. By default, the second one gives the same answer and changes nothing. */
  readonly again?: Expected<State>;
  /** For an answer that feature tests inject with `before`: what makes a real host give it. */
  readonly injected?: (host: Sandbox) => unknown;
  /** Whether the host needs real NSS databases. */
  readonly nss?: boolean;
}

export type NodeCase = SharedCase<NodeState>;
export type ArbiterCase = SharedCase<ArbiterState>;

/** A reading script, whose output must give the same facts on both hosts. */
export interface ReadingCase {
  readonly script: Script;
  readonly title: string;
  readonly on: 'node' | 'arbiter';
  readonly args?: readonly string[];
  readonly given?: readonly Given[];
  readonly earlier?: readonly Step[];
  readonly reads: (sections: Sections) => unknown;
  /** Some of the facts, so that two failed readings cannot pass for agreement. */
  readonly facts: object;
}

export const call = (script: Script, args: readonly (string | number)[] = [], payload: Payload = {}): Call => ({
  script,
  args: args.map(String),
  payload,
});

type Details<State> = Omit<SharedCase<State>, 'script' | 'title' | 'call'> & { readonly call?: Step };

/** Cases of one script, by their titles. Each makes the usual call, unless it has its own. */
const casesOf =
  <State>() =>
  (usual: Step, cases: Readonly<Record<string, Details<State>>>): SharedCase<State>[] =>
    Object.entries(cases).map(([title, details]) => ({ script: usual.script, title, call: usual, ...details }));

export const onNode = casesOf<NodeState>();
export const onArbiter = casesOf<ArbiterState>();

/** The names of the databases that an earlier job has installed, and that this job has staged. */
export const OLD = 'nssdb.umpire-1';
export const NEW = 'nssdb.umpire-2';
export const LIVE = DatabaseDirectory.qdevice;
export const STAGE = `${LIVE}.umpire-2`;
export const QNETD_LIVE = DatabaseDirectory.qnetd;
export const QNETD_STAGE = `${QNETD_LIVE}.umpire-2`;
export const OWN_PORT = '5410';
export const CONFIG = '/etc/corosync/corosync.conf';

export const devicesRun: Given = ({ cluster }) => {
  for (const node of cluster.nodes) Object.assign(node, { runsDevice: true, startsAtBoot: true });
};
export const hasDatabase: Given = (_, node) => Object.assign(node, { hasCertificates: true, database: OLD });
export const deviceIsStopped: Given = (_, node) => Object.assign(node, { runsDevice: false, startsAtBoot: false });
export const nodeIsDown: Given = ({ cluster }) => cluster.down.add(2);
export const arbiterIsDown: Given = ({ cluster }) => (cluster.arbiterIsDown = true);
export const ONBOARDED = [hasDatabase, devicesRun];
export const DEGRADED = [...ONBOARDED, nodeIsDown];
