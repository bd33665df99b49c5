import { QNETD_PORT } from '../../../../src/corosync/qnetd/nss.ts';
import type { TcpConnection } from '../../../../src/corosync/tools/ss.ts';
import type { ToolOutput } from '../../../../src/kernel/tool-output.ts';
import { told } from '../facts/frames.ts';

/** As `tcp_stats_print` does, it leaves out the figures that are 0. */
export const printConnection = (connection: TcpConnection): string => {
  const { localPort, peerAddress, peerPort, roundTripMs, sent, retransmitted } = connection;
  const peer = peerAddress.includes(':') ? `[${peerAddress}]` : peerAddress;
  const figures = [
    'cubic wscale:7,7 rto:204',
    roundTripMs && `rtt:${roundTripMs}/0.5`,
    'mss:1448 cwnd:10',
    sent && `data_segs_out:${sent}`,
    retransmitted && `retrans:0/${retransmitted}`,
    'minrtt:0.02',
  ];
  return `0      0      10.77.0.2:${localPort} ${peer}:${peerPort}\n\t ${figures.filter(Boolean).join(' ')}\n`;
};

/**
 * The sections of `look-lines.sh`.
 * @param lists what each instance lists, by its key
 * @param changeOf what differs from a good line, by the position of the client in its list
 */
export const linesOf = (
  lists: Readonly<Record<string, string>>,
  changeOf: (position: number) => Partial<TcpConnection> = () => ({}),
): Record<string, ToolOutput> => {
  const connections = Object.entries(lists).flatMap(([key, list]) =>
    [...list.matchAll(/Client address:\t+(.+):(\d+)\n/g)].map(([, peerAddress = '', peerPort], position) => {
      const ends = { localPort: key === 'stock' ? QNETD_PORT : Number(key), peerAddress, peerPort: Number(peerPort) };
      return printConnection({ ...ends, roundTripMs: 12, sent: 10, retransmitted: 0, ...changeOf(position) });
    }),
  );
  const started = Object.keys(lists).map((key) => [`started.${key}`, told('2026-11-22 09:00:00.0 +0000\n')] as const);
  return { connections: told(connections.join('')), ...Object.fromEntries(started) };
};
