import { readClusters, type QnetdCluster } from './qnetd-list.ts';
import { readStatus, type QnetdStatus } from './qnetd-status.ts';
import { cannotConnect, strictTool, type OutputLimit } from './strict-tool.ts';
import type { Tool } from './tool.ts';

export type { QnetdClient, QnetdCluster } from './qnetd-list.ts';
export type { QnetdStatus } from './qnetd-status.ts';
export type { Algorithm, TieBreaker, Vote } from './qnetd-words.ts';

/** Exit codes: 0 success, 1 usage, 2 internal error, 3 no connection, 4 qnetd returned an error (qdevices/corosync-qnetd-tool.c). */
const QNETD = {
  code: 'qnetd',
  daemon: 'corosync-qnetd',
  hungCode: 'qnetd_hung',
  saysDown: cannotConnect("Can't connect to qnetd socket (is QNetd running?)"),
  exitCodes: [0],
} as const;

/**
 * The status of qnetd (`qnetd_ipc_cmd_status`). Connected clients are all TCP connections, including those that never named a cluster.
 * "(client certificate required)" after "Supported" gives no protection, because clients without TLS are served without a certificate
 * (`qnetd_client_msg_received_check_tls`).
 */
export const qnetdStatusTool: Tool<QnetdStatus> = strictTool({
  ...QNETD,
  command: ['corosync-qnetd-tool', '-s', '-v'],
  read: readStatus,
});

/**
 * qnetd prints up to 14 lines and 1000 characters for each client, and has at most 4096 clients (`changes/rules/gates/capacity.ts`). Parsing a
 * list of 2048 clusters with two nodes takes 100 ms.
 */
export const LIST_OUTPUT_LIMIT: OutputLimit = { characters: 4 * 1024 * 1024, lines: 60_000 };

/**
 * The clusters connected to qnetd, with the vote of each node. See `readClusters` for how far their names can be trusted.
 *
 * An empty output means that no cluster is connected, or that qnetd closed the connection without an answer, as it does on the eleventh
 * connection to its socket. The exit code is 0 in both cases (`read_ipc_reply`, `unix_socket_ipc_accept`), so compare the list with the status:
 * `listContradictsStatus`.
 */
export const qnetdListTool: Tool<readonly QnetdCluster[]> = strictTool({
  ...QNETD,
  command: ['corosync-qnetd-tool', '-l', '-v'],
  most: LIST_OUTPUT_LIMIT,
  read: readClusters,
});
