import { isGenerated } from '../../../../inventory/hosts/rules/default-credential.ts';
import { warning, type Finding } from '../../../../kernel/finding.ts';
import type { WhyLeft } from '../../../../kernel/findings/departure.ts';
import { quoted } from '../../../../kernel/shell-word.ts';
import { onFormerNode } from '../../../../kernel/guarded-commands.ts';

interface PublicKey {
  readonly publicKey: string;
  readonly fingerprint: string;
}

interface Credential extends PublicKey {
  readonly id: string;
  readonly user: string;
  readonly rotation: PublicKey | null;
}

export interface NodeLogin {
  readonly user: string;
  readonly isRestricted: boolean;
}

export interface KeyOnNode extends PublicKey {
  /** The second key of a rotation. */
  readonly isOther: boolean;
  /** A key that a user supplied may be their own login too, so the service never removes it for good. */
  readonly isOurs: boolean;
}

/** During a rotation, a node may have either key or both. */
export const keysOf = ({ id, rotation, ...inUse }: Credential): KeyOnNode[] =>
  (rotation ? [inUse, rotation] : [inUse]).map(({ publicKey, fingerprint }, at) => ({
    publicKey,
    fingerprint,
    isOther: at > 0,
    isOurs: isGenerated({ id, publicKey }),
  }));

/**
 * Matches the key itself, whatever its options and its comment. On Proxmox VE the file is a link into /etc/pve, and must stay one on a
 * member. A node that has left cannot write there, so it gets a file of its own. Without quorum, Proxmox VE does not restore the link.
 */
export const removalCommand = (
  { user, isRestricted }: NodeLogin,
  keys: readonly PublicKey[],
  hasLeft = false,
): string => {
  const script = keys.map(({ publicKey }) => `\\|${publicKey.split(' ')[1] ?? publicKey}|d`).join('; ');
  const edit = `${quoted(script)} ~${user}/.ssh/authorized_keys`;
  const inPlace = `sed -i --follow-symlinks ${edit}`;
  return withGateRemoval(hasLeft ? `{ ${inPlace} 2>/dev/null || sed -i ${edit}; }` : inPlace, isRestricted);
};

export const keyLeft = (node: LeftNode, login: NodeLogin, keys: readonly PublicKey[], why: WhyLeft): Finding =>
  warning('key_left_on_node', node.address, {
    ...why,
    user: login.user,
    ...offeredCommand(node, why, removalCommand(login, keys, why.reason === 'not-a-member')),
  });

export interface LeftNode {
  readonly address: string;
  readonly machineId: string | null;
}

/** The command that removes what stays on a node. There is none while Umpire still needs that way in (invariant 40). */
export const offeredCommand = ({ machineId }: LeftNode, { reason }: WhyLeft, command: string): { command?: string } => {
  if (reason === 'needed' || reason === 'leftovers') return {};
  return { command: reason === 'not-a-member' ? onFormerNode(machineId, command) : command };
};

const REMOVAL = 'rm -rf /usr/local/sbin/umpire-gate /etc/umpire-gate /var/lib/umpire-gate';

/** On a restricted node, a command that ends the service's access also removes the gate. */
export const withGateRemoval = (command: string, isRestricted: boolean): string =>
  isRestricted ? `${command} && ${REMOVAL}` : command;

/** For a node that the service has left. While it may still need the gate, no command is offered (invariant 40). */
export const gateLeft = (address: string, { code, message }: Pick<Finding, 'code' | 'message'>): Finding =>
  warning('gate_left_on_node', address, { cause: code, detail: message, command: REMOVAL });
