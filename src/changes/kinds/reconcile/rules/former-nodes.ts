import type { FoundNode } from '../../../../inventory/clusters/rules/found-cluster.ts';
import { warning, type Finding } from '../../../../kernel/finding.ts';
import { onFormerNode } from '../../../../kernel/guarded-commands.ts';

const RETIRE = 'systemctl disable --now corosync-qdevice corosync && rm -rf /etc/corosync/qdevice';

/** The route does not count: a reinstalled node has a new tunnel. */
const isTakenFor = (member: FoundNode, node: FoundNode): boolean =>
  member.id === node.id ||
  (member.name !== null && member.name === node.name) ||
  (member.address === node.address && member.sshPort === node.sshPort);

/** The recorded nodes that have left, except those whose name or address a member has now: advice about them would point at that member. */
export const formerNodes = <Node extends FoundNode>(recorded: readonly Node[], members: readonly FoundNode[]): Node[] =>
  recorded.filter((node) => !members.some((member) => isTakenFor(member, node)));

export const nodeLeft = ({ address, machineId }: FoundNode): Finding =>
  warning('node_left', address, { command: onFormerNode(machineId, RETIRE) });
