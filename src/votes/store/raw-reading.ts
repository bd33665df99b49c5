import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { cleanDeparturesIn } from '../../corosync/tools/departures.ts';
import { lastAttemptIn } from '../../corosync/tools/device-attempt.ts';
import { holdIn } from '../../corosync/tools/device-hold.ts';
import { hasDeviceModel } from '../../corosync/tools/device-model.ts';
import { uptimeIn } from '../../corosync/tools/journal.ts';
import { qdeviceTool } from '../../corosync/tools/qdevice-tool.ts';
import { qnetdListTool, qnetdStatusTool } from '../../corosync/tools/qnetd-tool.ts';
import type { ToolReading } from '../../corosync/tools/tool.ts';
import { quorumtool, type QuorumStatus } from '../../corosync/tools/quorumtool.ts';
import { withoutTimestamps } from '../../corosync/tools/timestamps.ts';
import { versionExitIn } from '../../corosync/tools/version-exit.ts';
import type { ToolOutput } from '../../kernel/tool-output.ts';
import { deviceWaitIn, mayBeOutdated } from '../../corosync/facts/device-wait.ts';
import { forcedVotesOf } from '../../corosync/facts/forced-votes.ts';
import { haMaintenanceIn, haPauseIn } from '../../corosync/facts/ha-pause.ts';
import { obstacleIn } from '../../corosync/facts/obstacle.ts';
import { routerGuestsOf } from '../../corosync/facts/guests.ts';
import { isPveClusterStopped } from '../../corosync/facts/pve-cluster.ts';
import { stateFaultIn } from '../../corosync/facts/state-fault.ts';
import { systemStateIn } from '../../corosync/facts/system-state.ts';
import { answer, section, type Sections } from '../../corosync/facts/sections.ts';
import { error, type Finding } from '../../kernel/finding.ts';
import type { ArbiterViewContent } from '../rules/instance-state.ts';
import type { NodeDetails, Excess, NodeView } from '../rules/views.ts';
import { MINUTE_MS, SECOND_MS } from '../../kernel/time.ts';
import { sha256 } from '../../platform/crypto/digest.ts';

/** The unparsed output of each tool by section, or why there is none. It is stored as JSON and can be parsed again by newer parsers. */
export type RawReading =
  | {
      readonly tools: Readonly<Record<string, ToolOutput>>;
      readonly report?: ReportMark;
      /** An arbiter's clock minus the service's; missing if they nearly agree. */
      readonly clockOffsetMs?: number;
      readonly excess?: Excess;
    }
  | { readonly unreachable: Finding };

/** What an agent adds to its report. */
export interface ReportMark {
  readonly sequence: number;
  /** The node's clock when it sent the report minus the service's clock when the report arrived. */
  readonly clockOffsetMs: number;
}

/** A new row is stored when the clock difference exceeds this, and again each time it doubles. */
const CLOCK_STEP_MS = 30 * SECOND_MS;

/**
 * The rough size of a clock difference, on a logarithmic scale. A delayed report looks like a slow clock: on a linear scale an overloaded
 * service would see a change in every report and fall further behind.
 */
const clockSteps = (offsetMs: number): number =>
  Math.sign(offsetMs) * Math.max(0, Math.floor(Math.log2(Math.abs(offsetMs) / CLOCK_STEP_MS)) + 1);

/** The result of reading a node, without the node's identity and the time. */
export type NodeViewContent =
  | Omit<Extract<NodeView, { readonly quorum: unknown }>, 'id' | 'address' | 'at' | 'source'>
  | Omit<Extract<NodeView, { readonly unreachable: unknown }>, 'id' | 'address' | 'at' | 'source'>;

/** The output of a qnetd with 2,000 clusters is 1.7 MB, and is stored each time one of them changes. Deflated, it takes a sixteenth. */
const DEFLATED_FROM = 64 * 1024;
/** JSON never begins like this. */
const DEFLATED = 'deflated:';

/** The form in which a reading is stored. @param deflatedFrom in bytes */
export const textOf = (raw: RawReading, deflatedFrom = DEFLATED_FROM): string => {
  const text = JSON.stringify(raw);
  return Buffer.byteLength(text) < deflatedFrom
    ? text
    : DEFLATED + deflateRawSync(text, { level: 1 }).toString('base64');
};

export const rawOf = (text: string): RawReading => {
  const isDeflated = text.startsWith(DEFLATED);
  const json = isDeflated ? inflateRawSync(Buffer.from(text.slice(DEFLATED.length), 'base64')).toString() : text;
  return JSON.parse(json) as RawReading;
};

/** Readings have the same digest if they differ only in the times that the tools print and in small clock differences. */
export const digestOf = (raw: RawReading): string => {
  if ('unreachable' in raw) return sha256(JSON.stringify(raw.unreachable));
  const parts = Object.entries(raw.tools).map(([name, { exitCode, stdout, stderr }]) => {
    const text = withoutTimestamps(stdout);
    return `${name} ${exitCode} ${text.length} ${stderr.length}\n${text}${stderr}`;
  });
  const clock = `clock ${clockSteps(raw.report?.clockOffsetMs ?? raw.clockOffsetMs ?? 0)}`;
  return sha256([...parts, clock, raw.excess ?? ''].join(''));
};

/** The uptime is not stored, because a reading would then never repeat. Only whether the node has just booted is. */
export const withoutUptime = ({ boot, ...tools }: Readonly<Record<string, ToolOutput>>): Record<string, ToolOutput> => {
  const isNew = 'versionExit' in tools && (uptimeIn(boot?.stdout ?? '')?.uptimeMs ?? Infinity) < MINUTE_MS;
  return isNew ? { ...tools, justBooted: { exitCode: 0, stdout: '', stderr: '' } } : tools;
};

/** `version_exit` ends with 1 if systemd runs corosync or is starting it. After a boot, corosync may still wait for other units. */
const isCorosyncStarting = (sections: Sections): boolean =>
  sections.get('versionExit')?.exitCode === 1 || sections.has('justBooted');

/** A detail that is not read does not compile. */
type EveryDetail = { readonly [Name in keyof Required<NodeDetails>]: NodeDetails[Name] };

const detailsIn = (sections: Sections, quorum: ToolReading<QuorumStatus>): EveryDetail => {
  const versionExit = versionExitIn(section(sections, 'versionExit')) ?? undefined;
  const haMaintenance = haMaintenanceIn(sections);
  return {
    forcedVotes: forcedVotesOf(sections, quorum) ?? undefined,
    versionExit,
    isPveClusterStopped: isPveClusterStopped(sections) || undefined,
    obstacle: obstacleIn(sections) ?? undefined,
    stateFault: stateFaultIn(sections),
    wait: deviceWaitIn(sections) ?? undefined,
    mayBeOutdated: mayBeOutdated(sections) || undefined,
    haPause: haPauseIn(sections) ?? undefined,
    haMaintenance: haMaintenance.length > 0 ? haMaintenance : undefined,
    systemState: systemStateIn(sections),
    lastAttempt: lastAttemptIn(section(sections, 'rejected'), section(sections, 'handshake')) ?? undefined,
    departures: cleanDeparturesIn(section(sections, 'membershipLog')) ?? undefined,
    // The script asks this only of a corosync that has not lasted.
    isCorosyncNew: sections.has('versionExit') || undefined,
    isCorosyncStarting: (!versionExit && isCorosyncStarting(sections)) || undefined,
  };
};

/** @param subject the node's address, for findings */
export const parseNodeReading = (raw: RawReading, subject: string): NodeViewContent => {
  if ('unreachable' in raw) return { unreachable: raw.unreachable };
  const sections = new Map(Object.entries(raw.tools));
  const addresses = answer(sections, 'ownAddresses')?.split(/\s+/) ?? [];
  const isConfigured = hasDeviceModel(section(sections, 'deviceModel'));
  const hold = holdIn(section(sections, 'hold'));
  const quorum = quorumtool.parse(section(sections, 'quorum'), subject);
  const routers = routerGuestsOf(sections) ?? [];
  return {
    quorum,
    device: qdeviceTool.parse(section(sections, 'device'), subject),
    ...(isConfigured === null ? {} : { deviceIsConfigured: isConfigured }),
    ...(hold === null ? {} : { hold }),
    details: detailsIn(sections, quorum),
    ...(routers.length > 0 ? { routers } : {}),
    ...(addresses.length > 0 ? { addresses } : {}),
    ...(raw.excess ? { excess: raw.excess } : {}),
    ...(raw.report ? { clockOffsetMs: raw.report.clockOffsetMs } : {}),
  };
};

const ARBITER = 'arbiter';

/** Adds the error with which a qnetd that is down has failed to start. */
const withFailure = <T>(reading: ToolReading<T>, sections: Sections): ToolReading<T> => {
  const failure = /^[ -~]{1,200}/.exec(answer(sections, 'failure') ?? '')?.[0];
  if (reading.kind !== 'down' || !failure) return reading;
  return { ...reading, finding: error('qnetd_down', ARBITER, { reason: reading.finding.code, failure }) };
};

export const parseArbiterReading = (raw: RawReading): ArbiterViewContent => {
  if ('unreachable' in raw)
    return { reading: { kind: 'unknown', finding: raw.unreachable }, unreachable: raw.unreachable };
  const sections = new Map(Object.entries(raw.tools));
  const started = /^\d{1,11}$/.exec(answer(sections, 'started') ?? '')?.[0];
  return {
    ...(started && { startedAt: Number(started) * SECOND_MS - (raw.clockOffsetMs ?? 0) }),
    reading: qnetdListTool.parse(section(sections, 'clients'), ARBITER),
    status: withFailure(qnetdStatusTool.parse(section(sections, 'status'), ARBITER), sections),
    ...(sections.has('outdated') ? { isOutdated: true } : {}),
    ...(sections.has('redirectMissing') ? { isRedirectMissing: true } : {}),
    ...(raw.clockOffsetMs ? { clockOffsetMs: raw.clockOffsetMs } : {}),
  };
};
