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
