import { commandInParams, onClusterWith } from './actions.ts';
import type { Declarations } from './declaration.ts';

const WHY_LEFT = {
  supplied: 'You supplied this key, and may use it for other things.',
  needed: 'Something else that is registered on a host of this cluster needs it.',
  leftovers:
    'Umpire needs it until every node is cleaned up. Then run "umpire offboard --remove-key" again. If a node is gone for good, run "umpire remove".',
  'not-a-member': 'The host has left its cluster, so Umpire changes nothing on it.',
  'still-accepted': 'sshd still accepts it. If sshd gets keys from another place than a file, remove it there too.',
  frozen: 'A change freeze is in force, so Umpire changes no host.',
  asked: 'You asked to keep it.',
};

export type WhyLeft =
  | { readonly reason: keyof typeof WHY_LEFT }
  | { readonly reason: 'failed'; readonly detail: string };

const because = (why: WhyLeft): string =>
  why.reason === 'failed' ? `It could not be removed: ${why.detail}` : WHY_LEFT[why.reason];

/** What the service leaves on the nodes of a cluster that it no longer serves. */
export const DEPARTURE = {
  key_not_removed: {
    message: (subject: string, { isRestricted }: { isRestricted?: true } = {}) =>
      `Umpire's SSH key stays on the nodes of "${subject}", so Umpire can still ${isRestricted ? 'run there what their gate allows' : 'log in there as root'}.`,
    remedy:
      'Leave the key if the cluster may be onboarded again. If it leaves for good, run `umpire offboard --remove-key`, or afterwards `umpire remove`.',
    action: onClusterWith('offboard', '--remove-key', 'removeKey'),
  },
  key_left_on_node: {
    message: (subject: string, params: WhyLeft & { user: string; command?: string }) =>
      `Umpire's SSH key ${params.reason === 'failed' ? 'may still be' : 'stays'} in authorized_keys of ${params.user} on ${subject}. ${because(params)}`,
    remedy:
      'If nothing needs the key any more, remove it on the node. A member of a Proxmox VE cluster needs quorum for that. If you turn a former member into a standalone host, run the command again afterwards, because Proxmox VE then restores its shared keys.',
    action: commandInParams,
    see: ['how-to/remove.md#remove-a-cluster'],
  },
  tunnel_left_on_node: {
    message: (subject: string, params: WhyLeft & { command?: string }) =>
      `The tunnel to Umpire ${params.reason === 'failed' ? 'may still be' : 'stays'} installed on ${subject}. ${because(params)}`,
    remedy:
      'If nothing needs the tunnel any more, remove it on the node. Until then, the node keeps trying to connect.',
    action: commandInParams,
    see: ['how-to/remove.md#remove-a-cluster'],
  },
} satisfies Declarations;
