import type { QnetdCluster } from '../../../../corosync/tools/qnetd-tool.ts';
import type { QuorumStatus } from '../../../../corosync/tools/quorumtool.ts';
import type { ConnectedCluster } from './restart.ts';

/** A client of qnetd before the restart, which must be back afterwards. */
export interface NotedClient {
  readonly cluster: string;
  readonly nodeId: number;
  /** Whether qnetd acknowledged its vote. */
  readonly hadVote: boolean;
}

export const isConnected = (
  { cluster, nodeId }: { readonly cluster: string; readonly nodeId: number | null },
  clusters: readonly QnetdCluster[],
): boolean =>
  clusters.some(({ name, clients }) => name === cluster && clients.some((client) => client.nodeId === nodeId));

/** The nodes that could be checked, and that qnetd lists. */
export const connectedNodes = (
  connected: readonly ConnectedCluster[],
  clusters: readonly QnetdCluster[],
): { readonly id: string; readonly address: string; readonly clusterName: string }[] =>
  connected.flatMap(({ name: cluster, nodes }) =>
    (nodes ?? []).flatMap(({ id, address, found }) => {
      const nodeId = 'facts' in found && found.facts.quorum.kind === 'known' ? found.facts.quorum.value.nodeId : null;
      return isConnected({ cluster, nodeId }, clusters) ? [{ id, address, clusterName: cluster }] : [];
    }),
  );

export const notedClients = (clusters: readonly QnetdCluster[]): NotedClient[] =>
  clusters.flatMap(({ name, clients }) =>
    clients.map(({ nodeId, vote }) => ({
      cluster: name,
      nodeId,
      hadVote: vote?.sent === 'ack' || vote?.stands === 'ack',
    })),
  );

/** The clients that are not back, or that have lost their vote. */
export const missingClients = (noted: readonly NotedClient[], clusters: readonly QnetdCluster[]): NotedClient[] => {
  const now = new Map(notedClients(clusters).map((client) => [`${client.nodeId} ${client.cluster}`, client]));
  return noted.filter(({ cluster, nodeId, hadVote }) => {
    const found = now.get(`${nodeId} ${cluster}`);
    return !found || (hadVote && !found.hadVote);
  });
};

/**
 * Nodes that had a vote before, and on which corosync does not count the device's vote although qnetd acknowledges it. For a node that
 * cannot be checked, qnetd's word is enough.
 */
export const nodesWithoutVote = (
  noted: readonly NotedClient[],
  connected: readonly ConnectedCluster[],
): NotedClient[] =>
  noted.filter(({ cluster, nodeId, hadVote }) => {
    const own = viewsOf(cluster, connected).find((status) => status.nodeId === nodeId);
    return hadVote && own !== undefined && (own.device?.votes ?? 0) === 0;
  });

/**
 * Whether no node of its own cluster sees the client any more, for example because it is rebooting. It cannot reconnect to qnetd before it
 * is back.
 */
export const isLostToItsCluster = (
  { cluster, nodeId }: NotedClient,
  connected: readonly ConnectedCluster[],
): boolean => {
  const views = viewsOf(cluster, connected);
  return views.length > 0 && views.every(({ members }) => members.every((member) => member.nodeId !== nodeId));
};

/** The status of all nodes of a cluster that could be checked. */
const viewsOf = (cluster: string, connected: readonly ConnectedCluster[]): readonly QuorumStatus[] =>
  (connected.find(({ name }) => name === cluster)?.nodes ?? []).flatMap(({ found }) =>
    'facts' in found && found.facts.quorum.kind === 'known' ? [found.facts.quorum.value] : [],
  );

const COUNTS = /^Cluster |^ +Node ID |Membership node list:/;

/**
 * The lines of `corosync-qnetd-tool -l -v` that tell who is connected and which nodes each client sees. Must match `clients_digest` in
 * `src/corosync/scripts/qnetd-clients.sh`.
 * @returns the text whose SHA-256 the host compares
 */
export const clientLines = (printed: string): string =>
  printed
    .split('\n')
    .filter((line) => COUNTS.test(line))
    .map((line) => `${line}\n`)
    .join('');
