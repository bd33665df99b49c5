import type { Output } from '../../lab/command.ts';
import { output } from './machine.ts';
import type { Client, Qnetd } from './qnetd.ts';

const NO_QNETD = "corosync-qnetd-tool: Can't connect to qnetd socket (is QNetd running?): No such file or directory";

/** The last answer, and in brackets the vote that stands. */
const voteOf = ({ ring, answered, hasVote }: Client): string => {
  const standing = answered === null ? '' : ` (${hasVote ? 'ACK' : 'NACK'})`;
  return `${answered === ring ? 'No change' : 'Wait for reply'}${standing}`;
};

const clientText = (client: Client): string => `    Node ID ${client.node.id}:
        Client address:\t\t::ffff:${client.address}:${client.port}
        HB interval:\t\t8000ms
        Configuration version:\t3
        Configured node list:\t1, 2
        Ring ID:\t\t${client.ring.id}
        Membership node list:\t${client.ring.members.join(', ')}
        Heuristics:\t\tUndefined (membership: Undefined, regular: Undefined)
        TLS active:\t\tYes (client certificate verified)
        Vote:\t\t\t${voteOf(client)}
`;

/** `corosync-qnetd-tool -s` */
export const printStatus = ({ since, port, clients, connections }: Qnetd): Output => {
  if (since === null) return output('', 3, NO_QNETD);
  return output(`QNetd address:\t\t\t*:${port}
TLS:\t\t\t\tRequired (client certificate required)
Connected clients:\t\t${connections}
Connected clusters:\t\t${Math.min(1, clients.size)}
Maximum send/receive size:\t32768/32768 bytes
`);
};

/** `corosync-qnetd-tool -lv` */
export const printClients = ({ since, clients }: Qnetd): Output => {
  if (since === null) return output('', 3, NO_QNETD);
  const [first] = clients;
  if (first === undefined) return output('');
  return output(`Cluster "${first.node.site.clusterName}":
    Algorithm:\t\tFifty-Fifty split (KAP Tie-breaker)
    Tie-breaker:\tNode with lowest node ID
${[...clients].map(clientText).join('')}`);
};

/** `ss`, on lines that are all good. */
export const printConnections = (address: string, { port, clients }: Qnetd): string =>
  [...clients]
    .map(
      (client) => `0 0 ${address}:${port} [::ffff:${client.address}]:${client.port}\n\t rtt:12/0.5 data_segs_out:10\n`,
    )
    .join('');
