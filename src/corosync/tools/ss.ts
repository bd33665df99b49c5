import { ipAddress } from '../../kernel/ip-address.ts';
import type { ToolOutput } from '../../kernel/tool-output.ts';
import { LineReader, Unreadable } from './line-reader.ts';
import { port, u32, type Printed } from './printed-values.ts';

/** An established TCP connection. The counters begin with the connection. */
export interface TcpConnection {
  readonly localPort: number;
  readonly peerAddress: string;
  readonly peerPort: number;
  /** The kernel's smoothed value; null before it has one. */
  readonly roundTripMs: number | null;
  /** Segments with data, including those that were sent again. */
  readonly sent: number;
  readonly retransmitted: number;
}

type Ends = Pick<TcpConnection, 'localPort' | 'peerAddress' | 'peerPort'>;
type Figures = Omit<TcpConnection, keyof Ends>;

/** A connection takes up to 800 characters, so this is enough for 20,000. */
export const CONNECTIONS_LIMIT = 16 * 1024 * 1024;
const LINE = /^[\t -~]{1,2000}$/;

/** `10.0.0.1:22` or `[::1]:22` (`inet_addr_print`). */
const ENDPOINT = /^(?:([0-9.]+)|\[([0-9a-f:.]+)\]):([0-9]+)$/;

/** Only the local end may have one: `[fe80::1]%eth0:22` (`inet_stats_print`). */
const INTERFACE = /%[^:]+(?=:[0-9]+$)/;
/** inet_ntop prints none. */
const LEADING_ZERO = /\b0[0-9a-f]/;

const endpoint: Printed<{ readonly address: string; readonly port: number }> = (text) => {
  const [, four, six, digits = ''] = ENDPOINT.exec(text) ?? [];
  const address = four ?? six ?? '';
  const number = port(digits);
  const isAddress = ipAddress(address) !== null && !LEADING_ZERO.test(address);
  return isAddress && number !== undefined ? { address, port: number } : undefined;
};

/** Columns are padded to the widest of their values. */
const wordsIn = (line: string): string[] => (LINE.test(line) ? line.split(' ').filter((word) => word !== '') : []);

/** Both queues and both ends. With a filter for one state, ss leaves out the column of states. */
const ends: Printed<Ends> = (line) => {
  const [received = '', unsent = '', from = '', to = '', ...rest] = wordsIn(line);
  const local = endpoint(from.replace(INTERFACE, ''));
  const peer = endpoint(to);
  if (!local || !peer || u32(received) === undefined || u32(unsent) === undefined || rest.length > 0) return undefined;
  return { localPort: local.port, peerAddress: peer.address, peerPort: peer.port };
};

/** `%g` of a 32-bit number of microseconds divided by 1000. */
const duration: Printed<number> = (text) =>
  /^(?:(?:0|[1-9][0-9]{0,5})(?:\.[0-9]{1,3})?|[1-4](?:\.[0-9]{1,5})?e\+06)$/.test(text) ? Number(text) : undefined;

/** One half of `a/b`. */
const halfOf =
  (index: 0 | 1, value: Printed<number>): Printed<number> =>
  (text) => {
    const halves = text.split('/').map(value);
    return halves.length === 2 && !halves.includes(undefined) ? halves[index] : undefined;
  };

/** @returns null if it is missing, as every figure is while it is 0 */
const figure = (words: readonly string[], label: string, value: Printed<number>): number | null | undefined => {
  const [word, ...others] = words.filter((one) => one.startsWith(label));
  if (word === undefined) return null;
  return others.length === 0 ? value(word.slice(label.length)) : undefined;
};

/** `tcp_stats_print`. Each version of iproute2 adds figures, so those that are not needed are skipped. */
const figures: Printed<Figures> = (line) => {
  const [indent, ...words] = wordsIn(line);
  const roundTripMs = figure(words, 'rtt:', halfOf(0, duration));
  const sent = figure(words, 'data_segs_out:', u32);
  // The first half counts only the segments that are under way.
  const retransmitted = figure(words, 'retrans:', halfOf(1, u32));
  if (indent !== '\t' || roundTripMs === undefined || sent === undefined || retransmitted === undefined)
    return undefined;
  return { roundTripMs, sent: sent ?? 0, retransmitted: retransmitted ?? 0 };
};

/**
 * Parses `ss -tinH state established`, which prints two lines for each connection (`inet_show_sock` in misc/ss.c of iproute2).
 * @returns null unless every line is understood
 */
export const readConnections = ({ exitCode, stdout }: ToolOutput): readonly TcpConnection[] | null => {
  if (exitCode !== 0 || stdout.length > CONNECTIONS_LIMIT) return null;
  try {
    const lines = new LineReader(stdout);
    const connections: TcpConnection[] = [];
    while (lines.peek() !== null)
      connections.push({ ...lines.line('a connection', ends), ...lines.line('its figures', figures) });
    return connections;
  } catch (fault) {
    if (fault instanceof Unreadable) return null;
    throw fault;
  }
};
