import type { Finding } from '../../kernel/finding.ts';
import type { ClusterName, NodeId } from '../../kernel/names.ts';
import type { Instant, Period } from '../../kernel/time.ts';
import type { Guest } from '../../corosync/facts/guests.ts';
import type { Hold } from '../../corosync/tools/device-hold.ts';
import type { QdeviceStatus } from '../../corosync/tools/qdevice-tool.ts';
import type { QnetdCluster, QnetdStatus } from '../../corosync/tools/qnetd-tool.ts';
import type { QuorumStatus } from '../../corosync/tools/quorumtool.ts';
import type { ToolReading } from '../../corosync/tools/tool.ts';
import type { FirewallTrace } from '../../inventory/clusters/rules/firewall-trace.ts';
import type { ConnectingNode, PortFirewall } from './firewall/port-firewall.ts';
import type { Device } from './arithmetic.ts';
import type { ForcedVotes } from '../../corosync/facts/forced-votes.ts';
import type { HaPause } from '../../corosync/facts/ha-pause.ts';
import type { SystemState } from '../../corosync/facts/system-state.ts';
import type { DeviceWait } from '../../kernel/findings/device-wait.ts';
import type { StateFault } from '../../kernel/findings/state-directory.ts';
import type { Obstacle } from '../../corosync/facts/obstacle.ts';
import type { CleanDepartures } from '../../corosync/tools/departures.ts';
import type { LastAttempt } from '../../corosync/tools/device-attempt.ts';
import type { VersionExit } from '../../corosync/tools/version-exit.ts';

export interface InventoryNode {
  /** The id in the database. Two nodes may share an address and differ only in the port. */
  readonly id: string;
  /** null until the node has first been read. */
  readonly nodeId: NodeId | null;
  readonly address: string;
  /** Whether it is reached through a jump host or a tunnel. */
  readonly isRouted?: boolean;
  /** The address from which its device last connected; missing if that is the registered one, or unknown. */
  readonly wayIn?: string;
  /** `nodelist.node.name`; if missing, the address is used. */
  readonly name?: string;
}

/** A node of a cluster whose qnetd has a firewall. */
export interface FirewalledNode extends ConnectingNode {
  readonly id: string;
  readonly trace: FirewallTrace | null;
}

/** The cluster as it is registered. */
export interface Inventory {
  readonly clusterName: ClusterName;
  readonly nodes: readonly InventoryNode[];
  /** The device that the cluster should have; null until it is onboarded. */
  readonly device: Device | null;
  /** The cluster is not onboarded, and `device` is the one that another tool gave it. */
  readonly isForeign?: boolean;
  /** Only known while a device is stopped, or the arbiter does not list the cluster. */
  readonly qnetd?: RecordedQnetd;
  /** The qnetds on former hosts of its arbiter at which the cluster was left behind. */
  readonly formerQnetds?: readonly FormerQnetd[];
  /** The qnetds besides the recorded one between which a move is open, or was given up. */
  readonly otherQnetds?: readonly OtherQnetd[];
  /** The systemd unit of its qnetd; missing while that runs. */
  readonly unit?: string;
  /** What to call the cluster in a command; by default its name, which another customer's cluster may have too. */
  readonly path?: string;
  /** A job is running on it, or is frozen. */
  readonly hasJob?: boolean;
  /** Missing if the port of its qnetd has none, or nothing suggests that it matters. */
  readonly firewall?: PortFirewall & { readonly nodes: readonly FirewalledNode[] };
}

/** What the nodes may dial to reach the qnetd on record. */
export interface RecordedQnetd {
  readonly host: string;
  /** The one that they should dial. */
  readonly port: number;
  readonly ports: readonly number[];
}

export interface FormerQnetd {
  readonly address: string;
  readonly unit: string;
}

export interface OtherQnetd extends FormerQnetd {
  readonly port: number;
}

interface Timed {
  readonly at: Instant;
  /** The time throughout which the source is proven to have shown this. After a single reading the period is empty. */
  readonly unchanged?: Period;
}

/** The result of reading an arbiter. */
export interface ArbiterView extends Timed {
  /** `corosync-qnetd-tool -l -v` */
  readonly reading: ToolReading<readonly QnetdCluster[]>;
  /** `corosync-qnetd-tool -s -v` */
  readonly status?: ToolReading<QnetdStatus>;
  /** Its clock minus the service's; missing if they nearly agree. */
  readonly clockOffsetMs?: number;
}

/** How a node prints too much: in a single reading, or by changing its readings too often. */
export type Excess = 'size' | 'rate';

/** What a reading shows besides the votes. The reports of agents have none of it. */
export interface NodeDetails {
  /** Missing if the votes are as configured. */
  readonly forcedVotes?: ForcedVotes;
  /** Set if corosync has exited because the node missed a change of corosync.conf. */
  readonly versionExit?: VersionExit;
  readonly obstacle?: Obstacle;
  /** Missing if corosync can store its ring id. */
  readonly stateFault?: StateFault;
  readonly wait?: DeviceWait;
  /** It has stopped waiting for nodes that may have newer data. */
  readonly mayBeOutdated?: boolean;
  /** Missing if it runs, and on nodes without Proxmox VE. */
  readonly isPveClusterStopped?: boolean;
  /** Missing while HA would recover every guest, and on nodes without Proxmox VE. */
  readonly haPause?: HaPause;
  /** The names of the nodes in HA's maintenance mode; missing if there is none. */
  readonly haMaintenance?: readonly string[];
  /** Missing once it has booted, until it begins to shut down. */
  readonly systemState?: SystemState;
  /** Only read if the device is not connected, or does not answer. */
  readonly lastAttempt?: LastAttempt;
  /** Only read while a node is absent. */
  readonly departures?: CleanDepartures;
  /** Its corosync has not run for 20 seconds. */
  readonly isCorosyncNew?: boolean;
  /** Its corosync is new, and has neither been stopped nor failed. */
  readonly isCorosyncStarting?: boolean;
}

/** The result of reading a node. */
export type NodeView = Timed & {
  /** The `id` of the registered node. */
  readonly id: string;
  readonly address: string;
  /** `push`: reported by the agent; `node` (the default): read by the service. */
  readonly source?: 'node' | 'push';
  /** For reports only: how far the node's clock was ahead of the service's. For information; `at` is the time of receipt. */
  readonly clockOffsetMs?: number;
  /** The last known addresses of the node. Missing if they were never read. */
  readonly addresses?: readonly string[];
} & (
    | {
        readonly quorum: ToolReading<QuorumStatus>;
        readonly device: ToolReading<QdeviceStatus>;
        /** Whether the running configuration has a quorum device. Only read if no device daemon runs. */
        readonly deviceIsConfigured?: boolean;
        /** Missing if the device is not held, and in the reports of agents that are too old to tell. */
        readonly hold?: Hold;
        readonly details?: NodeDetails;
        /** The guests of the cluster through which the node reaches the arbiter; missing if none is known. */
        readonly routers?: readonly Guest[];
        /** Set if the node has lately printed more than is stored. */
        readonly excess?: Excess;
      }
    | { readonly unreachable: Finding }
  );

/** The maximum age of a fresh view, in milliseconds. */
export interface FreshnessLimits {
  readonly arbiterFreshMs: number;
  readonly nodeFreshMs: number;
}

/** All views of one cluster at one moment. */
export interface ClusterViews {
  readonly inventory: Inventory;
  readonly arbiter: ArbiterView | null;
  /** In any order. The newest view of each node counts, but reports from agents can only make the state worse (see `pushes.ts`). Views of unregistered nodes are ignored. */
  readonly nodes: readonly NodeView[];
  /** Now. */
  readonly at: Instant;
  readonly limits: FreshnessLimits;
}

/** Milliseconds since the view was taken; never negative. */
export const ageMs = (view: { readonly at: Instant }, now: Instant): number => Math.max(0, now - view.at);

/** A view from far in the future does not count either, because then some clock is wrong. */
export const isFresh = (view: { readonly at: Instant }, now: Instant, limitMs: number): boolean =>
  Math.abs(now - view.at) <= limitMs;

/** The clusters in qnetd's list; none if it could not be read. */
export const clustersIn = (reading: ArbiterView['reading'] | undefined): readonly QnetdCluster[] =>
  reading?.kind === 'known' ? reading.value : [];
