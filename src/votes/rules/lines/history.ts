import { hasElapsed } from '../../../kernel/clock-change.ts';
import { HOUR_MS, MINUTE_MS, type Instant } from '../../../kernel/time.ts';
import type { LineFigures } from './line.ts';
import type { QnetdClient } from '../../../corosync/tools/qnetd-tool.ts';
import type { TcpConnection } from '../../../corosync/tools/ss.ts';
import { isVerified, plainAddress } from '../addresses.ts';

/** The connection of one node at one moment. */
export interface Sample {
  /** Its address and port. */
  readonly peer: string;
  /** Changes when qnetd is restarted, and with the membership of the cluster. */
  readonly circumstances: string;
  readonly roundTripMs: number;
  readonly sent: number;
  readonly retransmitted: number;
}

/** What the arbiter says about one of its qnetds. */
export interface MeasuredQnetd {
  /** Any text that changes when it is restarted. */
  readonly started: string;
  readonly connections: ReadonlyMap<string, TcpConnection>;
}

/** Joining makes a new string. One that only refers to its parts would keep the whole output of ss in memory. */
const peerOf = (address: string, port: number): string => [plainAddress(address), port].join(' ');

export const byPeer = (connections: readonly TcpConnection[]): MeasuredQnetd['connections'] =>
  new Map(connections.map((connection) => [peerOf(connection.peerAddress, connection.peerPort), connection]));

/**
 * Joins qnetd's list to the kernel's. Behind an address translation, only the port tells the nodes apart.
 * @param clients those of the node's cluster
 * @returns null unless exactly one client has proven to be this node, and is still connected
 */
export const sampleOf = (nodeId: number, clients: readonly QnetdClient[], qnetd: MeasuredQnetd): Sample | null => {
  const [client, ...others] = clients.filter((one) => one.nodeId === nodeId);
  if (!client || others.length > 0 || !isVerified(client)) return null;
  const peer = peerOf(client.address, client.port);
  const connection = qnetd.connections.get(peer);
  if (!connection || connection.roundTripMs === null) return null;
  const { roundTripMs, sent, retransmitted } = connection;
  const circumstances = [qnetd.started, client.ringId.representative, client.ringId.sequence].join(' ');
  return { peer, circumstances, roundTripMs, sent, retransmitted };
};

/** The sums of ten minutes. Single samples would take ten times the memory. */
interface Period {
  readonly from: Instant;
  readonly samples: number;
  readonly roundTripsMs: number;
  readonly sent: number;
  readonly retransmitted: number;
  readonly reconnections: number;
}

/** What one process has measured of one node's line. */
export interface LineHistory {
  readonly begunAt: Instant;
  /** The last one in which the node was connected; null if something other than the line may have disturbed it since. */
  readonly last: Sample | null;
  /** Those that began in the last hour, oldest first. */
  readonly periods: readonly Period[];
}

const PERIOD_MS = 10 * MINUTE_MS;
const LEAST_SAMPLES = 3;
/** A quarter of an hour of heartbeats. The few retransmissions of one outage stay below the limit among so many. */
const LEAST_SENT = 100;

const NOTHING = { samples: 0, roundTripsMs: 0, sent: 0, retransmitted: 0, reconnections: 0 };
type Sums = typeof NOTHING;

const add = (one: Sums, other: Sums): Sums => ({
  samples: one.samples + other.samples,
  roundTripsMs: one.roundTripsMs + other.roundTripsMs,
  sent: one.sent + other.sent,
  retransmitted: one.retransmitted + other.retransmitted,
  reconnections: one.reconnections + other.reconnections,
});

/** The line is not to blame for a restart of qnetd, or a change of the membership, as after a reboot. */
const differenceOf = (last: Sample | null, sample: Sample): Partial<Sums> => {
  if (last === null || last.circumstances !== sample.circumstances) return {};
  const sent = sample.sent - last.sent;
  const retransmitted = sample.retransmitted - last.retransmitted;
  // A new connection may have the port of the old one, but its counters begin again.
  const isSame = last.peer === sample.peer && sent >= 0 && retransmitted >= 0;
  return isSame ? { sent, retransmitted } : { reconnections: 1 };
};

/**
 * @param sample null if the node is not connected, or that is unknown
 * @param isExcused whether something other than the line may have disturbed the connection since the last measurement
 */
export const withSample = (
  history: LineHistory | undefined,
  sample: Sample | null,
  isExcused: boolean,
  now: Instant,
): LineHistory => {
  const { begunAt = now, last = null, periods: all = [] } = history ?? {};
  const periods = all.filter(({ from }) => !hasElapsed(from, HOUR_MS, now));
  if (sample === null) return { begunAt, last: isExcused ? null : last, periods };
  const sums = { ...NOTHING, samples: 1, roundTripsMs: sample.roundTripMs };
  const news = { ...sums, ...differenceOf(isExcused ? null : last, sample) };
  const open = periods.find(({ from }) => !hasElapsed(from, PERIOD_MS, now));
  const period = { from: open?.from ?? now, ...add(open ?? NOTHING, news) };
  return { begunAt, last: sample, periods: [...periods.filter((one) => one !== open), period] };
};

/** @param stored stands in for what a process that was started less than an hour ago cannot know yet */
export const figuresOf = ({ begunAt, periods }: LineHistory, stored: LineFigures, now: Instant): LineFigures => {
  const { samples, roundTripsMs, sent, retransmitted, reconnections } = periods.reduce(add, NOTHING);
  const own: LineFigures = {
    roundTripMs: samples < LEAST_SAMPLES ? null : Math.round(roundTripsMs / samples),
    retransmittedPercent: sent < LEAST_SENT ? null : Math.min(100, Math.round((100 * retransmitted) / sent)),
    reconnections: samples < LEAST_SAMPLES ? null : reconnections,
  };
  if (hasElapsed(begunAt, HOUR_MS, now)) return own;
  return {
    roundTripMs: own.roundTripMs ?? stored.roundTripMs,
    retransmittedPercent: own.retransmittedPercent ?? stored.retransmittedPercent,
    reconnections: stored.reconnections === null ? own.reconnections : Math.max(stored.reconnections, reconnections),
  };
};
