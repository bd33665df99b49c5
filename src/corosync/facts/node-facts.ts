import type { RunningNode } from '../conf/read-nodes.ts';
import type { RunningSettings } from '../conf/running-settings.ts';
import { qdeviceTool, type QdeviceStatus } from '../tools/qdevice-tool.ts';
import { quorumtool, type QuorumStatus } from '../tools/quorumtool.ts';
import type { ToolReading } from '../tools/tool.ts';
import { versionExitIn, type VersionExit } from '../tools/version-exit.ts';
import { sbdDisk, sbdFacts, sbdSetup, type SbdDisk, type SbdFacts, type SbdSetup } from '../sbd/sbd-facts.ts';
import type { Instant } from '../../kernel/time.ts';
import type { DeviceWait } from '../../kernel/findings/device-wait.ts';
import { parseJson } from '../../kernel/json.ts';
import { deviceWaitIn } from './device-wait.ts';
import { forcedVotesOf, type ForcedVotes } from './forced-votes.ts';
import { guestsOf, routerGuestsOf, type Guest } from './guests.ts';
import { clockIn, hostFacts, type HostFacts } from './host-facts.ts';
import { isPveClusterStopped } from './pve-cluster.ts';
import { runningNodesOf, runningSettingsOf } from './running-nodes.ts';
import { answer, base64Answer, listing, section, type Sections } from './sections.ts';
import { supportState, type SupportState } from './support-state.ts';

/** What the service must know about a node before it changes it. */
export interface NodeFacts extends HostFacts {
  /** corosync.conf in base64, so that every byte is preserved; null if it could not be read. */
  readonly config: string | null;
  /** The `totem.config_version` of the running corosync; null if unknown. */
  readonly runningVersion: string | null;
  /** Set if corosync has exited because the node missed a change of corosync.conf. */
  readonly versionExit?: VersionExit;
  /** The name under which corosync runs, which only a restart changes; null if unknown. */
  readonly runningName: string | null;
  /** The nodelist of the running corosync; empty if unknown. */
  readonly runningNodes: readonly RunningNode[];
  /** Missing if unknown. */
  readonly runningSettings?: RunningSettings;
  /** The guests of the whole Proxmox VE cluster; null if they could not be read. */
  readonly guests: readonly Guest[] | null;
  /** Those of them through which this node reaches the arbiter; missing if that is not known. */
  readonly routers?: readonly Guest[];
  readonly quorum: ToolReading<QuorumStatus>;
  readonly forcedVotes?: ForcedVotes;
  readonly device: ToolReading<QdeviceStatus>;
  readonly wait?: DeviceWait;
  /** Which of the relevant files exist. */
  readonly files: readonly string[];
  /** What exists at the path of qdevice's NSS database: nothing, a directory, a database, or a link to one created by this service. */
  readonly database: string;
  /** Whether it has the tools to test a certificate against qnetd without the device. */
  readonly canTry: boolean;
  /** null if that could not be read. */
  readonly support: SupportState | null;
  /** null if no sbd can reset the node when it loses quorum. */
  readonly sbd: SbdFacts | null;
  readonly sbdDisk: SbdDisk | null;
  readonly sbdSetup: SbdSetup | null;
  readonly ha: HaState | null;
  /** Proxmox VE's master copy of corosync.conf; null if the node does not run Proxmox VE. */
  readonly pve: { readonly config: string | null; readonly writable: boolean; readonly isStopped: boolean } | null;
}

export const nodeFacts = (sections: Sections, askedAt: Instant, subject: string): NodeFacts => ({
  ...hostFacts(sections, askedAt, { quorum: 'corosync', runningVersion: 'corosync', device: 'qdevice' }),
  config: base64Answer(sections, 'config'),
  runningVersion: runningVersionOf(answer(sections, 'runningVersion')),
  versionExit: versionExitIn(section(sections, 'versionExit')) ?? undefined,
  runningName: runningNameOf(answer(sections, 'runningVersion')),
  runningNodes: runningNodesOf(listing(sections, 'runningVersion')),
  runningSettings: runningSettingsOf(answer(sections, 'cmap')) ?? undefined,
  guests: guestsOf(sections),
  routers: routerGuestsOf(sections) ?? undefined,
  quorum: quorumtool.parse(section(sections, 'quorum'), subject),
  forcedVotes: forcedVotesOf(sections, quorumtool.parse(section(sections, 'quorum'), subject)),
  device: qdeviceTool.parse(section(sections, 'device'), subject),
  wait: deviceWaitIn(sections),
  files: answer(sections, 'files') === null ? [] : listing(sections, 'files').split('\n').filter(Boolean),
  database: answer(sections, 'database') ?? 'unknown',
  canTry: section(sections, 'means').exitCode === 0,
  support: supportState(sections),
  sbd: sbdFacts(sections),
  sbdDisk: sbdDisk(sections),
  sbdSetup: sbdSetup(sections),
  ha: haState(sections),
  pve: sections.has('pveConfig')
    ? {
        config: answer(sections, 'pveConfig'),
        writable: section(sections, 'pveWritable').exitCode === 0,
        isStopped: isPveClusterStopped(sections),
      }
    : null,
});

/** `totem.config_version (u64) = 3`, followed only by other keys. A corosync that reports its name but no version runs a file without one, which counts as 0. */
export const runningVersionOf = (text: string | null): string | null =>
  /^totem\.config_version \(\w+\) = (\d+)$(?!\n(?!totem\.|nodelist\.))/m.exec(text ?? '')?.[1] ??
  (runningNameOf(text) === null || text?.includes('totem.config_version') ? null : '0');

export const runningNameOf = (text: string | null): string | null =>
  /^totem\.cluster_name \(str\) = (.+)$/m.exec(text ?? '')?.[1] ?? null;

/** Proxmox VE's HA manager while it holds watchdogs, or might. It is `always-armed` before pve-ha-manager 5.1.3, which cannot disarm. */
export type HaState = 'armed' | 'always-armed' | 'disarmed' | 'unreadable';

type Status = Readonly<Record<string, unknown>>;

/** A running manager writes its status every 10 s. After 60 s without that, its watchdog has been closed or has reset the node. */
const SILENT_S = 90;

const FIRST_TO_DISARM = '5.1.3';

/** An empty file counts as an empty object (`json_reader` in PVE::HA::Config). @returns null if it cannot be read */
export const statusOf = (text: string | null): Status | null => {
  const status: unknown = text === null ? null : parseJson(text || '{}');
  return typeof status === 'object' && status !== null && !Array.isArray(status) ? (status as Status) : null;
};

const isRunning = ({ timestamp }: Status, nowS: number): boolean =>
  typeof timestamp === 'number' ? nowS - timestamp <= SILENT_S : timestamp !== undefined;

const canDisarm = (sections: Sections): boolean => {
  const [, version = FIRST_TO_DISARM] =
    /^pve-ha-manager \S+ (\d[\d.-]*)/.exec(answer(sections, 'haPackage') ?? '') ?? [];
  return version.localeCompare(FIRST_TO_DISARM, 'en', { numeric: true }) >= 0;
};

/**
 * Reads `manager_status` and the node's `lrm_status`, and decides like PVE::API2::HA::Status: the cluster's manager holds a watchdog while
 * it runs, a node's manager while it has its lock.
 * @returns null if this is not Proxmox VE, or HA is idle
 */
export const haState = (sections: Sections): HaState | null => {
  if (!sections.has('haManager')) return null;
  const manager = statusOf(answer(sections, 'haManager'));
  const node = statusOf(answer(sections, 'haNode'));
  if (manager === null) return 'unreadable';
  if (manager['disarm']) return 'disarmed';
  // If the clock cannot be read, nothing counts as old.
  const nowS = (clockIn(sections) ?? 0) / 1_000;
  const hasLock =
    node !== null && (node['state'] === 'active' || node['state'] === 'maintenance') && isRunning(node, nowS);
  if (isRunning(manager, nowS) || hasLock) return canDisarm(sections) ? 'armed' : 'always-armed';
  return node === null ? 'unreadable' : null;
};
