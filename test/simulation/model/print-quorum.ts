import type { Output } from '../../lab/command.ts';
import type { Corosync } from './corosync.ts';
import { output } from './machine.ts';
import type { Node } from './node.ts';

/** As `asctime` does. */
const dateText = (at: number): string => {
  const [weekday = '', day = '', month, year, time] = new Date(at).toUTCString().split(/,? /);
  return `${weekday} ${month} ${day.replace(/^0/, ' ')} ${time} ${year}`;
};

/** The column of the devices is there only if a member has one. */
const memberLines = (node: Node, { shown, peerFlags }: Corosync): string[] => {
  const members = node.site.nodes.filter(({ id }) => shown.members.includes(id));
  const flagsOf = (member: Node): string => (member === node ? node.deviceFlags : peerFlags);
  const hasDevices = members.some((member) => flagsOf(member) !== 'NR');
  const column = (text: string): string => (hasDevices ? `${text.padStart(10)} ` : '');
  const rowOf = (member: Node): string =>
    `         ${member.id}          1 ${column(flagsOf(member))}${member.name}${member === node ? ' (local)' : ''}`;
  const deviceRow = node.device?.casts
    ? '         0          1            Qdevice'
    : '         0          0            Qdevice (votes 1)';
  return [`    Nodeid      Votes ${column('Qdevice')}Name`, ...members.map(rowOf), ...(hasDevices ? [deviceRow] : [])];
};

/** `corosync-quorumtool -s` */
export const printQuorum = (node: Node): Output => {
  const { corosync, device } = node;
  if (corosync === null) return output('', 1, 'Cannot initialize CMAP service\n');
  const { shown, isQuorate, expectedVotes, totalVotes } = corosync;
  const text = `Quorum information
------------------
Date:             ${dateText(Date.now() + node.clockAheadMs)}
Quorum provider:  corosync_votequorum
Nodes:            ${shown.members.length}
Node ID:          ${node.id}
Ring ID:          ${shown.id}
Quorate:          ${isQuorate ? 'Yes' : 'No'}

Votequorum information
----------------------
Expected votes:   ${expectedVotes}
Highest expected: ${expectedVotes}
Total votes:      ${totalVotes}
Quorum:           2 ${isQuorate ? ' ' : 'Activity blocked'}
Flags:            ${isQuorate ? 'Quorate ' : ''}${device ? 'Qdevice ' : ''}

Membership information
----------------------
${memberLines(node, corosync).join('\n')}
`;
  return output(text, isQuorate ? 0 : 2);
};

const nodelistOf = ({ name, id, address }: Node, index: number): string => `nodelist.node.${index}.name (str) = ${name}
nodelist.node.${index}.nodeid (u32) = ${id}
nodelist.node.${index}.quorum_votes (u32) = 1
nodelist.node.${index}.ring0_addr (str) = ${address}`;

/** The keys of `corosync-cmapctl` that decide the votes. */
export const printVoteSettings = ({ site, id }: Node): Output => {
  const ownSettings = `quorum.device.net.port (str) = ${site.port}\nquorum.device.net.tls (str) = required`;
  return output(`quorum.device.model (str) = net
quorum.device.net.algorithm (str) = ffsplit
quorum.device.net.host (str) = ${site.arbiter.address}
${site.isStock ? 'quorum.device.net.tls (str) = on' : ownSettings}
quorum.device.votes (u32) = 1
quorum.provider (str) = corosync_votequorum
nodelist.local_node_pos (u32) = ${id - 1}
${site.nodes.map(nodelistOf).join('\n')}
file.votes (u32) = 1
`);
};
