import { sharing, type Declarations } from './declaration.ts';
import { describeDaemonDown, describeUnparsed, type ToolExit, type UnparsedOutput } from './tool-failures.ts';

type Counts = Record<'connectedClusters' | 'connectedClients' | 'listedClusters' | 'listedClients', number>;

const UNREADABLE = { message: (_subject: string, output: UnparsedOutput) => describeUnparsed(output) };
const DOWN = { message: (_subject: string, { detail }: ToolExit) => describeDaemonDown(detail) };

export const TOOLS = {
  ...sharing(
    { remedy: 'Run `corosync-quorumtool -s` as root on the node.' },
    { quorumtool_unreadable: UNREADABLE, quorumtool_down: DOWN },
  ),
  qnetd_unreadable: { ...UNREADABLE, remedy: 'Run `corosync-qnetd-tool -s -v` and `-l -v` on the arbiter.' },
  ...sharing(
    { remedy: 'Run `pvecm status` on the node, and fix what it reports.' },
    { pvecm_unreadable: UNREADABLE, pvecm_down: DOWN },
  ),
  corosync_out_of_reach: {
    message: () =>
      'corosync-quorumtool cannot reach corosync. Check that corosync runs, that "df /dev/shm" shows free space, and that the SSH user has permission to query it.',
    remedy:
      'Start corosync on the node. If it runs, make room in `/dev/shm`, or let the SSH user run `corosync-quorumtool` as root.',
  },
  qnetd_list_contradicts_status: {
    message: (_subject: string, { connectedClusters, connectedClients, listedClusters, listedClients }: Counts) =>
      `corosync-qnetd counts ${connectedClusters} clusters and ${connectedClients} clients, but lists ${listedClusters} clusters with ${listedClients} clients. If this lasts, a client uses a name that imitates other clusters, or the list is incomplete. Check the names of the connected clients.`,
    remedy:
      "The list of clusters does not match qnetd's own count. Try again. If it persists, a client's name is imitating lines of the list.",
  },
  qnetd_list_unconfirmed: {
    message: () =>
      'qnetd returned an empty list of clusters, and its status could not be read to confirm this. Check that qnetd answers.',
    remedy: 'qnetd listed no clusters, and its own count is unknown. Try again.',
  },
} satisfies Declarations;
